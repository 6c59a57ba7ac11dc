import {
  compactedRejection,
  decodeQueries,
  decodeRangeResults,
  decodeResults,
  encodeQueries,
  encodeRangeResults,
  encodeRangeResultsSteps,
  encodeResultsSteps,
  futureRejection,
  isReadRejection,
  MalformedCommandError,
  type RangeResult,
} from "@holdfast/protocol/commands";
import { plain, queries, queryOf } from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";

test("decodes queries as they were encoded", async () => {
  await fc.assert(
    fc.property(fc.array(queries, { maxLength: 4 }), (some) => {
      // With a range among them, the message has the long form.
      const list = [...some, queryOf({ from: "a", to: "b" })];
      expect(plain(decodeQueries(encodeQueries(list)))).toEqual(plain(list));
    }),
  );
});

test("encodes rejections between results", () => {
  const found = { revision: 9, kvs: [], more: false, count: 0 };

  const responses = decodeRangeResults(
    encodeRangeResults([found, compactedRejection(4), futureRejection()]),
  );

  expect(responses).toEqual([found, compactedRejection(4), futureRejection()]);
  expect(responses.map(isReadRejection)).toEqual([false, true, true]);
});

/** The number and size of the pairs in each result; small, or too large for one slice. */
const shapes = fc.array(
  fc.oneof(
    fc.record({ pairs: fc.nat(3), bytes: fc.nat(40) }),
    fc.record({ pairs: fc.integer({ min: 900, max: 2500 }), bytes: fc.nat(3) }),
    fc.record({ pairs: fc.nat(9), bytes: fc.constant(300_000) }),
  ),
  { maxLength: 20 },
);

test("a step encodes at most 1,024 pairs of a write's result, or about 1 MiB", () => {
  const stepsFor = (shape: { pairs: number; bytes: number }): number => {
    const prevKvs = rangeOf(shape).kvs;
    const deletion = { kind: "delete-range", revision: 2, deleted: shape.pairs, prevKvs } as const;
    return [...encodeResultsSteps([deletion])].length;
  };

  expect(stepsFor({ pairs: 10_240, bytes: 1 })).toBe(10);
  // As many steps join the pieces.
  expect(stepsFor({ pairs: 40, bytes: 300_000 })).toBe(20);
});

test("encoding in slices gives the same bytes, and no slice is long", async () => {
  await fc.assert(
    fc.property(shapes, (list) => {
      const responses = [futureRejection(), ...list.map(rangeOf)];
      const steps = encodeRangeResultsSteps(responses);
      let pauses = 0;

      let step = steps.next();
      for (; step.done !== true; step = steps.next()) pauses += 1;

      expect(Buffer.compare(step.value, encodeRangeResults(responses))).toBe(0);
      const pairs = list.reduce((sum, shape) => sum + shape.pairs, 0);
      expect(pauses).toBeGreaterThanOrEqual(Math.floor(pairs / 2048));
    }),
    { numRuns: 40 },
  );
});

test("encoding in slices gives the same bytes for numbers and lengths of each size", () => {
  const edges = [0, 5, 6, 7, 8, 15, 16, 31, 32, 52].flatMap((bits) => [2 ** bits - 1, 2 ** bits]);
  const leases = [...edges.map(BigInt), 2n ** 63n - 1n].flatMap((id) => [id, -id, -id - 1n]);
  const kvs = Array.from({ length: 1100 }, (_, at) => {
    const edge = (offset: number): number => edges[(at + offset) % edges.length] as number;
    const ofSize = (size: number) => new Uint8Array(at < 40 && size < 1e5 ? size : 1).fill(at);
    return {
      ...{ key: ofSize(edge(0)), value: ofSize(edge(1)) },
      ...{ createRevision: edge(2), modRevision: edge(3), version: edge(4) },
      lease: leases[at % leases.length] as bigint,
    };
  });
  const responses = [{ revision: 2, count: 0, more: true, kvs }];
  const steps = encodeRangeResultsSteps(responses);

  let step = steps.next();
  while (step.done !== true) step = steps.next();

  expect(Buffer.compare(step.value, encodeRangeResults(responses))).toBe(0);
});

test.each([
  ["results", decodeResults],
  ["range results", decodeRangeResults],
  ["queries", decodeQueries],
])("decodes any bytes as %s or throws a MalformedCommandError", async (_, decode) => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), fc.boolean(), (bytes, framed) => {
      const input = framed ? Uint8Array.of(1, 0x91, ...bytes) : bytes;
      try {
        expect(decode(input)).toBeTypeOf("object");
      } catch (error) {
        expect(error).toBeInstanceOf(MalformedCommandError);
      }
    }),
    { numRuns: 1000 },
  );
});

function rangeOf(shape: { readonly pairs: number; readonly bytes: number }): RangeResult {
  const kvs = Array.from({ length: shape.pairs }, (_, at) => ({
    key: Uint8Array.of(at >>> 8, at & 255),
    value: new Uint8Array(shape.bytes).fill(at),
    createRevision: at,
    modRevision: 2 ** 33 + at,
    version: 1,
    lease: at % 3 === 0 ? 7n : 0n,
  }));
  return { revision: 2 ** 34, kvs, more: shape.bytes === 1, count: shape.pairs };
}
