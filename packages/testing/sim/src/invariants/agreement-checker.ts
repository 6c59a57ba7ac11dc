import type { LogIndex, MemberId, Term } from "@holdfast/base";
import type { Replica, ReplicaStatus } from "@holdfast/replica";
import { ensure } from "../violation.ts";

/** The number of latest hashes to compare. Nodes keep their last 10,000. */
const LOOK_BACK = 2_000;

/** The first hash that was reported for each index, and by whom. */
type Hashes = Map<LogIndex, { readonly hash: number; readonly by: string }>;

/**
 * Checks that each term has one leader (I1), and that nodes have the same hash of all applied
 * entries, and the same state, at each index (I17).
 */
export class AgreementChecker {
  readonly #leaders = new Map<Term, MemberId>();
  #applied: LogIndex = 0;
  readonly #hashes: Hashes = new Map();
  readonly #states: Hashes = new Map();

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
      if (hash !== undefined) checkHash(this.#hashes, "the hash up to", { index, hash, name });
    }
    this.#applied = Math.max(this.#applied, applied);
    return applied;
  }

  /** Checks the hash of a whole state. Returns whether that index had a hash to compare with. */
  checkState(name: string, index: LogIndex, hash: number): boolean {
    return checkHash(this.#states, "the hash of the state at", { index, hash, name });
  }

  #checkLeader(term: Term, leader: MemberId, name: string): void {
    const known = this.#leaders.get(term);
    ensure(known === undefined || known === leader, "I1", () => {
      return `${name} (member ${leader}) leads term ${term}, which member ${known} led before`;
    });
    this.#leaders.set(term, leader);
  }
}

/** Returns whether the index already had a hash. */
function checkHash(
  hashes: Hashes,
  what: string,
  { index, hash, name }: { readonly index: LogIndex; readonly hash: number; readonly name: string },
): boolean {
  const known = hashes.get(index);
  if (known === undefined) {
    hashes.set(index, { hash, by: name });
    return false;
  }
  ensure(known.hash === hash, "I17", () => {
    return `${what} ${index} is ${hash} on ${name} and ${known.hash} on ${known.by}`;
  });
  return true;
}
