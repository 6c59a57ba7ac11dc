import type { Clock, Millis } from "@holdfast/base";
import { BATCH_ARRAYS_MAX, decodeBatch, encodeResults } from "@holdfast/protocol/commands";
import {
  NoLeaderError,
  type PeerRequest,
  type PeerRequests,
  type ReplicaApi,
} from "@holdfast/replica";
import type { CallContext, ReplicaCalls } from "../call-context.ts";
import type { Executor } from "../executor/executor.ts";
import { identityProblem } from "../identity.ts";
import type { WatchService } from "../watch/watch-service.ts";
import {
  contextOf,
  FORWARD_RENEWAL,
  FORWARD_TXN,
  READ_HISTORY,
  READ_PREV_KVS,
} from "./forwarded-requests.ts";

interface Services {
  readonly replica: ReplicaApi;
  readonly calls: ReplicaCalls;
  readonly executor: Executor;
  readonly watches: WatchService;
}

/** Runs the steps that the {@link ReplicaCalls.forwarder} of another member sends. */
export function serveForwarded(requests: PeerRequests, clock: Clock, services: Services): void {
  const { replica, calls, executor, watches } = services;
  const serve = <Request, Response>(
    type: PeerRequest<Request, Response>,
    run: (request: Request, timeoutMs: Millis) => Promise<Response>,
  ): void =>
    requests.handle(type, (request, { deadline }) => {
      if (calls.forwarder.isActive || !replica.status().hasJoined)
        throw new NoLeaderError("this member cannot serve promptly either");
      return run(request, deadline - clock.now());
    });
  const checked = (context: CallContext): CallContext => {
    const problem = identityProblem(replica.auth, context.identity);
    if (problem !== undefined) throw problem;
    return context;
  };

  serve(FORWARD_RENEWAL, ({ id, ...origin }, timeoutMs) =>
    executor.step({ kind: "renewal", id }, checked(contextOf(origin, timeoutMs))),
  );
  serve(FORWARD_TXN, async ({ batch, ...origin }, timeoutMs) => {
    const [txn] = decodeBatch(batch, { arraysMax: BATCH_ARRAYS_MAX }).operations;
    const context = checked(contextOf(origin, timeoutMs));
    const result = txn?.kind === "txn" ? await executor.run(txn, context) : undefined;
    // The sender's own replica rejects an invalid request with the details.
    if (result === undefined || result.kind === "rejection")
      throw new NoLeaderError("this member rejects the transaction");
    return encodeResults([result]);
  });
  serve(READ_HISTORY, (request) => watches.feed.serve(request));
  serve(READ_PREV_KVS, (events) => watches.history.servePrevKvs(events));
}
