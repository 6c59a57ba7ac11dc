import type { LogIndex, MemberId, Term } from "@holdfast/base";
import { type Entry, type Membership, membersOf, type Outcome } from "../../src/index.ts";
import { describeEntry } from "./describe.ts";
import type { Node } from "./raft-cluster.ts";

/** How far the whole cluster has come. No member knows this. */
export interface Progress {
  /** The highest index that any member has committed. */
  readonly commit: LogIndex;
  /** The highest term that any member has led. */
  readonly ledTerm: Term;
}

type Voters = Pick<Membership, "voters" | "outgoing">;

/** An entry, and the member's term and voters when it first committed the entry. */
interface Commit extends Voters {
  readonly entry: string;
  readonly term: Term;
}

interface Read {
  readonly token: number;
  /** The member's term when the read began. */
  readonly term: Term;
  readonly after: Progress;
}

/** What the safety properties need to know about a member. A log begins with entry 1. */
export interface MemberView {
  readonly id: MemberId;
  /** The term that it leads now. */
  readonly leads: Term | undefined;
  readonly log: readonly Pick<Commit, "entry" | "term">[];
  readonly disk: readonly Pick<Commit, "entry" | "term">[];
  readonly commit: LogIndex;
  readonly applied: LogIndex;
  /**
   * The results of `Raft.confirmedReadIndex` for each sender, in its term and the adjacent ones.
   */
  readonly confirmations: readonly {
    readonly sender: MemberId;
    readonly term: Term;
    readonly index: LogIndex;
  }[];
  readonly history: Pick<
    MemberHistory,
    "ledTerms" | "commits" | "reads" | "staleRead" | "stoppedBy"
  >;
}

/**
 * What a member has done, across its restarts: the history variables of the safety properties. It
 * is plain data, because the explorer copies it along with the member. Logs must not be compacted.
 */
export class MemberHistory {
  readonly ledTerms: Term[] = [];
  readonly commits: Commit[] = [];
  readonly reads: Read[] = [];
  staleRead: { readonly index: LogIndex; readonly commit: LogIndex } | undefined;
  /** The error with which the core stopped. */
  stoppedBy: string | undefined;
  /** Those before the last step: a commit may append the next membership in the same step. */
  voters: Voters | undefined;

  /** Call this before and after each step. */
  observe(node: Node): void {
    if (!node.up) return;
    const { role, term, commit, membership } = node.raft.status();
    const { voters, outgoing } = membership;
    if (role === "leader" && !this.ledTerms.includes(term)) this.ledTerms.push(term);
    while (this.commits.length < commit) {
      const entry = entryAt(node, this.commits.length + 1);
      if (entry === undefined) break;
      this.commits.push({ entry: describeEntry(entry), term, voters, outgoing, ...this.voters });
    }
    this.voters = { voters, outgoing };
  }

  beginRead(node: Node, token: number, after: Progress): void {
    if (node.up) this.reads.push({ token, term: node.raft.term, after });
  }

  endReads(outcomes: readonly Outcome[]): void {
    for (const outcome of outcomes) {
      if (outcome.kind !== "read-ready") continue;
      const commit = this.reads.findLast(({ token }) => token === outcome.token)?.after.commit ?? 0;
      if (outcome.index < commit) this.staleRead = { index: outcome.index, commit };
    }
  }

  view(node: Node): MemberView {
    const { id, core, disk, applied } = node;
    const status = core?.status();
    const log = Array.from({ length: status?.lastIndex ?? 0 }, (_, at) => entryAt(node, at + 1));
    const named = (entry: Entry) => ({ entry: describeEntry(entry), term: entry.term });
    const senders = status === undefined ? [] : membersOf(status.membership);
    const terms = status === undefined ? [] : [status.term - 1, status.term, status.term + 1];
    return {
      id,
      leads: status?.role === "leader" ? status.term : undefined,
      log: log.filter((entry) => entry !== undefined).map(named),
      disk: disk.entries.map(named),
      commit: status?.commit ?? 0,
      applied,
      confirmations: senders.flatMap((sender) =>
        terms.flatMap((term) => {
          const index = core?.confirmedReadIndex(sender, term);
          return index === undefined ? [] : [{ sender, term, index }];
        }),
      ),
      history: this,
    };
  }
}

export function progressOf(members: readonly MemberView[]): Progress {
  return {
    commit: Math.max(...members.map(({ history }) => history.commits.length)),
    ledTerm: Math.max(0, ...members.flatMap(({ history }) => history.ledTerms)),
  };
}

function entryAt({ raft, disk }: Node, index: LogIndex): Entry | undefined {
  return raft.entriesInMemory(index, index, 0)?.[0] ?? disk.entryAt(index);
}
