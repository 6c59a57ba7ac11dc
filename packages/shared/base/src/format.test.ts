import { expect, test } from "vitest";
import { transferText } from "./format.ts";

const MIB = 1024 * 1024;

test.each([
  [412 * MIB, 1126 * MIB, 160 * MIB],
  [0, 595, 10],
  [0, 125 * MIB, MIB],
  [0, 7_199 * MIB, MIB],
  [10, 20, 3.3333],
  [10, 20, 0],
  [10, 20, undefined],
  [20, 20, 5],
  [30, 20, 5],
  [10, undefined, 5],
  [0, 0, undefined],
])("%s of %s bytes at %s per second", (bytes, totalBytes, bytesPerSecond) => {
  expect(transferText({ bytes, totalBytes, bytesPerSecond })).toMatchSnapshot();
});

test.each([130 * MIB, undefined])("a transfer of %s bytes that does not fit", (totalBytes) => {
  const progress = { bytes: 0, totalBytes, bytesPerSecond: 10, missingBytes: 90 * MIB };

  expect(transferText(progress)).toMatchSnapshot();
});
