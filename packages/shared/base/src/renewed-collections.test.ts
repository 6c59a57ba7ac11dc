import { getHeapSpaceStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { RenewedMap, RenewedSet } from "./renewed-collections.ts";

const MIB = 1024 * 1024;
const IN_FLIGHT = 40;

test("entries keep their order across copies", () => {
  const map = new RenewedMap<number, string>();
  const set = new RenewedSet<number>();

  for (let at = 0; at < 1_000; at++) {
    map.set(at, `v${at}`);
    set.add(at);
    map.delete(at - 3);
    set.delete(at - 3);
  }

  expect([...map.values()]).toEqual(["v997", "v998", "v999"]);
  expect([...set]).toEqual([997, 998, 999]);
});

test("an iteration skips entries that were deleted after a copy", () => {
  const map = new RenewedMap<number, number>();
  const set = new RenewedSet<number>([1, 2, 3]);
  for (const at of set) map.set(at, at);
  const [values, members] = [map.values(), set[Symbol.iterator]()];
  expect([values.next().value, members.next().value]).toEqual([1, 1]);

  for (let at = 100; at < 200; at++) {
    map.set(at, at);
    set.add(at);
    map.delete(at);
    set.delete(at);
  }
  map.delete(2);
  set.delete(2);

  expect([...values].filter((at) => at < 100)).toEqual([3]);
  expect([...members].filter((at) => at < 100)).toEqual([3]);
});

test("deleted entries do not reach the old generation", () => {
  const map = new RenewedMap<number, object>();
  const set = new RenewedSet<object>();
  setFlagsFromString("--expose-gc");
  // Moves both collections into the old generation.
  runInNewContext("gc(); gc()");
  const before = oldBytes();
  let most = before;

  // The entries have 160 MB together.
  for (let at = 0; at < 200_000; at++) {
    const entry = new Array(100).fill(at);
    map.set(at, entry);
    set.add(entry);
    set.delete(map.get(at - IN_FLIGHT) ?? {});
    map.delete(at - IN_FLIGHT);
    if (at % 1_000 === 0) most = Math.max(most, oldBytes());
  }

  expect(most - before).toBeLessThan(8 * MIB);
});

function oldBytes(): number {
  const old = getHeapSpaceStatistics().find(({ space_name }) => space_name === "old_space");
  return old?.space_used_size ?? Number.NaN;
}
