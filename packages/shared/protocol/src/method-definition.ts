import type { MethodDefinition } from "@grpc/grpc-js";
import protobuf from "protobufjs/minimal.js";

/**
 * Limit for nested messages. A transaction may have 128 operations, and each level of nested
 * transactions uses one of them: at most 128 levels, with two messages each. The library's default
 * is 100.
 */
export const NESTED_MESSAGES_MAX = 300;
protobuf.util.recursionLimit = NESTED_MESSAGES_MAX;
protobuf.Reader.recursionLimit = NESTED_MESSAGES_MAX;

/**
 * 64-bit numbers become decimal strings because a JavaScript number is exact only below 2^53
 * (decision 35). Enum values become their names.
 */
const OPTIONS = { longs: String, enums: String, defaults: true, oneofs: true };

/** The generated functions of a message. */
type MessageCode = Pick<protobuf.Type, "encode" | "decode" | "fromObject" | "toObject">;

type Known = Pick<
  MethodDefinition<object, object>,
  "path" | "requestStream" | "responseStream" | "originalName"
>;

/**
 * Completes the generated definition of a gRPC method.
 *
 * @public The generated code uses it.
 */
export function methodDefinition(
  known: Known,
  request: MessageCode,
  response: MessageCode,
): MethodDefinition<object, object> {
  return {
    ...known,
    requestSerialize: (message) => serialize(request, message),
    requestDeserialize: (bytes) => request.toObject(request.decode(bytes), OPTIONS),
    responseSerialize: (message) => serialize(response, message),
    responseDeserialize: (bytes) => response.toObject(response.decode(bytes), OPTIONS),
  };
}

function serialize(type: MessageCode, message: object): Buffer {
  return type.encode(type.fromObject(message)).finish() as Buffer;
}
