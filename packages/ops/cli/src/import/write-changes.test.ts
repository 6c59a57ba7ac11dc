import { expect, test } from "vitest";
import { type CopiedChange, transactionLength } from "./write-changes.ts";

function change(key: string, revision: number, bytes = 1): CopiedChange {
  return { key: Buffer.from(key), revision, value: new Uint8Array(bytes), lease: 0n };
}
const many = (count: number, revision: number) =>
  Array.from({ length: count }, (_, at) => change(`${revision}/${at}`, revision));

test.each([
  { what: "a few changes", changes: [change("a", 1), change("b", 2)], length: 2 },
  { what: "a key that changes twice", changes: [change("a", 1), change("a", 2)], length: 1 },
  {
    what: "a revision that repeats an earlier key",
    changes: [change("a", 1), change("b", 2), change("a", 2)],
    length: 1,
  },
  { what: "a revision that does not fit", changes: [...many(100, 1), ...many(29, 2)], length: 100 },
  { what: "a revision that never fits", changes: many(200, 1), length: 128 },
  { what: "large values", changes: [change("a", 1, 1e6), change("b", 2, 1e5)], length: 1 },
  { what: "one larger value", changes: [change("a", 1, 2e6), change("b", 2)], length: 1 },
])("a transaction for $what has $length changes", ({ changes, length }) => {
  expect(transactionLength(changes)).toBe(length);
});

test("with a higher limit, a part still ends before a key that it already has", () => {
  const changes = [...many(300, 1), change("1/0", 2), ...many(600, 3)];

  const lengths = [0, 300, 301, 801].map((at) => transactionLength(changes.slice(at), 500));

  expect(lengths).toEqual([300, 1, 500, 100]);
});
