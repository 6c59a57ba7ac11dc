import { NEWEST_LEVEL } from "@holdfast/base";
import { type Entry, NO_MEMBERSHIP, resolveRaftOptions } from "../../src/index.ts";
import { profileOf } from "../harness/disk.ts";
import {
  type CommandLine,
  entryIdOf,
  entryIdsIn,
  memberOf,
  membersIn,
  numberOf,
} from "./command-line.ts";
import type { Command, ScenarioCluster } from "./scenario-cluster.ts";

export const SETUP_COMMANDS: Readonly<Record<string, Command>> = {
  // cluster n1 n2 n3 learners=n4 electionTimeoutMs=1000: starts members with empty logs
  cluster(cluster, { plain, named }) {
    const { learners, ...options } = Object.fromEntries(named);
    const numbers = Object.entries(options).map(([name, word]) => [name, numberOf(word)]);
    cluster.options = resolveRaftOptions(Object.fromEntries(numbers));
    const voters = membersIn(plain.join(","));
    const membership = {
      ...NO_MEMBERSHIP,
      clusterVersion: NEWEST_LEVEL,
      voters,
      learners: membersIn(learners),
    };
    const all = [...voters, ...membership.learners].sort((a, b) => a - b);
    for (const id of all) {
      cluster.boot(cluster.newNode(id, { ...membership, profiles: all.map(profileOf) }));
    }
  },

  // spare n4: starts a process with an empty disk that is not a member yet
  spare(cluster, { plain }) {
    for (const word of plain) cluster.boot(cluster.newNode(memberOf(word)));
  },

  // disk n1 term=4 vote=n2 commit=2 compacted=1t1 log=2..3t3 state=2: restarts with this disk;
  // without `log=` it keeps its log. 2..3t3 are the entries 2 to 3 of term 3
  disk(cluster, words) {
    const node = cluster.node(memberOf(words.plain[0]));
    const { disk } = node;
    const log = words.named.get("log");
    const entries = log === undefined ? disk.entries : entryIdsIn(log).map(entryOf);
    const compacted = words.named.get("compacted");
    if (compacted !== undefined) disk.compacted = entryIdOf(compacted);
    disk.stateIndex = numberOf(words.named.get("state") ?? `${disk.compacted.index}`);
    disk.entries = entries;
    const term = words.named.get("term");
    const vote = words.named.get("vote");
    disk.hardState = {
      term: term === undefined ? (entries.at(-1)?.term ?? disk.compacted.term) : numberOf(term),
      vote: vote === undefined ? undefined : memberOf(vote),
      commit: numberOf(words.named.get("commit") ?? `${disk.compacted.index}`),
    };
    cluster.boot(node);
  },

  // hold-writes n1: writes become durable only at `persist`, or when the cluster settles
  "hold-writes": (cluster, words) => setWriteMode(cluster, words, false),
  "free-writes": (cluster, words) => setWriteMode(cluster, words, true),

  // stall n1: writes become durable only at `persist` or `free-writes n1`, not when the cluster
  // settles
  stall(cluster, words) {
    setWriteMode(cluster, words, false);
    for (const word of words.plain) cluster.node(memberOf(word)).stalled = true;
  },

  // show-epochs: prints messages with epoch and round
  "show-epochs"(cluster) {
    cluster.showEpochs = true;
  },
};

function entryOf(id: { readonly index: number; readonly term: number }): Entry {
  return { ...id, kind: "commands", payload: new Uint8Array() };
}

function setWriteMode(
  cluster: ScenarioCluster,
  { plain }: CommandLine,
  writesAtOnce: boolean,
): void {
  for (const word of plain) {
    const node = cluster.node(memberOf(word));
    node.writesAtOnce = writesAtOnce;
    node.stalled = false;
    if (writesAtOnce) cluster.persist(node.id);
  }
}
