import { nameOf } from "./describe.ts";
import type { MemberView } from "./member-history.ts";

type Members = readonly MemberView[];

/** Each yields the ways in which the members violate it. The first four are from figure 3. */
const PROPERTIES = {
  /** At most one member ever leads a term. */
  *"election safety"(members: Members) {
    for (const [one, other] of pairsOf(members)) {
      const term = one.history.ledTerms.find((led) => other.history.ledTerms.includes(led));
      if (one === other || term === undefined) continue;
      yield `${nameOf(one.id)} and ${nameOf(other.id)} both led term ${term}`;
    }
  },

  /** Logs, in memory or on disk, that have the same term at an index are equal up to there. */
  *"log matching"(members: Members) {
    for (const [one, other] of pairsOf(members.flatMap(({ log, disk }) => [log, disk]))) {
      const last = one.findLastIndex(({ term }, at) => term === other[at]?.term);
      const at = one.findIndex(({ entry }, at) => at <= last && entry !== other[at]?.entry);
      if (at < 0) continue;
      yield `two logs agree on the term at ${last + 1}, but have ${one[at]?.entry} and ${other[at]?.entry}`;
    }
  },

  /** A leader has every entry that was committed in its term or before. */
  *"leader completeness"(members: Members) {
    for (const [{ id, leads, log }, { history }] of pairsOf(members)) {
      if (leads === undefined) continue;
      const lost = history.commits.find(
        ({ entry, term }, at) => term <= leads && entry !== log[at]?.entry,
      );
      if (lost !== undefined) yield `${nameOf(id)} leads term ${leads} without ${lost.entry}`;
    }
  },

  /** All members commit and apply the same entry at an index, before and after restarts. */
  *"state machine safety"(members: Members) {
    for (const [one, { id, history }] of pairsOf(members)) {
      const logs = [one.log.slice(0, one.commit), one.disk.slice(0, one.applied)];
      for (const log of [...logs, one.history.commits]) {
        const at = history.commits.findIndex(
          ({ entry }, at) => entry !== (log[at]?.entry ?? entry),
        );
        if (at < 0) continue;
        yield `${nameOf(one.id)} committed ${log[at]?.entry}, and ${nameOf(id)} ${history.commits[at]?.entry}`;
      }
    }
  },

  /**
   * A committed entry is on the disks of a quorum. The voters are those of a member that committed
   * it: others may have learned of the commit under another membership.
   */
  *durability(members: Members) {
    const commits = members.flatMap(({ history }) => [...history.commits.entries()]);
    const durable = commits.filter(([at, commit]) => {
      const holders = members.filter(({ disk }) => disk[at]?.entry === commit.entry);
      // The core's own quorum functions may have the bug.
      const hasMajority = (voters: readonly number[]) =>
        2 * holders.filter(({ id }) => voters.includes(id)).length > voters.length;
      return (
        hasMajority(commit.voters) && (commit.outgoing.length === 0 || hasMajority(commit.outgoing))
      );
    });
    for (const [at, { entry }] of commits) {
      if (durable.every(([held]) => held !== at)) yield `${entry} is not durable on a quorum`;
    }
  },

  /** A read index is at least every index that any member had committed when the read began. */
  *"read freshness"(members: Members) {
    for (const { id, history } of members) {
      if (history.staleRead === undefined) continue;
      const { index, commit } = history.staleRead;
      yield `a read at ${nameOf(id)} got index ${index}, although ${commit} was committed`;
    }
  },

  /**
   * Each read also stands for a lease renewal that its member forwards, and that may arrive at any
   * later time. A leader confirms it only if no later leader preceded it, and with a fresh index.
   */
  *"renewal confirmation"(members: Members) {
    for (const [leader, { id, history }] of pairsOf(members)) {
      for (const { term, after } of history.reads) {
        const { index } =
          leader.confirmations.find((one) => one.sender === id && one.term === term) ?? {};
        if (index === undefined) continue;
        if (index >= after.commit && (leader.leads ?? 0) >= after.ledTerm) continue;
        yield `${nameOf(leader.id)} confirms a renewal of ${nameOf(id)} at index ${index} in term ${leader.leads}, after commit ${after.commit} and a leader of term ${after.ledTerm}`;
      }
    }
  },

  /** No core stops because one of its own assertions fails. */
  *assertions(members: Members) {
    for (const { id, history } of members) {
      if (history.stoppedBy !== undefined) yield `${nameOf(id)} stopped: ${history.stoppedBy}`;
    }
  },
};

export type Property = keyof typeof PROPERTIES;

export interface Violation {
  readonly property: Property;
  readonly detail: string;
}

/** The first safety property that the members violate. The logs must not be compacted. */
export function violationIn(members: Members): Violation | undefined {
  for (const [property, violations] of Object.entries(PROPERTIES)) {
    for (const detail of violations(members)) return { property: property as Property, detail };
  }
  return undefined;
}

/** All ordered pairs, including each item with itself. */
function pairsOf<Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] {
  return items.flatMap((one) => items.map((other) => [one, other] as const));
}
