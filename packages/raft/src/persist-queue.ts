import { assert, type LogIndex, type Millis, type Term } from "@holdfast/base";
import type { WriteSeq } from "./types/input.ts";
import type { Message } from "./types/message.ts";

/** A write that the caller executes, and what waits for it. */
export interface Write {
  /**
   * Last index of the log when the write was handed out. Lowered if those entries are truncated
   * before the write is durable.
   */
  lastIndex: LogIndex;
  readonly messages: Message[];
  /** The term in which this member votes for itself. The vote counts once the write is durable. */
  readonly selfVote: Term | undefined;
  readonly at: Millis;
  /** The term in the written hard state. */
  readonly term: Term;
  /** Whether the write replaces the log with a snapshot. */
  readonly installs: boolean;
}

interface Pending extends Write {
  readonly seq: WriteSeq;
}

/** What completed writes release. */
export interface Released {
  readonly durable: LogIndex;
  readonly messages: readonly Message[];
  readonly selfVotes: readonly Term[];
}

/**
 * Holds each message until the write that it depends on is durable (docs/design/raft.md).
 *
 * Writes are identified by a sequence number, not by an index: a write whose entries were truncated
 * says nothing about the entries that replaced them (docs/design/raft.md F17, "ABA").
 */
export class PersistQueue {
  #pending: Pending[] = [];
  #seq: WriteSeq = 0;
  #durableTerm: Term;

  constructor(durableTerm: Term) {
    this.#durableTerm = durableTerm;
  }

  get durableTerm(): Term {
    return this.#durableTerm;
  }

  get idle(): boolean {
    return this.#pending.length === 0;
  }

  /** When the oldest unfinished write was handed out. */
  get oldestAt(): Millis | undefined {
    return this.#pending[0]?.at;
  }

  /** Whether an unfinished write replaces the log with a snapshot. */
  get installs(): boolean {
    return this.#pending.some(({ installs }) => installs);
  }

  push(write: Write): WriteSeq {
    this.#seq++;
    const { lastIndex, messages, selfVote, at, term, installs } = write;
    this.#pending.push({ seq: this.#seq, lastIndex, messages, selfVote, at, term, installs });
    return this.#seq;
  }

  /** Messages without a write of their own wait for the last unfinished one. */
  hold(messages: readonly Message[]): void {
    const last = this.#pending.at(-1);
    assert(last !== undefined, "a write must be unfinished");
    for (const message of messages) holdMessage(last.messages, message);
  }

  superseded(from: LogIndex): void {
    for (const pending of this.#pending) pending.lastIndex = Math.min(pending.lastIndex, from - 1);
  }

  persisted(seq: WriteSeq): Released | undefined {
    assert(seq <= this.#seq, "only writes that were handed out become durable");
    const later = this.#pending.findIndex((pending) => pending.seq > seq);
    const done = this.#pending.splice(0, later < 0 ? this.#pending.length : later);
    const last = done.at(-1);
    if (last === undefined) return undefined;
    this.#durableTerm = last.term;
    if (done.length === 1) {
      const selfVotes = last.selfVote === undefined ? [] : [last.selfVote];
      return { durable: last.lastIndex, messages: last.messages, selfVotes };
    }
    return {
      durable: last.lastIndex,
      messages: done.flatMap(({ messages }) => messages),
      selfVotes: done.flatMap(({ selfVote }) => (selfVote === undefined ? [] : [selfVote])),
    };
  }
}

/**
 * Adds a message to those that wait for the same write, and removes an earlier one that it
 * replaces. This bounds the messages that wait for a stalled disk.
 */
export function holdMessage(held: Message[], message: Message): void {
  const at = held.findLastIndex((earlier) => supersedes(message, earlier));
  if (at >= 0) held.splice(at, 1);
  held.push(message);
}

/** Whether a receiver of `later` does not need `earlier`. */
function supersedes(later: Message, earlier: Message): boolean {
  if (later.to !== earlier.to || later.term !== earlier.term) return false;
  switch (later.kind) {
    case "append-accepted":
      return (
        earlier.kind === later.kind && isFollowUp(later, earlier) && earlier.match <= later.match
      );
    case "append-rejected":
      return (
        earlier.kind === later.kind &&
        isFollowUp(later, earlier) &&
        earlier.rejected === later.rejected
      );
    case "heartbeat-response":
      return earlier.kind === later.kind && isFollowUp(later, earlier);
    case "pre-vote-response":
    case "vote-response":
      return earlier.kind === later.kind && earlier.granted === later.granted;
    default:
      return false;
  }
}

interface OfSession {
  readonly epoch: number;
  readonly round: number;
}

/**
 * Whether both belong to the same session with a leader, and `later` confirms at least the same
 * round.
 */
function isFollowUp(later: OfSession, earlier: OfSession): boolean {
  return earlier.epoch === later.epoch && earlier.round <= later.round;
}
