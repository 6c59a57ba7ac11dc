import { decodeBatchHeader, encodeBatch } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";

const session = Uint8Array.from({ length: 16 }, (_, at) => at * 16);

test.each([0, 1, 127, 128, 255, 256, 65_535, 65_536, 2 ** 32 - 1, 2 ** 32, 2 ** 52])(
  "decodes the header of a batch with first sequence number %d",
  (firstSequence) => {
    const bytes = encodeBatch({ session, firstSequence, ackedBelow: 0, operations: [] });

    const header = decodeBatchHeader(bytes);

    expect(header?.firstSequence).toBe(firstSequence);
    expect([...(header?.session ?? [])]).toEqual([...session]);
  },
);

test("returns undefined for bytes that are not a batch", () => {
  const bytes = encodeBatch({ session, firstSequence: 2 ** 40, ackedBelow: 0, operations: [] });

  for (let length = 0; length < 24; length++) {
    expect(decodeBatchHeader(bytes.subarray(0, length))).toBeUndefined();
  }
  expect(decodeBatchHeader(Uint8Array.from([10, ...bytes.subarray(1)]))).toBeUndefined();
});
