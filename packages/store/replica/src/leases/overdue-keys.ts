import { type Millis, SEVENTH_LEVEL, Semaphore } from "@holdfast/base";
import type { Operation } from "@holdfast/protocol/commands";
import {
  DueKeys,
  type KeyRange,
  type Read,
  resumeTtlClock,
  SearchedRanges,
} from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import { permittedSteps } from "../apply/permitted-steps.ts";
import type { ClusterClock } from "../cluster-clock.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { NodeSession } from "../propose/node-session.ts";
import type { ReadCall } from "../replica-api.ts";
import { RequestTimedOutError } from "../replica-errors.ts";

export interface OverdueKeysDeps {
  readonly core: Pick<CoreLoop, "status">;
  readonly state: Pick<ActiveState, "machine" | "read">;
  readonly clusterClock: Pick<ClusterClock, "latest">;
  readonly session: Pick<NodeSession, "propose">;
}

/** A key is overdue this long after its deadline, in ms. The leader usually deletes it sooner. */
const OVERDUE_MS: Millis = 500;
/**
 * A transaction rejects a key only this long after it became overdue, in ms. Otherwise each retry
 * could fail on keys that became overdue since the last one.
 */
const RETRY_MARGIN_MS: Millis = 400;

/**
 * Keeps linearizable reads from seeing overdue keys, as they could after an outage or during a mass
 * expiry. The wall clocks only tell when to check. The time of the leader's entry decides.
 */
export class OverdueKeys {
  readonly #deps: OverdueKeysDeps;
  readonly #searched = new SearchedRanges();
  /** Reads search ranges one at a time, so that the later ones can skip them. */
  readonly #searches = new Semaphore(1);
  /** When keys become overdue, this expiry is proposed once, and all reads wait for it. */
  #firstExpiry: Promise<unknown> | undefined;

  constructor(deps: OverdueKeysDeps) {
    this.#deps = deps;
  }

  /** Call this when entries have been applied. */
  advanced(): void {
    if (this.#firstExpiry !== undefined && !this.mayExist) this.#firstExpiry = undefined;
  }

  get mayExist(): boolean {
    const { nextMs } = this.#deps.state.machine.deadlines;
    if (nextMs === Number.POSITIVE_INFINITY || nextMs > this.#overdueMs) return false;
    return this.#deps.core.status().membership.clusterVersion >= SEVENTH_LEVEL;
  }

  /** See {@link import("../replica-api.ts").ReplicaLeases.overdueMs}. */
  get reportedMs(): number {
    return this.mayExist ? Math.max(0, Math.floor(this.#overdueMs - RETRY_MARGIN_MS)) : 0;
  }

  /** Resolves when the request cannot see an overdue key. */
  async expireBefore(request: Operation | Read, call: ReadCall): Promise<void> {
    const { state } = this.#deps;
    let timeMs = this.#overdueMs;
    // This usually deletes all overdue keys, so that no search is needed.
    this.#firstExpiry ??= this.#expire([], call).catch(() => undefined);
    await this.#firstExpiry;
    const seen = new DueKeys(request);
    while (state.machine.deadlines.nextMs <= timeMs) {
      const search = () => this.#search(seen, timeMs, call);
      const ids = await (seen.hasRanges ? this.#searches.run(search) : search());
      if (ids.length === 0) return;
      await this.#expire(ids, call);
      timeMs = Math.min(timeMs, state.machine.deadlines.clock?.timeMs ?? 0);
    }
  }

  async #search(seen: DueKeys, timeMs: number, call: ReadCall): Promise<readonly bigint[]> {
    const { state } = this.#deps;
    const { auth, layout, deadlines } = state.machine;
    // A key that is written after the search may be overdue from then on.
    const validMs = (deadlines.clock?.timeMs ?? 0) + OVERDUE_MS;
    const searched = {
      hasNoDueKeys: (range: KeyRange) => this.#searched.hasNoDueKeys(range, timeMs),
      add: (range: KeyRange, ms: number) => this.#searched.add(range, Math.min(ms, validMs)),
    };
    const due = { deadlines, timeMs, searched };
    return state.read(
      (point) => permittedSteps(auth, call, () => seen.search({ ...point, layout }, due)),
      call.signal,
    );
  }

  /** Without the clocks of a majority, any key may be overdue. */
  get #overdueMs(): number {
    const { state, clusterClock } = this.#deps;
    const wallMs = clusterClock.latest();
    if (wallMs === undefined) return Number.MAX_SAFE_INTEGER;
    return resumeTtlClock(state.machine.deadlines.clock, wallMs).timeMs - OVERDUE_MS;
  }

  async #expire(ids: readonly bigint[], { deadline }: ReadCall): Promise<void> {
    const why = await this.#deps.session.propose({ kind: "expire-due", ids }, { deadline }).then(
      (result) => (result.kind === "failed" ? result.failure.reason : undefined),
      (failure: Error) => failure.message,
    );
    if (why === undefined) return;
    const message = `the read was not served: its expired keys could not be deleted: ${why}`;
    throw new RequestTimedOutError(message, "not-applied");
  }
}
