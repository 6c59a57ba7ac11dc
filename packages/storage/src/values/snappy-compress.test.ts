import { randomBytes } from "node:crypto";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { snappyUncompress } from "../level/snappy.ts";
import { snappyBytesMax, snappyInto } from "./snappy-compress.ts";

function compress(input: Uint8Array): Uint8Array {
  const out = new Uint8Array(snappyBytesMax(input.length));
  const end = snappyInto(input, out, 0);
  expect(end).toBeLessThanOrEqual(out.length);
  return out.subarray(0, end);
}

/** Parts that repeat at all distances, and for all lengths. */
const inputs = fc
  .array(fc.uint8Array({ minLength: 1, maxLength: 300, size: "max" }), { minLength: 1 })
  .chain((parts) =>
    fc.array(fc.tuple(fc.constantFrom(...parts), fc.oneof(fc.nat(80), fc.nat(70_000)))),
  )
  .map((runs) => Buffer.concat(runs.map(([part, length]) => Buffer.alloc(length, part))));

test("another Snappy implementation reads what it writes", async () => {
  await fc.assert(
    fc.property(
      inputs,
      (input) => input.length === 0 || input.equals(snappyUncompress(compress(input))),
    ),
    { numRuns: 300 },
  );
});

test.for([1, 3, 4, 5, 60, 61, 257, 65_535, 65_536, 65_537, 200_000])(
  "%i random bytes",
  (length) => {
    const input = randomBytes(length);

    expect(input.equals(snappyUncompress(compress(input)))).toBe(true);
  },
);

test("repeated random bytes compress", () => {
  expect(compress(Buffer.alloc(60_000, randomBytes(1_000))).length).toBeLessThan(6_000);
});
