import { toByteString } from "@holdfast/base";
import {
  decodeBatch,
  decodeMessage,
  decodeRangeResults,
  decodeResults,
  encodeBatch,
  encodeRangeResults,
  encodeResults,
} from "@holdfast/protocol/commands";
import fc from "fast-check";
import { expect, test } from "vitest";
import { bytes, plain, put } from "../../test/test-store.ts";

/** The numbers below and above each limit at which the encoding gets longer. */
const numbers = fc.constantFrom(
  ...[0, 1, 0x7f, 0x80, 0xff, 0x100, 0xffff, 0x1_0000],
  ...[0xffff_ffff, 2 ** 32, 2 ** 40 + 7, Number.MAX_SAFE_INTEGER],
);
const texts = fc.oneof(
  fc.constantFrom("", "k", "\0\u00ff", "v".repeat(255), "v".repeat(256), "v".repeat(0x1_0000)),
);
const puts = fc.array(fc.tuple(texts, texts), { maxLength: 20 });
const ranges = fc.array(
  fc.record({
    revision: numbers,
    count: fc.constantFrom(0, 1, 1, 1, 2),
    more: fc.constantFrom(false, false, false, true),
    lease: fc.constantFrom(0n, 0n, 0n, 7n),
    numbers: fc.tuple(numbers, numbers, numbers),
    text: texts,
  }),
  { maxLength: 20 },
);

test("messages of only puts and point reads are decoded as they were encoded", () => {
  fc.assert(
    fc.property(puts, numbers, numbers, ranges, (pairs, firstSequence, ackedBelow, list) => {
      const batch = {
        session: new Uint8Array(16).fill(7),
        firstSequence: Math.min(firstSequence, Number.MAX_SAFE_INTEGER - 20),
        ackedBelow,
        operations: pairs.map(([key, value]) => put(key, value)),
      };
      expect(plain(decodeBatch(encodeBatch(batch)))).toEqual(plain(batch));

      const results = list.map(({ revision }) => ({
        kind: "put" as const,
        revision,
        prevKv: undefined,
      }));
      expect(decodeResults(encodeResults(results))).toEqual(results);

      const answers = list.map(({ revision, count, more, lease, numbers, text }) => {
        const [createRevision, modRevision, version] = numbers;
        const kv = { key: bytes("k"), value: bytes(text), createRevision, modRevision, version };
        const kvs = new Array(count).fill({ ...kv, lease });
        return { revision, count, more, kvs };
      });
      expect(plain(decodeRangeResults(encodeRangeResults(answers)))).toEqual(plain(answers));
    }),
  );
});

const session = new Uint8Array(16).fill(0x90);
const samples = {
  batch: encodeBatch({
    session,
    firstSequence: 300,
    ackedBelow: 5,
    operations: [put("a", "\u0093\0"), put("b", "x".repeat(300))],
  }),
  results: encodeResults(
    [300, 5, 2 ** 33].map((revision) => ({ kind: "put", revision, prevKv: undefined })),
  ),
  ranges: encodeRangeResults([
    { revision: 9, count: 0, more: false, kvs: [] },
    {
      revision: 900,
      count: 1,
      more: false,
      kvs: [
        {
          key: bytes("k"),
          value: bytes("v"),
          createRevision: 1,
          modRevision: 300,
          version: 2,
          lease: 0n,
        },
      ],
    },
  ]),
};
const changes = fc.array(
  fc.record({
    at: fc.nat(60),
    byte: fc.oneof(
      fc.constantFrom(0x90, 0x92, 0x93, 0xc4, 0xc5, 0xcc, 0xcf, 0xd0, 0xd3),
      fc.nat(255),
    ),
  }),
  { minLength: 1, maxLength: 3 },
);

test("a changed message is read as the general decoder reads it, or refused", () => {
  fc.assert(
    fc.property(
      fc.constantFrom("batch", "results", "ranges"),
      changes,
      fc.nat(3),
      (kind, list, cut) => {
        const changed = Uint8Array.from(samples[kind]).subarray(0, samples[kind].length - cut);
        for (const { at, byte } of list) if (at < changed.length) changed[at] = byte;
        const known = decodedOrRefused(() => decoders[kind](changed));
        if (known === undefined) return;
        expect(known).toEqual(plain(general[kind](decodeMessage(changed))));
      },
    ),
    { numRuns: 20_000 },
  );
});

/** What both decoders must agree on. */
const decoders = {
  batch: (changed: Uint8Array) => {
    const { ackedBelow, operations } = decodeBatch(changed);
    return [ackedBelow, operations.map((one) => (one.kind === "put" ? [one.key, one.value] : []))];
  },
  results: (changed: Uint8Array) => decodeResults(changed).map(({ revision }) => revision),
  ranges: (changed: Uint8Array) =>
    decodeRangeResults(changed).map((one) =>
      "kind" in one ? [] : [one.revision, one.kvs.map(({ value }) => value)],
    ),
};

type Decoded = readonly (readonly (readonly unknown[])[])[];

const general = {
  batch: (fields: readonly unknown[]) => [
    Number(fields[2]),
    (fields[3] as readonly (readonly unknown[])[]).map((one) =>
      one[0] === 0 ? one.slice(1, 3) : [],
    ),
  ],
  results: (fields: readonly unknown[]) => (fields as Decoded).map((one) => Number(one[1])),
  ranges: (fields: readonly unknown[]) =>
    (fields as Decoded).map((one) =>
      one.length < 3 ? [] : [Number(one[0]), (one[3] as Decoded).map((kv) => kv[1])],
    ),
};

function decodedOrRefused(decode: () => unknown): unknown {
  try {
    return plain(decode());
  } catch {
    return undefined;
  }
}

test("a message is decoded correctly if its buffer has other bytes before it", () => {
  const padded = new Uint8Array(samples.ranges.length + 5);
  padded.set(samples.ranges, 5);

  const [, range] = decodeRangeResults(padded.subarray(5));

  expect(range).toMatchObject({ revision: 900 });
  if (range === undefined || "kind" in range) throw new Error("expected a range");
  expect(range.kvs.map(({ key, value }) => [toByteString(key), toByteString(value)])).toEqual([
    ["k", "v"],
  ]);
});
