import type { Steps } from "@holdfast/base";
import { put } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { hashKvSteps } from "../../src/hash/hash-kv.ts";
import { historyPageSteps } from "../../src/read/history-page.ts";
import { answerOf, drive } from "../memory-rows.ts";
import { TestStore } from "../test-store.ts";

const LARGE_BYTES = 600_000;

/** The small values make a reader expect small blocks. */
function smallThenLarge(): TestStore {
  const store = TestStore.withSession();
  for (let at = 0; at < 83; at++) store.do(put("k", "v".repeat(at < 63 ? 4_096 : LARGE_BYTES)));
  return store;
}

/** Returns the number of large blocks in each read that has some. */
function largeBlocksRead({ rows: { published } }: TestStore, steps: Steps<unknown>): number[] {
  const counts: number[] = [];
  drive(steps, published, (need) => {
    const values = (answerOf(need, published) ?? []).map((one) =>
      typeof one !== "object" ? undefined : "value" in one ? one.value : one,
    );
    counts.push(values.filter((value) => value && value.length > LARGE_BYTES).length);
  });
  return counts.filter((count) => count > 0);
}

test("a hash and a page of the history read all large blocks, one at a time", () => {
  const store = smallThenLarge();
  const { point, layout } = store.machine;
  const limits = { events: Infinity, bytes: Infinity };

  for (const steps of [
    hashKvSteps(0, point, layout),
    historyPageSteps(2, point, { layout, limits }),
  ])
    expect(largeBlocksRead(store, steps)).toEqual(Array(20).fill(1));
});

test("the garbage collection reads few large blocks at a time", () => {
  const store = smallThenLarge();
  store.do({ kind: "compact", revision: store.machine.revision });
  const counts: number[] = [];

  do counts.push(...largeBlocksRead(store, store.machine.planCollection()));
  while (store.collect(1));

  expect(store.events()).toHaveLength(1);
  expect(Math.max(...counts)).toBeLessThanOrEqual(12);
});
