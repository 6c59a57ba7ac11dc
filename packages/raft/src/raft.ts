import {
  assert,
  type LogIndex,
  type MemberId,
  type MemoryUser,
  type Millis,
  type Term,
} from "@holdfast/base";
import { createState, type RaftDeps } from "./create-state.ts";
import { handle } from "./handle.ts";
import { checkExpensiveInvariants, checkInvariants } from "./invariants.ts";
import { replicate } from "./leader/replicate.ts";
import { releaseApplied } from "./log/retention.ts";
import type { RaftState } from "./raft-state.ts";
import { confirmedReadIndex } from "./read-index.ts";
import { type RaftStatus, statusOf } from "./status.ts";
import { takeEffects } from "./take-effects.ts";
import { nextDeadline } from "./tick.ts";
import type { Effects } from "./types/effects.ts";
import type { Entry } from "./types/entry.ts";
import type { Input } from "./types/input.ts";

/**
 * The consensus core: a deterministic state machine without I/O, clock or promises. The caller
 * passes inputs one by one and takes their effects in batches (docs/design/raft.md).
 *
 * A malformed message never throws. A broken invariant or lost entries do; later inputs then throw
 * too, and the caller must stop the replica.
 */
export class Raft {
  readonly #state: RaftState;
  #running = false;
  #poisoned = false;
  /** Cached until the next input. */
  #status: RaftStatus | undefined;

  constructor(deps: RaftDeps) {
    this.#state = createState(deps);
  }

  /** Handles one input. Pass received messages before a `tick` of the same moment. */
  step(now: Millis, input: Input): void {
    this.#guard(() => {
      this.#advanceClock(now);
      handle(this.#state, input);
      checkInvariants(this.#state);
    });
  }

  /** The effects of all inputs since the last call; `undefined` if there are none. */
  takeEffects(): Effects | undefined {
    return this.#guard(() => {
      if (this.#state.role.kind === "leader") replicate(this.#state, this.#state.role);
      return takeEffects(this.#state);
    });
  }

  /** Latest time for the next `tick`. */
  nextDeadline(): Millis {
    return nextDeadline(this.#state);
  }

  get term(): Term {
    return this.#state.term;
  }

  /** Whether this member leads and has entries that are not yet both committed and on its disk. */
  get hasInFlightEntries(): boolean {
    const { role, log } = this.#state;
    return role.kind === "leader" && log.applicable < log.last.index;
  }

  /**
   * The read index for a request that `sender` made in `senderTerm`, if this member leads that term
   * and the two are a quorum. No later leader can then have preceded the request (decision 30).
   * Otherwise `undefined`, and the caller needs a `read-index` input.
   */
  confirmedReadIndex(sender: MemberId, senderTerm: Term): LogIndex | undefined {
    return confirmedReadIndex(this.#state, sender, senderTerm);
  }

  /** Entries from memory; `undefined` if the caller must read them from the WAL. */
  entriesInMemory(from: LogIndex, to: LogIndex, bytesMax: number): readonly Entry[] | undefined {
    return this.#state.log.slice(from, to, bytesMax);
  }

  /** The uncommitted entries of a leader. Above their limit it rejects proposals. */
  get uncommitted(): MemoryUser {
    const state = this.#state;
    return {
      memoryBytes: state.role.kind === "leader" ? state.role.uncommitted.bytes : 0,
      limitMemory: (bytesMax) => {
        state.uncommittedBytesMax = bytesMax;
      },
    };
  }

  /** The entries in memory. Changing their limit produces no effects. */
  get logCache(): MemoryUser {
    return this.#state.log;
  }

  /**
   * Lets the core free the memory of entries up to `index`, which the caller has applied. It has no
   * effects.
   */
  applied(index: LogIndex): void {
    releaseApplied(this.#state, index);
  }

  status(): RaftStatus {
    this.#status ??= statusOf(this.#state);
    return this.#status;
  }

  /**
   * Recomputes counters and compares them. For the simulator: it takes time proportional to the
   * log.
   *
   * @throws InvariantViolation if they differ.
   */
  checkExpensiveInvariants(): void {
    this.#guard(() => checkExpensiveInvariants(this.#state));
  }

  #guard<Result>(work: () => Result): Result {
    assert(!this.#poisoned, "an earlier call has broken an invariant");
    assert(!this.#running, "the core is not reentrant");
    this.#running = true;
    this.#status = undefined;
    try {
      return work();
    } catch (error) {
      this.#poisoned = true;
      throw error;
    } finally {
      this.#running = false;
    }
  }

  /**
   * The caller wakes the core at its deadline. If a call comes much later, the process was paused:
   * postpone the election, so that the messages that arrived meanwhile are read first.
   */
  #advanceClock(now: Millis): void {
    const state = this.#state;
    assert(now >= state.now, "time is monotonic");
    const { pauseThresholdMs, heartbeatMs } = state.options;
    const late = now - state.timer.deadline;
    if (state.role.kind !== "leader" && late > pauseThresholdMs)
      state.timer.shift(late + heartbeatMs);
    state.now = now;
  }
}
