import { assert } from "@holdfast/base";
import {
  encodeAddedJob,
  encodeDeadJobs,
  encodeQueues,
  encodeTakeReply,
  QUEUE_CALLS,
  type QueueHandlers,
  statusOfResult,
} from "@holdfast/protocol";
import type { Operation, OperationResult } from "@holdfast/protocol/commands";
import type { ClientServices } from "../../client-services.ts";
import type { Methods } from "../counted-methods.ts";
import { unaryCall } from "../unary-call.ts";

/** holdfast.v1.Queue. */
export function queueHandlers({ executor, takes }: ClientServices): Methods<QueueHandlers> {
  const write = <Request, Decoded extends Operation, Response>(
    decode: (request: Request) => Decoded,
    encode: (
      operation: Decoded,
      result: Extract<OperationResult, Pick<Decoded, "kind">>,
    ) => Response,
  ) =>
    unaryCall({
      serve: async (request: Request, context) => {
        const operation = decode(request);
        return { operation, result: await executor.run(operation as Operation, context) };
      },
      rejection: ({ result }) => statusOfResult(result),
      encode: ({ operation, result }) => encode(operation, result as Parameters<typeof encode>[1]),
    });
  const nothing = (): object => ({});
  return {
    Add: write(QUEUE_CALLS.Add, encodeAddedJob),
    Take: unaryCall({
      serve: async (call, context, signal) => {
        const taken = await takes.take(QUEUE_CALLS.Take(call), { ...context, signal: signal() });
        return { taken, asJson: call.as_json };
      },
      encode: ({ taken, asJson }) => encodeTakeReply(taken, asJson),
    }),
    Finish: write(QUEUE_CALLS.Finish, nothing),
    Fail: write(QUEUE_CALLS.Fail, nothing),
    ListQueues: unaryCall({
      serve: (call, context) => executor.run(QUEUE_CALLS.ListQueues(call), context),
      encode: (result) => {
        assert(result.of === "queues", "a query of queues returns queues");
        return encodeQueues(result);
      },
    }),
    ListDeadJobs: unaryCall({
      serve: (call, context) => executor.run(QUEUE_CALLS.ListDeadJobs(call), context),
      encode: (result) => {
        assert(result.of === "dead", "a query of dead jobs returns dead jobs");
        return encodeDeadJobs(result);
      },
    }),
    RetryDeadJobs: write(QUEUE_CALLS.RetryDeadJobs, (_, { count, cursor }) => ({ count, cursor })),
    DeleteDeadJobs: write(QUEUE_CALLS.DeleteDeadJobs, (_, { count, cursor }) => ({
      count,
      cursor,
    })),
    Pause: write(QUEUE_CALLS.Pause, nothing),
    Resume: write(QUEUE_CALLS.Resume, nothing),
  };
}
