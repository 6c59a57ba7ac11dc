import assert from "node:assert/strict";
import {
  below,
  type ClusterId,
  fromByteString,
  type MemberId,
  type Random,
  type StoreId,
  toByteString,
} from "@holdfast/base";
import { editValue, type FuzzTarget, mutateBytes, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { CrashDisk } from "@holdfast/storage/faults";
import {
  type Catalogue,
  decodeCatalogue,
  encodeCatalogue,
  KeyspaceError,
} from "../../src/catalogue.ts";
import {
  type CatalogueRequest,
  CHANGE_CATALOGUE,
  changeCatalogue,
} from "../../src/change-catalogue.ts";
import type { NodeView } from "../../src/choose-nodes.ts";
import { KeyspaceFiles } from "../../src/keyspace-files.ts";
import { keyspaceState } from "../../src/keyspace-state.ts";
import {
  decodeGeneration,
  encodeGeneration,
  replaces,
  restoredGeneration,
} from "../../src/recovery/generation.ts";
import { GroupView, type NodeReport, REPORT } from "../../src/reports.ts";
import { reviewPlacement } from "../../src/review-placement.ts";

const NAMES = ["n1", "n2", "n3", "n4", "n5"];
const [id, other, fresh] = [1, 2, 3] as [ClusterId, ClusterId, ClusterId];
const storeId = "1".repeat(32) as StoreId;
const nodes = NAMES.slice(0, 3);
const settings = { replicas: 3, quotaBytes: 9, leaderZone: "z0", requestsPerSecond: 5 };
const founders = nodes.map((name) => ({ name, storeId }));

const CATALOGUE: Catalogue = {
  version: 4,
  keyspaces: [
    {
      ...settings,
      id,
      name: "shop",
      users: ["zoë"],
      nodes,
      founders,
      level: 1,
      isRestoring: false,
    },
    { id: other, name: "new", replicas: 3, nodes, level: 1 },
  ],
  dropped: [7 as ClusterId],
  drained: ["n3"],
};

const REQUESTS: readonly CatalogueRequest[] = [
  {
    kind: "create",
    id: fresh,
    settings: { ...settings, name: "a" },
    level: 1,
    restored: founders[0],
  },
  { kind: "update", id, settings: { ...settings, users: ["ann"] } },
  { kind: "drop", id },
  { kind: "abandon", id: fresh },
  { kind: "drain", node: "n1", isDrained: true },
];

function reportOf(at: number): NodeReport {
  const member = {
    ...{
      id: (at + 1) as MemberId,
      term: 2,
      isLeader: at === 0,
      hasJoined: true,
      isChanging: false,
    },
    ...{ membershipIndex: 3, revision: 8, stateBytes: 9, alarms: ["NOSPACE"] },
    members: nodes.map((node, index) => ({ id: (index + 1) as MemberId, node, votes: true })),
  };
  const replicas = [
    { keyspace: id, storeId, member },
    { keyspace: other, storeId, problem: { text: "no", forMs: 1 } },
  ];
  return { bootId: "b", sequence: 1, takesWork: true, replicas: at < nodes.length ? replicas : [] };
}

const NODES: readonly NodeView[] = NAMES.map((name, at) => ({
  ...{ name, zone: `z${at % 3}`, missingMs: undefined, isStable: true, isReadReplica: false },
  report: reportOf(at),
}));

/** Changes one place in nested objects and arrays. The result often still matches its schema. */
function edited(random: Random, value: unknown): unknown {
  if (below(random, 6) === 0) return editValue(random, value);
  if (typeof value === "boolean") return !value;
  if (typeof value === "string") return pick(random, NAMES);
  const fields = Object.entries(value ?? {});
  if (fields.length === 0) return editValue(random, value);
  const [name, field] = pick(random, fields);
  return Object.assign(Array.isArray(value) ? [] : {}, value, { [name]: edited(random, field) });
}

/** All nodes must be able to read each catalogue that a leader writes. */
function checkReadable(catalogue: Catalogue): void {
  const text = encodeCatalogue(catalogue);
  assert.match(text, /^[ -~]*$/);
  assert.deepEqual(decodeCatalogue(text), JSON.parse(text));
}

/** Does what the controller and `list` do with a catalogue and reports. */
function use(catalogue: Catalogue, views: readonly NodeView[]): void {
  const { moves } = reviewPlacement({
    catalogue,
    nodes: views,
    isPaused: false,
    deadAfterMs: 3,
    justPlaced: new Set(catalogue.keyspaces.map(({ id }) => id)),
    justTransferred: new Set(),
  });
  const placed = moves.flatMap((move) => ("placed" in move ? [move.placed] : []));
  checkReadable({ ...catalogue, keyspaces: [...catalogue.keyspaces, ...placed] });
  const connected = views.map((view) => ({ ...view, isConnected: true }));
  for (const keyspace of catalogue.keyspaces)
    keyspaceState(keyspace, new GroupView(keyspace.id, views), connected);
}

export const KEYSPACE_TARGETS: readonly FuzzTarget[] = [
  {
    name: "keyspace-catalogue",
    inputCount: 300,
    make: (random) => {
      if (below(random, 3) === 0)
        return mutateBytes(random, [fromByteString(encodeCatalogue(CATALOGUE))]);
      const text = JSON.stringify(edited(random, CATALOGUE), (_name, value) =>
        typeof value === "bigint" ? Number(value) : value,
      );
      return new TextEncoder().encode(text);
    },
    check: (input) => {
      const catalogue = decodeCatalogue(toByteString(input));
      if (catalogue !== undefined) use(catalogue, NODES);
    },
  },
  {
    name: "generation",
    inputCount: 300,
    make: (random) => {
      const lost = [{ name: "n1", storeId: "a".repeat(32) as StoreId }];
      const valid = encodeGeneration({ ...restoredGeneration(7 as ClusterId, 8, 9), lost });
      return mutateBytes(random, [fromByteString(valid)]);
    },
    check: (input) => {
      const generation = decodeGeneration(toByteString(input));
      if (generation === undefined) return;
      assert.match(encodeGeneration(generation), /^[ -~]+$/);
      assert.deepEqual(decodeGeneration(encodeGeneration(generation)), generation);
      assert.equal(replaces(generation, generation.cluster, generation), false);
    },
  },
  scenarioTarget({
    name: "keyspace-catalogue-file",
    inputCount: 100,
    runScenario: async (random) => {
      const { files } = new CrashDisk({ random }).boot();
      await new KeyspaceFiles(files).writeCatalogue(CATALOGUE);
      const file = await files.open("keyspaces/catalogue", { create: false, durableWrites: true });
      const bytes = mutateBytes(random, [await file.readAt(0, await file.size())]);
      await file.truncate(0);
      await file.writeAt(0, bytes);
      assert.deepEqual((await new KeyspaceFiles(files).readCatalogue()) ?? CATALOGUE, CATALOGUE);
    },
  }),
  scenarioTarget({
    name: "keyspace-reports",
    inputCount: 300,
    runScenario: (random) => {
      const views = NODES.map((view) => {
        const { data: report = view.report } = REPORT.request.safeParse(
          edited(random, view.report),
        );
        return { ...view, report };
      });
      use(CATALOGUE, views);
    },
  }),
  scenarioTarget({
    name: "keyspace-requests",
    inputCount: 300,
    runScenario: (random) => {
      const { data } = CHANGE_CATALOGUE.request.safeParse(edited(random, pick(random, REQUESTS)));
      try {
        if (data !== undefined) use(changeCatalogue(CATALOGUE, data, NODES), NODES);
      } catch (error) {
        if (!(error instanceof KeyspaceError)) throw error;
      }
    },
  }),
];
