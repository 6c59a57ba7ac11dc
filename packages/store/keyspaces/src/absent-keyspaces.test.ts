import type { ClusterId, StoreId } from "@holdfast/base";
import { expect, test } from "vitest";
import { ABSENT_MAX } from "./absent-keyspaces.ts";
import { type Catalogue, type KeyspaceUpdate, NO_CATALOGUE } from "./catalogue.ts";
import { type CatalogueRequest, changeCatalogue } from "./change-catalogue.ts";

const NODES = ["n1", "n2", "n3"].map((name) => ({
  name,
  zone: undefined,
  missingMs: undefined,
  isStable: true,
  isReadReplica: false,
  report: undefined,
}));
const SETTINGS = { quotaBytes: 5, requestsPerSecond: 7, users: ["alice"] };
const DROP = { kind: "drop", id: 1 as ClusterId } as const;

function restore(id: number, name: string, more: KeyspaceUpdate = {}) {
  const restored = { name: "n1", storeId: "a".repeat(32) as StoreId };
  return {
    kind: "create",
    id: id as ClusterId,
    settings: { name, replicas: 3, ...more },
    level: 1,
    restored,
  } as const;
}

function after(start: Catalogue, ...requests: readonly CatalogueRequest[]): Catalogue {
  return requests.reduce((now, request) => changeCatalogue(now, request, NODES), start);
}

const SHOP = after(NO_CATALOGUE, restore(1, "shop", SETTINGS));

test("the next keyspace of a name inherits the settings that its request lacks", () => {
  expect(after(SHOP, DROP, DROP, restore(2, "shop", { quotaBytes: 9 }))).toMatchObject({
    keyspaces: [{ ...SETTINGS, quotaBytes: 9 }],
    absent: undefined,
  });
});

test("forget and a new binding release a user", () => {
  expect(after(SHOP, DROP).absent).toMatchObject([SETTINGS]);
  expect(after(SHOP, DROP, { kind: "forget", name: "shop" }).absent).toBeUndefined();
  expect(after(SHOP, DROP, restore(2, "blog", SETTINGS)).absent).toBeUndefined();
});

test("a drop is rejected if the catalogue cannot keep the bound users", () => {
  const absent = Array(ABSENT_MAX).fill({ name: "old", replicas: 3, reason: "not-restored" });

  expect(() => after({ ...SHOP, absent }, DROP)).toThrowErrorMatchingInlineSnapshot(
    `[KeyspaceError: the cluster already holds user bindings for 256 absent keyspaces: release some with holdfast keyspace forget NAME]`,
  );
});

test("a replacement needs the reports of all connected nodes", () => {
  expect(() =>
    after(SHOP, { ...restore(2, "shop"), replaces: DROP.id }),
  ).toThrowErrorMatchingInlineSnapshot(
    `[KeyspaceError: n1 has not reported whether it has a replica of "shop": try again]`,
  );
});

test("a restored keyspace takes the place of one unnamed keyspace", () => {
  const absent = ["unnamed-1", "unnamed-2"].map(
    (name) => ({ name, replicas: 3, reason: "unnamed" }) as const,
  );

  expect(after({ ...NO_CATALOGUE, absent }, restore(1, "shop")).absent).toEqual([absent[0]]);
});

test("a replacement is rejected while an unreachable member may have a replica", () => {
  const nodes = NODES.map((node) => ({ ...node, missingMs: 1 }));
  const request = { ...restore(2, "shop"), replaces: DROP.id };

  expect(() => changeCatalogue(SHOP, request, nodes)).toThrowErrorMatchingInlineSnapshot(
    `[KeyspaceError: n1 is unreachable, and may have a replica of "shop": start it. Only if its disk is lost permanently, run holdfast cluster recover --lost n1]`,
  );
});
