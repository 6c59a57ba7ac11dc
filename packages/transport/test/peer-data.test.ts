import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  packPeerData,
  packPeerDataInParts,
  packVersionedPeerData,
  unpackPeerData,
} from "../src/codec/peer-data.ts";
import { MalformedPeerDataError } from "../src/codec/peer-fields.ts";

/** Where a number or a length needs the next larger form. */
const LENGTHS = [0, 15, 16, 31, 32, 127, 128, 255, 256, 65_535, 65_536];
const COUNTS = [...LENGTHS, 2 ** 31, 2 ** 32 - 1, 2 ** 32, Number.MAX_SAFE_INTEGER];
const NEGATIVE = [-1, -32, -33, -128, -129, -32_768, -32_769, -(2 ** 31), -(2 ** 31) - 1];

const { fields } = fc.letrec<{ fields: unknown[] }>((tie) => ({
  fields: fc.array(
    fc.oneof(
      { maxDepth: 3 },
      fc.maxSafeInteger(),
      fc.integer({ min: -300, max: 70_000 }),
      fc.constantFrom(true, false, null, undefined, 0.5, -(2n ** 63n), 7n),
      fc.string({ unit: "grapheme" }),
      fc.uint8Array().map((bytes) => Buffer.from(bytes)),
      tie("fields"),
      fc.record({ a: tie("fields"), b: fc.boolean() }, { noNullPrototype: true }),
    ),
  ),
}));

test("encoding and decoding round-trip", async () => {
  await fc.assert(
    fc.property(fields, (value) => {
      expect(unpackPeerData(packPeerData(value))).toEqual(value);
    }),
  );
});

test.each([
  { name: "an object with 16 fields", value: { ...Array.from({ length: 16 }, () => 1) } },
  ...COUNTS.map((count) => ({ name: `the number ${count}`, value: count })),
  ...LENGTHS.flatMap((length) => [
    { name: `${length} bytes`, value: Buffer.alloc(length, 7) },
    { name: `a text of ${length} bytes`, value: "t".repeat(length) },
    { name: `an array of ${length} elements`, value: Array.from({ length }, () => true) },
  ]),
])("$name: the check accepts each size", ({ value }) => {
  const bytes = packPeerData([value, undefined]);

  expect(JSON.stringify(unpackPeerData(bytes))).toBe(JSON.stringify([value, null]));
});

test("a node reads negative numbers of each size", () => {
  expect(unpackPeerData(packPeerData(NEGATIVE))).toEqual(NEGATIVE);
});

test("the data of a frame follows its version", () => {
  const frame = packVersionedPeerData(7, [1, "two"]);

  expect(frame[0]).toBe(7);
  expect(unpackPeerData(frame, 1)).toEqual([1, "two"]);
});

test("a node rejects truncated data, at any position", async () => {
  await fc.assert(
    fc.property(fields, fc.nat(), (value, cut) => {
      const bytes = packPeerData(value);
      const start = bytes.subarray(0, cut % bytes.length);
      expect(() => unpackPeerData(start)).toThrow(new RegExp(`\\b${start.length}\\b`));
    }),
  );
});

const nested = (depth: number): unknown[] => (depth === 1 ? [] : [nested(depth - 1)]);

test.each([
  { what: "a reserved type", bytes: Uint8Array.of(0x91, 0xc1) },
  { what: "an extension", bytes: packPeerData([new Date(0)]) },
  { what: "trailing bytes", bytes: Uint8Array.of(0x90, 1, 2) },
  { what: "deep nesting in a map", bytes: packPeerData([{ a: nested(15) }]) },
  { what: "deep nesting", bytes: packPeerData(nested(17)) },
])("a node rejects $what with the position and the reason", ({ bytes }) => {
  expect(() => unpackPeerData(bytes)).toThrow(MalformedPeerDataError);
  expect(() => unpackPeerData(bytes)).toThrowErrorMatchingSnapshot();
});

test("a node reads 16 nested arrays", () => {
  expect(unpackPeerData(packPeerData(nested(16)))).toEqual(nested(16));
});

test("encoded data does not change when other data is encoded", () => {
  const [plain, versioned] = [packPeerData([1]), packVersionedPeerData(7, [2])];
  packPeerData([3, 4, 5]);

  expect([unpackPeerData(plain), unpackPeerData(versioned, 1)]).toEqual([[1], [2]]);
});

test("large byte strings are separate parts, and the joined parts have the same value", () => {
  const [first, second] = [Buffer.alloc(65_536, "a"), Buffer.alloc(70_001, "b")];
  const many = [...Array.from({ length: 300 }, (_, at) => at), second];
  const value = [1, [[2, first, "three"], undefined, null, many], { four: 4 }, Buffer.of(5)];

  const parts = packPeerDataInParts(7, value);

  expect([parts.includes(first), parts.includes(second)]).toEqual([true, true]);
  expect(Buffer.concat(parts)[0]).toBe(7);
  expect(unpackPeerData(Buffer.concat(parts), 1)).toEqual(value);
});
