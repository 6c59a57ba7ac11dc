import type { Mutant } from "./mutant.ts";

const RECOVERY = "store/replica-host/src/recovery/recovery.ts";
const TWO_REGIONS = { nodes: 3, standbys: 3, spares: 0 };

const BUGS: readonly Omit<Mutant, "seeds">[] = [
  {
    name: "operator-sees-a-node-ready-without-its-keyspaces",
    file: "store/replica-host/src/readiness.ts",
    code: "const why = this.#progressOfNamed(keyspace);",
    instead: "const why = undefined;",
    seenBy: ["I53"],
    focus: { procedures: "replace" },
  },
  {
    name: "operator-forces-a-node-that-lacks-a-keyspace",
    file: RECOVERY,
    code: "elsewhere.length > 0",
    instead: "false",
    seenBy: ["I54"],
    focus: { procedures: "recover" },
  },
  {
    name: "operator-forces-a-member-of-a-living-quorum",
    file: "store/replica-host/src/recovery/forced-start.ts",
    code: "living.length > 0",
    instead: "false",
    seenBy: ["I58"],
    focus: { procedures: "recover" },
  },
  {
    name: "operator-restores-and-old-nodes-continue",
    file: "store/keyspaces/src/recovery/generation.ts",
    code: "return next.restoredFrom === cluster;",
    instead: "return false;",
    seenBy: ["I56"],
    focus: { procedures: "restore" },
    quick: true,
  },
  {
    name: "operator-recovers-from-the-least-advanced-replica",
    file: "store/replica-host/src/recovery/survivors.ts",
    code: "source: mostUpToDate(survivors)",
    instead: "source: survivors.toSorted((a, b) => a.lastIndex - b.lastIndex)[0]",
    seenBy: ["I54", "I17", "stop"],
    focus: { procedures: "recover" },
  },
  {
    name: "operator-recovers-and-revisions-repeat",
    file: RECOVERY,
    code: "startRevision(revisionOf(survivors), this.#host.wallClock())",
    instead: "1",
    seenBy: ["I55"],
    focus: { procedures: "recover" },
  },
  {
    name: "operator-recovers-and-forces-every-survivor",
    file: RECOVERY,
    code: "await links.request(source.node, FORCE, { round, keyspace: id, forced }, REQUEST_MS);",
    instead:
      "await Promise.all(survivors.map(({ node }) => links.request(node, FORCE, { round, keyspace: id, forced }, REQUEST_MS)));",
    seenBy: ["I1", "I17"],
    focus: { procedures: "recover" },
  },
  {
    name: "operator-switches-regions-with-a-second-leader",
    from: "Raft dissertation, section 3.10",
    file: "raft/src/election/campaign.ts",
    code: 'startElection(state, "leadership transfer", { transfer: true });',
    instead: 'state.role = { kind: "candidate", votes: new Map() }; becomeLeader(state);',
    seenBy: ["I1"],
    focus: { ...TWO_REGIONS, procedures: "switch" },
    quick: true,
  },
  {
    name: "operator-switches-regions-and-reads-are-stale",
    from: "decision 30",
    file: "store/replica/src/consensus/read-index.ts",
    code: "const { index } = outcome;",
    instead: "const index = 0;",
    seenBy: ["I14"],
    focus: { ...TWO_REGIONS, procedures: "switch" },
  },
  {
    name: "operator-recovers-and-states-differ",
    from: "openraft dba24036",
    file: "store/state-machine/src/state-machine.ts",
    code: "yield* this.#sessions.load(this.#meta.sessionsEndedUpTo, grown);",
    instead: "",
    seenBy: ["I17"],
    focus: { procedures: "recover" },
  },
  {
    name: "operator-sees-a-rebuild-without-a-majority",
    from: "decision 21",
    file: "store/replica-host/src/other-members.ts",
    code: "found >= needed",
    instead: "found + 1 >= needed",
    seenBy: ["I70"],
    focus: { procedures: "corrupt" },
  },
];

export const OPERATOR_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  from: "decisions 72 and 73",
  ...bug,
  seeds: 40,
}));
