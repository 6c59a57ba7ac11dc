import type { Millis, Random } from "@holdfast/base";
import type { Token } from "../types/input.ts";

interface Question {
  readonly id: number;
  readonly askedAt: Millis;
  readonly tokens: readonly Token[];
}

/**
 * Reads that a follower forwards to the leader. All reads in one input batch share a request.
 * Ids are never reused, so a late response confirms no newer read (docs/design/raft.md F04).
 */
export class ForwardedReads {
  #waiting: Token[] = [];
  #asked: Question[] = [];
  #lastId: number;

  /** Ids start at random: the leader may still hold a request from before this member's restart. */
  constructor(random: Random) {
    this.#lastId = (random.uint32() >>> 12) * 0x1_0000_0000 + random.uint32();
  }

  get count(): number {
    return this.#waiting.length + this.#asked.reduce((sum, { tokens }) => sum + tokens.length, 0);
  }

  /** When the oldest unanswered request was sent. */
  get oldestAskedAt(): Millis | undefined {
    return this.#asked[0]?.askedAt;
  }

  add(token: Token): void {
    this.#waiting.push(token);
  }

  /** Creates a request for all waiting reads and returns its id; `undefined` if there are none. */
  ask(now: Millis): number | undefined {
    if (this.#waiting.length === 0) return undefined;
    this.#lastId++;
    this.#asked.push({ id: this.#lastId, askedAt: now, tokens: this.#waiting });
    this.#waiting = [];
    return this.#lastId;
  }

  /**
   * Removes and returns the reads of a completed request. A confirmation includes the reads of
   * earlier requests, whose responses may be lost, because they began before this request was sent.
   * A rejection does not: the leader may still confirm them.
   */
  takeAnswered(id: number, isConfirmed: boolean): readonly Token[] {
    const at = this.#asked.findIndex((asked) => asked.id === id);
    if (at < 0) return [];
    const answered = isConfirmed ? this.#asked.splice(0, at + 1) : this.#asked.splice(at, 1);
    return answered.flatMap(({ tokens }) => tokens);
  }

  takeAll(): readonly Token[] {
    const all = [...this.#asked.flatMap(({ tokens }) => tokens), ...this.#waiting];
    this.#asked = [];
    this.#waiting = [];
    return all;
  }
}
