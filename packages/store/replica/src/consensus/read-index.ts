import {
  type HoldfastError,
  type LogIndex,
  type Millis,
  RenewedSet,
  RepeatedTask,
} from "@holdfast/base";
import type { Outcome } from "@holdfast/raft";
import type { ActiveState } from "../apply/applied-state.ts";
import { firstSweepMs, type MemberContext, SWEEP_MS } from "../member-context.ts";
import type { ReplicaCall } from "../replica-api.ts";
import {
  CallAbortedError,
  NoLeaderError,
  OverloadedError,
  RequestTimedOutError,
} from "../replica-errors.ts";
import type { CoreLoop } from "./core-loop.ts";

interface Reader {
  readonly call: ReplicaCall;
  readonly abort: () => void;
  resolve(): void;
  reject(failure: unknown): void;
}

/**
 * Delays linearizable reads until the applied state is fresh enough: all reads of an event-loop
 * iteration share one read index from the leader, and wait until it is applied here (decision 30).
 * A request that fails because the leader changes is repeated until the deadlines of its readers.
 */
export class ReadIndex {
  /** How often reads have timed out. As in etcd, reads that fail together count once. */
  timeouts = 0;
  readonly #context: MemberContext;
  readonly #core: Pick<CoreLoop, "leader" | "request">;
  readonly #state: Pick<ActiveState, "applied">;
  readonly #confirmed: ((ms: Millis, now: Millis) => void) | undefined;
  readonly #waiters = new IndexWaiters();
  /** All readers without a result. */
  readonly #open = new RenewedSet<Reader>();
  /** Readers that are not yet included in a request to the core. */
  #unsent: Reader[] = [];
  #isScheduled = false;
  readonly #sweeps: RepeatedTask;

  /** @param confirmed Called with the time that a read index has taken. */
  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "leader" | "request">,
    state: Pick<ActiveState, "applied">,
    confirmed?: (ms: Millis, now: Millis) => void,
  ) {
    this.#confirmed = confirmed;
    this.#context = context;
    this.#sweeps = new RepeatedTask(context.clock, () => {
      this.#sweep();
      return this.#open.size > 0 ? SWEEP_MS : undefined;
    });
    this.#core = core;
    this.#state = state;
  }

  /** Resolves when everything is applied here that was committed before this call. */
  wait(call: ReplicaCall): Promise<void> {
    const { options } = this.#context;
    const { pendingReadsMax } = options;
    if (Math.max(this.#open.size, this.#waiters.count) >= pendingReadsMax) {
      return Promise.reject(new OverloadedError(`${pendingReadsMax} reads are already queued`));
    }
    if (call.signal?.aborted === true) {
      return Promise.reject(new CallAbortedError("the call was cancelled", "not-applied"));
    }
    if (call.requireLeader === true && this.#core.leader === undefined) {
      return Promise.reject(new NoLeaderError("no leader is known"));
    }
    return new Promise((resolve, reject) => {
      const reader: Reader = { call, abort: () => this.#abort(reader), resolve, reject };
      call.signal?.addEventListener("abort", reader.abort);
      this.#open.add(reader);
      this.#sweeps.wake(firstSweepMs(this.#context.clock, call.deadline));
      this.#unsent.push(reader);
      this.#schedule();
    });
  }

  /** Call this when the state has been applied up to `index`. */
  appliedTo(index: LogIndex): void {
    this.#waiters.reached(index);
  }

  /**
   * Requests the index for readers that waited for a leader, and again for those that wait for
   * their index: the new leader's log may end before it (decision 42).
   */
  leaderKnown(): void {
    this.#waiters.reached(Number.MAX_SAFE_INTEGER);
    if (this.#unsent.length > 0) this.#schedule();
  }

  failAll(failure: HoldfastError): void {
    this.#sweeps.cancel();
    for (const reader of this.#open) this.#settle(reader, failure);
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#context.eventLoop.defer(() => {
      this.#isScheduled = false;
      this.#request();
    });
  }

  #request(): void {
    if (this.#core.leader === undefined) return;
    const readers = this.#stillOpen(this.#unsent);
    this.#unsent = [];
    if (readers.length === 0) return;
    const startedAt = this.#context.clock.now();
    this.#core.request(
      (token) => ({ kind: "read-index", token }),
      (outcome) => this.#received(outcome, this.#stillOpen(readers), startedAt),
    );
  }

  #received(outcome: Outcome, readers: readonly Reader[], startedAt: Millis): void {
    if (outcome.kind !== "read-ready") {
      this.#unsent.push(...readers);
      if (readers.length > 0) this.#sweeps.wake(SWEEP_MS);
      return;
    }
    const { index } = outcome;
    const { clock } = this.#context;
    const committedAt = clock.now();
    this.#confirmed?.(committedAt - startedAt, committedAt);
    const resume = (): void => {
      if (this.#state.applied < index) return void this.#unsent.push(...readers);
      const phases = { committedAt, appliedAt: clock.now(), diskMs: 0 };
      for (const reader of readers) {
        const { progress } = reader.call;
        if (progress !== undefined) progress.phases = phases;
        this.#settle(reader, undefined);
      }
    };
    if (this.#state.applied >= index) resume();
    else this.#waiters.wait(index, resume);
  }

  #stillOpen(readers: readonly Reader[]): Reader[] {
    return readers.filter((reader) => this.#open.has(reader));
  }

  #sweep(): void {
    const now = this.#context.clock.now();
    const { size } = this.#open;
    for (const reader of this.#open) {
      if (reader.call.deadline <= now) this.#settle(reader, this.#timedOut());
    }
    if (this.#open.size < size) this.timeouts++;
    this.#unsent = this.#stillOpen(this.#unsent);
    if (this.#unsent.length > 0) this.#request();
  }

  #timedOut(): HoldfastError {
    const why =
      this.#core.leader === undefined
        ? "there is no leader"
        : "timed out waiting for the leader to confirm it, or for this node to catch up";
    return new RequestTimedOutError(`the read was not served: ${why}`, "not-applied");
  }

  #abort(reader: Reader): void {
    this.#settle(reader, new CallAbortedError("the read was cancelled", "not-applied"));
  }

  #settle(reader: Reader, failure: HoldfastError | undefined): void {
    if (!this.#open.delete(reader)) return;
    reader.call.signal?.removeEventListener("abort", reader.abort);
    if (failure === undefined) reader.resolve();
    else reader.reject(failure);
  }
}

interface Waiter {
  readonly index: LogIndex;
  readonly resumes: (() => void)[];
}

/** Callbacks that wait for an applied index. */
class IndexWaiters {
  /** In ascending order of the index. */
  readonly #waiters: Waiter[] = [];
  #count = 0;

  get count(): number {
    return this.#count;
  }

  wait(index: LogIndex, resume: () => void): void {
    this.#count++;
    // Search from the end, because most indices are higher than the earlier ones.
    let at = this.#waiters.length;
    while (at > 0 && (this.#waiters[at - 1]?.index ?? 0) > index) at--;
    const before = this.#waiters[at - 1];
    if (before?.index === index) before.resumes.push(resume);
    else this.#waiters.splice(at, 0, { index, resumes: [resume] });
  }

  reached(index: LogIndex): void {
    let due = 0;
    while ((this.#waiters[due]?.index ?? Number.POSITIVE_INFINITY) <= index) due++;
    if (due === 0) return;
    for (const { resumes } of this.#waiters.splice(0, due)) {
      this.#count -= resumes.length;
      for (const resume of resumes) resume();
    }
  }
}
