import { describeEntry, describeId, describeMembership, nameOf } from "../harness/describe.ts";
import { violationIn } from "../harness/safety.ts";
import { describeIds, memberOf } from "./command-line.ts";
import type { Command, ScenarioCluster } from "./scenario-cluster.ts";

export const INSPECT_COMMANDS: Readonly<Record<string, Command>> = {
  // status n1 n2
  status(cluster, { plain }) {
    for (const word of plain) cluster.print(statusLine(cluster, word));
  },

  // peers n1: the progress of n1's peers
  peers(cluster, { plain: [at] }) {
    const { peers } = cluster.node(memberOf(at)).raft.status();
    for (const { id, state, match, next, isSnapshotUrgent } of peers) {
      const urgent = isSnapshotUrgent ? " (urgent)" : "";
      cluster.print(`${at} peer ${nameOf(id)}: ${state}${urgent}, match ${match}, next ${next}`);
    }
  },

  // members n1: the membership in force at n1
  members(cluster, { plain }) {
    for (const word of plain) {
      const { membership, membershipIndex } = cluster.node(memberOf(word)).raft.status();
      cluster.print(`${word} since ${membershipIndex}: ${describeMembership(membership)}`);
    }
  },

  // age n1 n2: the time since they knew all committed entries
  age(cluster, { plain }) {
    for (const word of plain) {
      const { currentAt } = cluster.node(memberOf(word)).raft.status();
      cluster.print(`${word} was current ${cluster.now - currentAt} ms ago`);
    }
  },

  // log n1 n2: the ids of the entries on disk
  log(cluster, { plain }) {
    for (const word of plain) {
      const { compacted, entries } = cluster.node(memberOf(word)).disk;
      const behind = compacted.index === 0 ? "" : ` after ${describeId(compacted)}`;
      cluster.print(`${word} has ${describeIds(entries)}${behind}`);
    }
  },

  // entries n1: the entries on disk with their contents
  entries(cluster, { plain: [at] }) {
    const { entries } = cluster.node(memberOf(at)).disk;
    cluster.print(`${at} has ${entries.map(describeEntry).join(", ")}`);
  },

  // network: the messages in flight
  network(cluster) {
    for (const message of cluster.network) cluster.print(`in flight: ${cluster.describe(message)}`);
    if (cluster.network.length === 0) cluster.print("no messages in flight");
  },

  // check-safety: fails the test if the members violate a safety property now
  "check-safety"(cluster) {
    const violation = violationIn(cluster.nodes.map((node) => cluster.historyOf(node).view(node)));
    if (violation !== undefined) throw new Error(`${violation.property}: ${violation.detail}`);
  },

  // expect n1 role=leader commit=3: fails the test if a value differs, whatever the file records
  expect(cluster, { plain: [at], named }) {
    const found = facts(cluster, at);
    for (const [name, wanted] of named) {
      if (!(name in found)) throw new Error(`unknown value "${name}"`);
      if (found[name] !== wanted) throw new Error(`${name} of ${at} is ${found[name]}`);
    }
  },
};

function facts(cluster: ScenarioCluster, at: string | undefined): Readonly<Record<string, string>> {
  const { core, applied } = cluster.node(memberOf(at));
  if (core === undefined) return { role: "down" };
  const status = core.status();
  return {
    role: status.role,
    term: `${status.term}`,
    vote: status.vote === undefined ? "none" : nameOf(status.vote),
    leader: status.leader === undefined ? "none" : nameOf(status.leader),
    last: `${status.lastIndex}`,
    commit: `${status.commit}`,
    durable: `${status.durable}`,
    compacted: `${status.compacted}`,
    applied: `${applied}`,
    voters: status.membership.voters.map(nameOf).join(","),
    outgoing: status.membership.outgoing.map(nameOf).join(","),
    learners: status.membership.learners.map(nameOf).join(","),
    uncommitted: `${status.uncommittedBytes}`,
    transferring: status.transferringTo === undefined ? "no" : nameOf(status.transferringTo),
  };
}

function statusLine(cluster: ScenarioCluster, at: string): string {
  const is = facts(cluster, at);
  if (is["role"] === "down") return `${at} is down`;
  const leader = is["role"] === "leader" ? "" : `, leader ${is["leader"]}`;
  const compacted = is["compacted"] === "0" ? "" : `, compacted ${is["compacted"]}`;
  return (
    `${at} is ${is["role"]}, term ${is["term"]}, vote ${is["vote"]}${leader}, ` +
    `last ${is["last"]}, durable ${is["durable"]}, commit ${is["commit"]}${compacted}`
  );
}
