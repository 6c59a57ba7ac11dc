import { toByteString } from "@holdfast/base";
import {
  decodeRangeResults,
  encodeRangeResults,
  type Operation,
  pointQuery,
} from "@holdfast/protocol/commands";
import { bytes, keys, operations, put } from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { TestStore } from "../../test/test-store.ts";
import { pointReadsSteps, ResponseBudget, ResponseTooLargeError, rangeSteps } from "../index.ts";

function storeWith(written: readonly Operation[]): TestStore {
  const store = TestStore.withSession();
  for (const operation of written) store.do(operation);
  return store;
}

test("responds with the same results as reads of ranges, within the same budget", async () => {
  await fc.assert(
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
    return toByteString(encodeRangeResults(decodeRangeResults(read())));
  } catch (error) {
    expect(error).toBeInstanceOf(ResponseTooLargeError);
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

test("responds with values of several megabytes", () => {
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
