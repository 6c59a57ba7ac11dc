import {
  below,
  type LogIndex,
  type MemberId,
  type Millis,
  SeededRandom,
  toByteString,
} from "@holdfast/base";
import {
  type Effects,
  type Entry,
  type HardState,
  type Input,
  type Membership,
  type MembershipCodec,
  type Message,
  NO_ENTRY,
  NO_HARD_STATE,
  NO_MEMBERSHIP,
  type PersistBatch,
  Raft,
  type RaftOptions,
  type RaftStatus,
  type Transition,
} from "@holdfast/raft";

/** A disk write takes from this time to twice as long. */
const DISK_WRITE_MS = 3;

interface Write {
  readonly batch: PersistBatch;
  readonly durableAt: Millis;
}

/** What a node wants to tell the outside after a step. */
export interface NodeReport {
  readonly messages: readonly Message[];
  readonly transitions: readonly Transition[];
  /** Numbers of the client's writes that this node has applied as the member that accepted them. */
  readonly answered: readonly AppliedWrite[];
}

export interface AppliedWrite {
  readonly number: number;
  readonly index: LogIndex;
}

/** One machine: the production Raft core, and a disk that survives a power failure. */
export class SimulatedNode {
  readonly id: MemberId;
  readonly #options: RaftOptions;
  readonly #membership: Membership;
  readonly #seed: number;
  readonly #diskRandom: SeededRandom;
  /** The log on the disk; entry `index` is at `index - 1`. */
  readonly disk: Entry[] = [];
  #hardState: HardState = NO_HARD_STATE;
  #writes: Write[] = [];
  #core: Raft | undefined;
  #starts = 0;
  #applied: LogIndex = 0;
  #applyTo: LogIndex = 0;
  /** Accepted writes of the client by their log index. */
  readonly #accepted = new Map<LogIndex, { readonly number: number; readonly term: number }>();
  /** When the core needs a tick, or a disk write ends. */
  nextEventAt: Millis = Number.POSITIVE_INFINITY;

  constructor(id: MemberId, members: readonly MemberId[], options: RaftOptions, seed: number) {
    this.id = id;
    this.#options = options;
    this.#membership = { ...NO_MEMBERSHIP, voters: members };
    this.#seed = seed;
    this.#diskRandom = new SeededRandom(seed * 100 + id);
  }

  /** `undefined` while the machine is off. */
  get status(): RaftStatus | undefined {
    return this.#core?.status();
  }

  /** When the core does something by itself, such as an election. */
  get timeoutAt(): Millis {
    return this.#core?.nextDeadline() ?? Number.POSITIVE_INFINITY;
  }

  /** The term that the disk remembers. */
  get durableTerm(): number {
    return this.#hardState.term;
  }

  get durableCommit(): LogIndex {
    return this.#hardState.commit;
  }

  /** The number of the client's write at this index of the disk; `undefined` if there is none. */
  writeAt(index: LogIndex): number | undefined {
    const entry = this.disk[index - 1];
    return entry?.kind === "commands" ? Number(toByteString(entry.payload)) : undefined;
  }

  start(now: Millis): void {
    const termRuns: [LogIndex, number][] = [];
    for (const { index, term } of this.disk) {
      if (termRuns.at(-1)?.[1] !== term) termRuns.push([index, term]);
    }
    this.#starts++;
    this.#core = new Raft({
      id: this.id,
      options: this.#options,
      random: new SeededRandom(this.#seed * 1000 + this.#starts * 10 + this.id),
      membershipCodec,
      restored: {
        hardState: this.#hardState,
        log: {
          compacted: NO_ENTRY,
          termRuns,
          lastIndex: this.disk.length,
          commit: this.#hardState.commit,
        },
        membership: this.#membership,
        memberships: [],
      },
      now,
    });
    this.#plan(now);
  }

  /** The machine loses its power: what is not on the disk is gone. */
  kill(): void {
    this.#core = undefined;
    this.#writes = [];
    this.#accepted.clear();
    this.#applied = 0;
    this.#applyTo = 0;
    this.nextEventAt = Number.POSITIVE_INFINITY;
  }

  /** Ends the disk writes and the timeouts that are due. */
  runDue(now: Millis): NodeReport | undefined {
    const done = this.#writes.filter(({ durableAt }) => durableAt <= now);
    this.#writes = this.#writes.filter(({ durableAt }) => durableAt > now);
    for (const { batch } of done) this.#store(batch);
    const seq = done.at(-1)?.batch.seq;
    const inputs: Input[] = seq === undefined ? [] : [{ kind: "persisted", seq }];
    if (this.#core !== undefined && now >= this.#core.nextDeadline()) inputs.push({ kind: "tick" });
    return this.step(now, ...inputs);
  }

  /**
   * Passes inputs to the core and executes the effects. Returns `undefined` while the machine is
   * off.
   */
  step(now: Millis, ...inputs: readonly Input[]): NodeReport | undefined {
    const core = this.#core;
    if (core === undefined) return undefined;
    const messages: Message[] = [];
    const transitions: Transition[] = [];
    for (const input of inputs) core.step(now, input);
    for (;;) {
      const effects = core.takeEffects();
      if (effects === undefined) break;
      messages.push(...effects.messages);
      transitions.push(...effects.transitions);
      this.#executeEffects(now, effects);
      for (const { fetchId, from, to } of effects.fetches) {
        const entries = this.disk.slice(from - 1, to);
        core.step(now, { kind: "entries-fetched", fetchId, entries });
      }
    }
    const answered = this.#apply();
    this.#plan(now);
    return { messages, transitions, answered };
  }

  #executeEffects(now: Millis, { persist, applyTo, outcomes }: Effects): void {
    this.#applyTo = applyTo;
    if (persist !== undefined) {
      const ownMs = DISK_WRITE_MS + below(this.#diskRandom, DISK_WRITE_MS + 1);
      const earlier = this.#writes.at(-1)?.durableAt ?? 0;
      this.#writes.push({ batch: persist, durableAt: Math.max(earlier, now + ownMs) });
    }
    for (const outcome of outcomes) {
      if (outcome.kind !== "accepted") continue;
      const { index, term } = outcome.id;
      this.#accepted.set(index, { number: outcome.token, term });
    }
  }

  #store({ hardState, entries }: PersistBatch): void {
    if (hardState !== undefined) this.#hardState = hardState;
    const first = entries[0];
    if (first === undefined) return;
    this.disk.length = first.index - 1;
    this.disk.push(...entries);
  }

  /** Applies the committed entries, which means here: answers the client. */
  #apply(): AppliedWrite[] {
    const answered: AppliedWrite[] = [];
    while (this.#applied < this.#applyTo) {
      const index = ++this.#applied;
      const accepted = this.#accepted.get(index);
      this.#accepted.delete(index);
      // Another leader may have replaced the entry.
      if (accepted === undefined || accepted.term !== this.disk[index - 1]?.term) continue;
      answered.push({ number: accepted.number, index });
    }
    return answered;
  }

  #plan(now: Millis): void {
    const written = this.#writes[0]?.durableAt ?? Number.POSITIVE_INFINITY;
    this.nextEventAt = Math.max(now + 1, Math.min(this.timeoutAt, written));
  }
}

/** The membership never changes here, so no entry contains one. */
const membershipCodec: MembershipCodec = {
  encode: (membership) => Uint8Array.from(JSON.stringify(membership), (c) => c.charCodeAt(0)),
  decode: (bytes) => JSON.parse(toByteString(bytes)) as Membership,
};
