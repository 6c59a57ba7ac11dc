import type { FaultPlan, PlanFocus } from "../plan/plan.ts";
import type { Mutant } from "./mutant.ts";

/**
 * Six nodes with these faults, and without those that often keep the controller from moving
 * anything.
 */
function only(faults: Partial<FaultPlan>, deadAfterMs = 3_000): PlanFocus {
  const kinds = [
    "crash",
    "restart",
    "pause",
    "partition",
    "diskStall",
    "transfer",
    "move",
    "build",
    "absence",
    "pauseHealing",
    "lostReports",
  ] as const;
  const none = Object.fromEntries(kinds.map((kind) => [kind, undefined]));
  return { nodes: 3, standbys: 3, deadAfterMs, faults: { ...none, ...faults } };
}

const REVIEW = "store/keyspaces/src/review-placement.ts";
const HOSTED = "store/replica-host/src/named-keyspace.ts";
const ROUTER = "store/replica-host/src/router.ts";

const BUGS: readonly Omit<Mutant, "seeds">[] = [
  {
    name: "keyspaces-move-during-a-pause",
    file: REVIEW,
    code: "if (isPaused)",
    instead: "if (false)",
    seenBy: ["I41"],
    focus: only({ pauseHealing: 2_000, drain: 1_000 }),
  },
  {
    name: "keyspaces-move-while-many-nodes-are-unreachable",
    file: REVIEW,
    code: "3 * missing > nodes.length",
    instead: "false",
    seenBy: ["I42"],
    // Beside five standbys, the limit of learners would reject a spare.
    focus: {
      ...only({ absence: 2_000, drain: 500, leaderShare: 0 }, 5_000),
      standbys: 5,
      spares: 0,
    },
  },
  {
    name: "keyspaces-move-without-all-reports",
    file: REVIEW,
    code: "return silent && ",
    instead: "return undefined && ",
    seenBy: ["I43", "I42"],
    focus: only({ lostReports: 4_000, drain: 1_000 }),
  },
  {
    name: "keyspaces-move-two-replicas-at-once",
    file: REVIEW,
    code: "group.isSettledOn(keyspace.nodes) ? [keyspace] : []",
    instead: "[keyspace]",
    seenBy: ["I44"],
    // After a pause, several moves are due at once.
    focus: only({ drain: 500, pauseHealing: 3_000 }),
  },
  {
    name: "keyspaces-add-a-voter-without-removing-one",
    file: REVIEW,
    code: "replaces: leaving?.id",
    instead: "replaces: undefined",
    seenBy: ["I44"],
    focus: only({ drain: 1_000 }),
  },
  {
    name: "keyspaces-leave-a-node-before-it-is-dead",
    file: REVIEW,
    code: "if (forMs >= deadAfterMs)",
    instead: "if (true)",
    seenBy: ["I45"],
    quick: true,
    focus: only({ crash: 3_000, leaderShare: 0 }, 6_000),
  },
  {
    name: "keyspaces-stay-on-a-dead-node",
    file: REVIEW,
    code: "if (forMs >= deadAfterMs)",
    instead: "if (false)",
    seenBy: ["I46"],
    focus: only({ death: 1_000, drain: undefined }),
  },
  {
    name: "keyspaces-move-back-and-forth",
    file: "store/keyspaces/src/balance.ts",
    code: "gap > 1",
    instead: "gap > 0",
    seenBy: ["I46"],
    focus: only({}),
  },
  {
    name: "keyspaces-delete-a-store-before-its-removal",
    file: HOSTED,
    code: "(await this.#confirmedStores())?.includes(store.storeId) === false",
    instead: "!this.#isWanted",
    seenBy: ["I40"],
    focus: only({ drain: 1_000 }),
  },
  {
    name: "keyspaces-delete-a-store-when-no-leader-responds",
    file: HOSTED,
    code: "?.includes(store.storeId) === false",
    instead: "?.includes(store.storeId) !== true",
    seenBy: ["I40"],
    quick: true,
  },
  {
    name: "keyspaces-delete-a-store-that-the-catalogue-lacks",
    file: HOSTED,
    code: "this.#hosting.catalogue.current.dropped.includes(this.#id)",
    instead: "this.#keyspace === undefined",
    seenBy: ["I40"],
    focus: only({ keyspaceDamage: 500 }),
  },
  {
    name: "keyspaces-delete-a-store-before-the-drop-is-committed",
    file: "store/keyspaces/src/known-catalogue.ts",
    code: "if (membershipIndex > committed)",
    instead: "if (false)",
    seenBy: ["I40"],
    focus: only({ keyspaceRequest: 500, diskStall: 2_000 }),
  },
  {
    name: "keyspaces-send-the-users-of-a-dropped-keyspace-to-default",
    file: "store/keyspaces/src/change-catalogue.ts",
    code: "rememberDropped(catalogue, found)",
    instead: "catalogue",
    seenBy: ["I52"],
    focus: only({ keyspaceRequest: 500 }),
  },
  {
    name: "keyspaces-lose-their-settings-in-a-restore",
    file: "store/keyspaces/src/change-catalogue.ts",
    code: "UPDATE.parse(former ?? {})",
    instead: "{}",
    seenBy: ["I52"],
    focus: only({ keyspaceRequest: 500 }),
  },
  {
    name: "keyspaces-keep-a-dropped-store",
    file: HOSTED,
    code: "this.#hosting.catalogue.current.dropped.includes(this.#id)",
    instead: "false",
    seenBy: ["I47"],
    focus: only({ keyspaceRequest: 2_000 }),
  },
  {
    name: "keyspaces-keep-an-interrupted-restore",
    file: HOSTED,
    code: "await this.#abandonRestore()",
    instead: "undefined",
    seenBy: ["I47"],
    focus: only({ keyspaceRequest: 200, crash: 1_500, partition: 3_000 }),
  },
  {
    name: "keyspaces-need-the-leader-of-the-system-group",
    file: "store/keyspaces/src/node-links.ts",
    code: "this.#system.network.send(",
    instead: "this.#system.replica.status().leader && this.#system.network.send(",
    seenBy: ["I48"],
    focus: only({}),
  },
  {
    name: "keyspaces-forward-a-write-again-after-a-lost-connection",
    file: ROUTER,
    code: "if (!mayRetryCall(call.kind, attempt))",
    instead: "if (false)",
    seenBy: ["I12", "I13", "I14"],
    focus: { ...only({ crash: 1_000, partition: 1_000 }), workload: { thinkMs: 50 } },
  },
  {
    name: "keyspaces-keep-clients-on-a-replica-that-leaves",
    file: ROUTER,
    code: "this.#moving.add(open);",
    instead: "",
    seenBy: ["I50"],
    focus: only({ drain: undefined }),
  },
  {
    name: "keyspaces-give-each-replica-the-whole-rate",
    file: "store/api/src/admission/rate-limit.ts",
    code: "REPORTED_WEIGHT * operations",
    instead: "0",
    seenBy: ["I49"],
    focus: { ...only({}), standbys: 0 },
  },
  {
    name: "keyspaces-back-up-to-the-place-of-default",
    file: "store/backup/src/keyspace-backups.ts",
    code: "keyspaceStore(host.store, name)",
    instead: "host.store",
    seenBy: ["I31", "I32"],
    focus: { ...only({}), backup: { isOn: true } },
  },
  {
    name: "keyspaces-lose-the-vote-of-a-node-with-a-corrupted-default",
    file: "store/replica-host/src/default-keyspace.ts",
    code: "this.#system.connectAs(former)",
    instead: "undefined",
    seenBy: ["I51"],
    focus: { ...only({}), standbys: 0 },
  },
];

export const KEYSPACE_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decision 70",
  hasKeyspaces: true,
  seeds: 30,
}));
