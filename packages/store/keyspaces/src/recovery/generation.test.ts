import type { ClusterId, StoreId } from "@holdfast/base";
import { expect, test } from "vitest";
import { encodeGeneration, replaces, restoredGeneration } from "./generation.ts";

const [SOURCE, CLUSTER, OTHER] = [7 as ClusterId, 8 as ClusterId, 9 as ClusterId];
const RESTORED = restoredGeneration(CLUSTER, SOURCE, 1);
const RECOVERED = {
  ...RESTORED,
  at: 5,
  by: "n1",
  survivors: ["a".repeat(32) as StoreId],
  lost: [{ name: "n2", storeId: "b".repeat(32) as StoreId }],
  abandoned: [OTHER],
  plan: "1f",
};

test("a generation replaces the earlier ones of its cluster and the source of its restore", () => {
  expect(replaces(RECOVERED, CLUSTER, RESTORED)).toBe(true);
  expect(replaces(RESTORED, CLUSTER, RECOVERED)).toBe(false);
  expect(replaces(RECOVERED, SOURCE, undefined)).toBe(true);
  expect(replaces(RECOVERED, OTHER, undefined)).toBe(false);
});

test("of two recoveries at the same time, exactly one replaces the other", () => {
  const rival = { ...RECOVERED, by: "n2" };

  expect([replaces(rival, CLUSTER, RECOVERED), replaces(RECOVERED, CLUSTER, rival)]).toEqual([
    true,
    false,
  ]);
});

test("the text of a generation never changes", async () => {
  await expect(`${encodeGeneration(RECOVERED)}\n`).toMatchFileSnapshot(
    "../../test/golden/generation-2.txt",
  );
});
