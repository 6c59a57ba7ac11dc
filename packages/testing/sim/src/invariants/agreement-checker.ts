import type { LogIndex, MemberId, Term } from "@holdfast/base";
import type { Replica, ReplicaStatus } from "@holdfast/replica";
import { ensure } from "../violation.ts";

/** The number of latest hashes to compare. Nodes keep their last 10,000. */
const LOOK_BACK = 2_000;

/**
 * Checks that each term has one leader (I1), and that nodes have the same hash of all applied
 * entries at each index (I17).
 */
export class AgreementChecker {
  readonly #leaders = new Map<Term, MemberId>();
  #applied: LogIndex = 0;
  readonly #hashes = new Map<LogIndex, { readonly hash: number; readonly by: string }>();

  /** The number of terms with a leader. */
  get elections(): number {
    return this.#leaders.size;
  }

  /** The highest index that any node has applied. */
  get applied(): LogIndex {
    return this.#applied;
  }

  /** Call this with each status of a node, so that no leadership is missed. */
  checkStatus(name: string, { role, term, memberId }: ReplicaStatus): void {
    if (role === "leader" && memberId !== undefined) this.#checkLeader(term, memberId, name);
  }

  /** Checks the hashes of a node after the index `from`. Returns the last checked index. */
  checkHashes(name: string, replica: Replica, from: LogIndex): LogIndex {
    const { applied } = replica.status();
    for (let index = Math.max(from + 1, applied - LOOK_BACK); index <= applied; index++) {
      const hash = replica.rollingHashAt(index);
      if (hash !== undefined) this.#checkHash(index, hash, name);
    }
    this.#applied = Math.max(this.#applied, applied);
    return applied;
  }

  #checkLeader(term: Term, leader: MemberId, name: string): void {
    const known = this.#leaders.get(term);
    ensure(known === undefined || known === leader, "I1", () => {
      return `${name} (member ${leader}) leads term ${term}, which member ${known} led before`;
    });
    this.#leaders.set(term, leader);
  }

  #checkHash(index: LogIndex, hash: number, name: string): void {
    const known = this.#hashes.get(index);
    if (known === undefined) {
      this.#hashes.set(index, { hash, by: name });
      return;
    }
    ensure(known.hash === hash, "I17", () => {
      return `the hash up to ${index} is ${hash} on ${name} and ${known.hash} on ${known.by}`;
    });
  }
}
