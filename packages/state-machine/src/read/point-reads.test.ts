import { toByteString } from "@holdfast/base";
import {
  decodePointQueries,
  encodeQueries,
  encodeRangeResults,
  type Operation,
  pointQuery,
} from "@holdfast/protocol/commands";
import fc from "fast-check";
import { expect, test } from "vitest";
import { keys, operations, queries } from "../../test/arbitraries.ts";
import { bytes, put, TestStore } from "../../test/test-store.ts";
import { AnswerTooLargeError, pointReadsSteps, ResponseBudget, rangeSteps } from "../index.ts";

function storeWith(written: readonly Operation[]): TestStore {
  const store = TestStore.withSession();
  for (const operation of written) store.do(operation);
  return store;
}

test("answers with the same bytes as reads of ranges, within the same budget", () => {
  fc.assert(
    fc.property(
      fc.array(operations, { maxLength: 12 }),
      fc.array(keys, { maxLength: 20 }),
      fc.oneof(fc.constant(1e9), fc.nat(3000)),
      (written, wanted, bytesMax) => {
        const { machine, rows } = storeWith(written);
        const { point, layout } = machine;
        const budget = new ResponseBudget(bytesMax);
        const expected = () =>
          encodeRangeResults(
            wanted.map((key) =>
              rows.read(rangeSteps(pointQuery(bytes(key)), point, layout, budget)),
            ),
          );
        const found = () =>
          rows.read(pointReadsSteps(wanted, point, layout, new ResponseBudget(bytesMax)));

        expect(outcomeOf(found)).toEqual(outcomeOf(expected));
      },
    ),
  );
});

function outcomeOf(read: () => Uint8Array): string {
  try {
    return toByteString(read());
  } catch (failure) {
    expect(failure).toBeInstanceOf(AnswerTooLargeError);
    return "too large";
  }
}

test("the budget includes the bytes of keys and values", () => {
  const { machine, rows } = storeWith([put("key", "value")]);
  const { point, layout } = machine;
  const read = (bytesMax: number) =>
    outcomeOf(() =>
      rows.read(pointReadsSteps(["key", "key"], point, layout, new ResponseBudget(bytesMax))),
    );
  const bytesOfPair = 32 + "key".length + "value".length;

  expect(read(2 * bytesOfPair)).toContain("value");
  expect(read(2 * bytesOfPair - 1)).toBe("too large");
});

test("answers with values of several megabytes", () => {
  const large = "x".repeat(1_500_000);
  const { machine, rows } = storeWith([put("a", large), put("b", "small"), put("c", large)]);
  const wanted = ["c", "b", "a", "c", "d", "a", "c"];
  const { point, layout } = machine;

  const found = rows.read(pointReadsSteps(wanted, point, layout, new ResponseBudget()));

  const expected = wanted.map((key) =>
    rows.read(rangeSteps(pointQuery(bytes(key)), point, layout)),
  );
  expect(Buffer.compare(found, encodeRangeResults(expected))).toBe(0);
});

test("recognizes queries that read the latest version of one key", () => {
  fc.assert(
    fc.property(fc.array(keys, { maxLength: 20 }), (wanted) => {
      const encoded = encodeQueries(wanted.map((key) => pointQuery(bytes(key))));

      expect(decodePointQueries(encoded)).toEqual(wanted);
    }),
  );
  fc.assert(
    fc.property(queries, ({ key, ...query }) => {
      const isPoint =
        encodeQueries([{ ...query, key }]).length === encodeQueries([pointQuery(key)]).length;

      const found = decodePointQueries(encodeQueries([pointQuery(key), { ...query, key }]));

      expect(found !== undefined).toBe(isPoint);
    }),
  );
});

test("leaves empty keys, long keys and malformed bytes to the general decoder", () => {
  const encoded = encodeQueries([pointQuery(bytes("key"))]);

  expect(decodePointQueries(encodeQueries([pointQuery(bytes(""))]))).toBeUndefined();
  expect(decodePointQueries(encodeQueries([pointQuery(bytes("k".repeat(256)))]))).toBeUndefined();
  expect(decodePointQueries(encoded.subarray(0, -1))).toBeUndefined();
  expect(decodePointQueries(Uint8Array.of(...encoded, 0x91))).toBeUndefined();
  expect(decodePointQueries(Uint8Array.of(1, 0x92, ...encoded.subarray(2)))).toBeUndefined();
  expect(decodePointQueries(Uint8Array.of(2, ...encoded.subarray(1)))).toBeUndefined();
});
