import { fromByteString } from "@holdfast/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { pointQuery } from "../query.ts";
import { encodeMessage, MalformedCommandError, type MessageField } from "./message-codec.ts";
import { encodePointResults } from "./point-codec.ts";
import { declaredQueries, decodeQueries, encodeQueries } from "./query-codec.ts";
import { decodeRangeResults } from "./result-codec.ts";

const bytes = (text: string) => Uint8Array.from(fromByteString(text));
const keys = fc.constantFrom("k", "\0\u00ff", "k".repeat(256));
const AB = bytes("ab");
/** The key "k" with the value "ab", the revisions 2 and 3, the version 4, and the lease 5. */
const RECORD = Uint8Array.fromHex(
  "000000010000000240000000000000004008000000000000401000000000000000000000000000056b6162",
);

test("reads of single keys get the short form, as texts and as queries", async () => {
  await fc.assert(
    fc.property(fc.array(keys, { minLength: 1, maxLength: 20 }), (wanted) => {
      const encoded = encodeQueries(wanted);

      expect(decodeQueries(encoded)).toEqual({ kind: "keys", keys: wanted });
      expect(declaredQueries(encoded)).toBe(wanted.length);
      expect(encodeQueries(wanted.map((key) => pointQuery(bytes(key))))).toEqual(encoded);
    }),
  );
});

test.each([
  { key: bytes("") },
  { rangeEnd: AB },
  { limit: 1 },
  { revision: 1 },
  { sortOrder: "ascend" },
  { sortTarget: "mod" },
  { keysOnly: true },
  { countOnly: true },
  { minModRevision: 1 },
  { maxModRevision: 1 },
  { minCreateRevision: 1 },
  { maxCreateRevision: 1 },
] as const)("a query with %j gives its message the long form", (option) => {
  const query = { ...pointQuery(AB), ...option };

  expect(decodeQueries(encodeQueries(["ab", query]))).toEqual([pointQuery(AB), query]);
});

test("decodes the results of single keys, also in the middle of a buffer", async () => {
  const pair = fc.record({
    key: keys,
    value: fc.uint8Array(),
    createRevision: fc.maxSafeNat(),
    modRevision: fc.maxSafeNat(),
    version: fc.maxSafeNat(),
    lease: fc.constantFrom(0n, 7n, -(2n ** 63n), 2n ** 63n - 1n),
  });
  await fc.assert(
    fc.property(
      fc.maxSafeNat(),
      fc.array(fc.option(pair, { nil: undefined })),
      (revision, pairs) => {
        const padded = Uint8Array.of(9, ...encodePointResults(revision, pairs), 9);

        expect(decodeRangeResults(padded.subarray(1, -1))).toEqual(
          pairs
            .map((one) => (one === undefined ? [] : [{ ...one, key: bytes(one.key) }]))
            .map((kvs) => ({ revision, count: kvs.length, more: false, kvs })),
        );
      },
    ),
  );
});

test("the bytes of the short forms never change", () => {
  const pair = { key: "k", value: AB, createRevision: 2, modRevision: 3, version: 4, lease: 5n };

  expect(encodeQueries(["k", "ab"]).toHex()).toBe("0192c4036b616201");
  expect(encodePointResults(9, [pair, undefined]).toHex()).toBe(
    `0192c42f${RECORD.toHex()}0000000009`,
  );
});

test.each<[string, (bytes: Uint8Array) => unknown, MessageField[]]>([
  ["an empty first key", decodeQueries, [AB, 0]],
  ["an empty last key", decodeQueries, [AB, 2]],
  ["a key beyond the end", decodeQueries, [AB, 3]],
  ["a negative length", decodeQueries, [AB, -1]],
  ["a value beyond the end", decodeRangeResults, [RECORD.subarray(0, -1), 1]],
  ["bytes of no pair", decodeRangeResults, [Uint8Array.of(...RECORD, 0), 1]],
  ["a pair without a version", decodeRangeResults, [RECORD.subarray(0, 24), 1]],
  ["a negative revision", decodeRangeResults, [RECORD.with(8, 0xc0), 1]],
])("rejects %s", (_, decode, fields) => {
  expect(() => decode(encodeMessage(fields))).toThrow(MalformedCommandError);
});
