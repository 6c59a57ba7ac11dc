import { MalformedCommandError } from "../codec/message-codec.ts";
import type { OperationFormat } from "../operation-format.ts";
import { type RequestRejectionReason, requestRejection } from "../rejection.ts";
import { isQueueName } from "../validate/queue-limits.ts";

/**
 * Completes the format of an operation on a queue. Rows store the lengths of its fields in one
 * byte, so `decode` rejects what `validate` does.
 */
export function queueFormat<Request extends { readonly queue: Uint8Array }, Result>(
  format: Omit<OperationFormat<Request, Result>, "level" | "namespace" | "validate"> & {
    validate(operation: Request): RequestRejectionReason | undefined;
  },
): OperationFormat<Request, Result> {
  const validate = (operation: Request): RequestRejectionReason | undefined =>
    isQueueName(operation.queue) ? format.validate(operation) : "queue-name";
  return {
    ...format,
    level: 7,
    validate,
    decode(fields) {
      const operation = format.decode(fields);
      const reason = validate(operation);
      if (reason === undefined) return operation;
      throw new MalformedCommandError(requestRejection(reason).message);
    },
    namespace: {
      addPrefix: (operation, prefix) => ({
        ...operation,
        queue: prefix.key(operation.queue),
      }),
      removePrefix: (result) => result,
    },
  };
}
