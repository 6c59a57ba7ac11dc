import type { MemberId, Term } from "@holdfast/base";
import {
  type Entry,
  type EntryId,
  type Membership,
  type Message,
  quorumValue,
  type Transition,
} from "../../src/index.ts";
import { describeEntry, nameOf } from "./describe.ts";
import type { Disk } from "./disk.ts";

/**
 * Checks every run against figure 3 of the Raft paper: one leader and one vote of each member in a
 * term, the same entry at each index, and committed entries durable on a quorum. Throws, so that no
 * recorded output can hide a violation.
 */
export class InvariantChecker {
  readonly #leaders = new Map<Term, MemberId>();
  readonly #votes = new Map<string, MemberId>();
  readonly #applied = new Map<number, string>();
  /** False once a scenario deletes a disk. */
  disksAreReliable = true;

  /** The number of terms that had a leader. */
  get ledTermCount(): number {
    return this.#leaders.size;
  }

  /** The number of entries that any member has applied. */
  get appliedEntries(): number {
    return this.#applied.size;
  }

  transition(id: MemberId, transition: Transition): void {
    if (transition.kind !== "role" || transition.role !== "leader") return;
    const other = this.#leaders.get(transition.term) ?? id;
    if (other !== id) throw violation(`${nameOf(other)} and ${nameOf(id)} both lead a term`);
    this.#leaders.set(transition.term, id);
  }

  sent(message: Message): void {
    if (message.kind !== "vote-response" || !message.granted) return;
    const key = `${message.from} in ${message.term}`;
    const other = this.#votes.get(key) ?? message.to;
    if (other !== message.to) throw violation(`${nameOf(message.from)} votes twice in a term`);
    this.#votes.set(key, message.to);
  }

  applied(id: MemberId, entry: Entry): void {
    const text = describeEntry(entry);
    const other = this.#applied.get(entry.index) ?? text;
    if (other !== text) throw violation(`${nameOf(id)} applies ${text} where ${other} was applied`);
    this.#applied.set(entry.index, text);
  }

  committed(
    leader: MemberId,
    entry: EntryId,
    membership: Membership,
    diskOf: (id: MemberId) => Disk | undefined,
  ): void {
    const held = quorumValue(membership, (id) => (diskOf(id)?.holds(entry) === true ? 1 : 0));
    if (held >= 1 || !this.disksAreReliable) return;
    throw violation(`${nameOf(leader)} commits ${entry.index}, which is not durable on a quorum`);
  }
}

function violation(what: string): Error {
  return new Error(`invariant violated: ${what}`);
}
