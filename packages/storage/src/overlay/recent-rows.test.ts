import { expect, test } from "vitest";
import { OpenSequences } from "../open-sequences.ts";
import { ChunkPool } from "./chunk-pool.ts";
import { Generation, rowKeyOf } from "./generation.ts";
import { RecentRows } from "./recent-rows.ts";

const VALUE = new Uint8Array(100).fill(1);

function recentRows(prefix = "") {
  const rows = new RecentRows({ recentPrefix: prefix, recentBytesMax: 10_000 }, new ChunkPool());
  return {
    rows,
    add: (key: string, value: Uint8Array | undefined) => rows.add(rowKeyOf(key), value),
    find: (key: string) => rows.find(rowKeyOf(key)),
  };
}

test("knows which rows exist, and only those with the prefix", () => {
  const { add, find } = recentRows("a");
  add("a1", VALUE);
  add("a2", undefined);
  add("b1", VALUE);

  expect(["a1", "a2", "a3", "b1"].map(find)).toEqual([VALUE, null, undefined, undefined]);
});

test("keeps a row that is read repeatedly, and forgets the others", () => {
  const { add, find } = recentRows();
  add("read", VALUE);
  add("unread", VALUE);

  for (let at = 0; at < 1_000; at++) {
    add(`new ${at}`, VALUE);
    expect(find("read")).toEqual(VALUE);
  }

  expect(find("unread")).toBeUndefined();
  expect(find("new 999")).toEqual(VALUE);
});

test("a value that was found does not change when its memory is used for other rows", () => {
  const { add, find } = recentRows();
  const arrived = new Uint8Array(100).fill(7);
  add("read", arrived);
  arrived.fill(8);
  const first = find("read");

  add("read", VALUE);
  for (let at = 0; at < 1_000; at++) add(`new ${at}`, VALUE);

  expect(first).toEqual(new Uint8Array(100).fill(7));
});

test("adds the rows of a batch one by one, when the engine takes them", () => {
  const { rows, add, find } = recentRows();
  add("a", VALUE);
  const generation = new Generation(new ChunkPool());
  const write = { sequence: 1, readers: new OpenSequences() };
  generation.rows.set(rowKeyOf("a"), undefined, write);
  generation.rows.set(rowKeyOf("b"), VALUE, write);

  const taken = rows.adding(generation.changes)[Symbol.iterator]();
  taken.next();
  expect([find("a"), find("b")]).toEqual([null, undefined]);
  taken.next();
  expect(find("b")).toEqual(VALUE);
});

test("a hot row does not displace the others", () => {
  const { add, find } = recentRows();
  add("other", VALUE);

  for (let at = 0; at < 1_000; at++) add("changing", VALUE);

  expect(find("other")).toEqual(VALUE);
});
