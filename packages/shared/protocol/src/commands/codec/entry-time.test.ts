import { expect, test } from "vitest";
import { decodeBatch, encodeBatch } from "./command-codec.ts";
import { batchOfEntry, datedEntry, timeOfEntry } from "./entry-time.ts";

const session = new Uint8Array(16);
const batch = encodeBatch({ session, firstSequence: 1, ackedBelow: 0, operations: [] });

test("the bytes of an entry's time never change", () => {
  const payload = datedEntry(Uint8Array.of(1), { timeMs: 1_800_000_000_001, offsetMs: -2 });

  expect(payload.toHex()).toBe("8001a3185c5001fffffffffffe01");
});

test.each([0, 255, -256, 2 ** 32, -(2 ** 40) - 1, 2 ** 47 - 1])("an offset of %i is kept", (ms) => {
  const payload = datedEntry(batch, { timeMs: Math.abs(ms), offsetMs: ms });

  expect(timeOfEntry(payload)).toEqual({ timeMs: Math.abs(ms), offsetMs: ms });
  expect(batchOfEntry(payload).toHex()).toBe(batch.toHex());
});

test("an entry of an earlier feature level is a batch without a time", () => {
  expect([timeOfEntry(batch), batchOfEntry(batch)]).toEqual([undefined, batch]);
});

test("a client cannot date its own batch", () => {
  expect(() => decodeBatch(datedEntry(batch, { timeMs: 1, offsetMs: 0 }))).toThrow("version");
});
