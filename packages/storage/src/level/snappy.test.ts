import { expect, test } from "vitest";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { snappyUncompress } from "./snappy.ts";

const literal = (text: string): number[] => [(text.length - 1) << 2, ...Buffer.from(text)];
const decompressed = (length: number, ...elements: number[][]): string =>
  Buffer.from(snappyUncompress(Uint8Array.of(length, ...elements.flat()))).toString();

test("repeats patterns of every short length, even where a copy overlaps its source", () => {
  for (let offset = 1; offset <= 9; offset++) {
    for (let size = 1; size <= 64; size++) {
      const pattern = "abcdefghi".slice(0, offset);
      const copy = [((size - 1) << 2) | 2, offset, 0];

      expect(decompressed(offset + size, literal(pattern), copy)).toBe(
        "".padEnd(offset + size, pattern),
      );
    }
  }
});

test("reads offsets of one and four bytes, and the length of a long literal", () => {
  const long = "0123456789".repeat(7);

  expect(
    decompressed(79, [60 << 2, 69, ...Buffer.from(long)], [0b101, 69], [15, 75, 0, 0, 0]),
  ).toBe(`${long}123450123`);
});

test.each([
  ["is shorter than it says", 3, literal("ab")],
  ["has a literal beyond its length", 1, literal("ab")],
  ["has a copy beyond its length", 4, [...literal("ab"), 1, 1]],
  ["ends inside a literal", 2, literal("ab").slice(0, -1)],
  ["ends inside an offset", 6, [...literal("ab"), 14, 1]],
  ["copies from before its start", 6, [...literal("ab"), 1, 3]],
  ["copies with the offset 0", 6, [...literal("ab"), 1, 0]],
  ["has an offset above 2^31", 6, [...literal("ab"), 15, 255, 255, 255, 255]],
])("rejects a block that %s", (_, length, elements) => {
  expect(() => decompressed(length, elements)).toThrow(CorruptFileError);
});
