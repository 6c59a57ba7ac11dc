import type { Clock, Revision, Steps } from "@holdfast/base";
import { compactedRejection, type KeyValue, type ReadRejection } from "@holdfast/protocol/commands";
import { NoLeaderError, type ReadPoint, type ReplicaApi } from "@holdfast/replica";
import {
  type EventWithPrevious,
  type HistoryPage,
  historyPageSteps,
  prevKvSteps,
  type RowLayout,
} from "@holdfast/state-machine";
import type { ReplicaCalls } from "../call-context.ts";
import {
  authVersionOf,
  type HistoryRequest,
  READ_HISTORY,
  READ_PREV_KVS,
  wireEvent,
} from "../forwarding/forwarded-requests.ts";
import type { WatchLimits } from "./watch-messages.ts";

interface WatchHistoryDeps {
  readonly replica: ReplicaApi;
  readonly calls: Pick<ReplicaCalls, "floor" | "forwarder">;
  readonly clock: Clock;
  readonly layout: RowLayout;
  readonly limits: WatchLimits;
}

type Pairs = readonly (KeyValue | undefined)[];

const READ_MS = 10_000;
/** A read of previous pairs stops when their values exceed this size, in bytes. */
const PREV_KV_BYTES_MAX = 1024 * 1024;
const NO_VALUE = new Uint8Array(0);

/**
 * Reads past changes for watches: from the local replica, or from a peer if the watches are ahead
 * of it. While neither has them, reads fail with a retryable error.
 */
export class WatchHistory {
  readonly #deps: WatchHistoryDeps;

  constructor(deps: WatchHistoryDeps) {
    this.#deps = deps;
  }

  page(from: Revision): Promise<HistoryPage | ReadRejection> {
    const { calls, layout, limits } = this.#deps;
    if (from > calls.floor.applied) return this.fromPeer(from, "catch-up");
    const pageLimits = { events: limits.pageEvents, bytes: limits.pageBytes };
    return this.#read((point) => historyPageSteps(from, point, { layout, limits: pageLimits }));
  }

  fromPeer(
    from: Revision,
    purpose: HistoryRequest["purpose"],
  ): Promise<HistoryPage | ReadRejection> {
    const { calls, replica } = this.#deps;
    return calls.forwarder.idempotent({
      type: READ_HISTORY,
      body: () => ({ from, purpose, authVersion: authVersionOf(replica.auth) }),
      resultOf: (page) =>
        page.kind === "history" ? page : compactedRejection(page.compactRevision),
      runHere: notApplied,
    });
  }

  /** Resolves with the pairs before the first of these events: at least one. */
  prevKvs(events: readonly EventWithPrevious[]): Promise<Pairs> {
    if (this.#hasApplied(events)) return this.servePrevKvs(events);
    return this.#deps.calls.forwarder.idempotent({
      type: READ_PREV_KVS,
      body: () => events.map((event) => wireEvent(event, NO_VALUE)),
      resultOf: (pairs) => pairs,
      runHere: notApplied,
    });
  }

  /** Like {@link prevKvs}, but only from the local replica. */
  servePrevKvs(events: readonly EventWithPrevious[]): Promise<Pairs> {
    if (!this.#hasApplied(events)) return notApplied();
    const limits = { layout: this.#deps.layout, bytesMax: PREV_KV_BYTES_MAX };
    return this.#read((point) => prevKvSteps(events, point, limits));
  }

  #hasApplied(events: readonly EventWithPrevious[]): boolean {
    const { applied } = this.#deps.calls.floor;
    return events.every(({ modRevision }) => modRevision <= applied);
  }

  #read<Result>(compute: (point: ReadPoint) => Steps<Result>): Promise<Result> {
    const { replica, clock } = this.#deps;
    const deadline = clock.now() + READ_MS;
    return replica.read(compute, { linearizable: false, request: undefined, deadline });
  }
}

function notApplied(): Promise<never> {
  return Promise.reject(new NoLeaderError("this member has not applied the revision yet"));
}
