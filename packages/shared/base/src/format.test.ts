import { expect, test } from "vitest";
import { transferText } from "./format.ts";

const MIB = 1024 * 1024;

test.each([
  [412 * MIB, 1126 * MIB, 160 * MIB, "412.0 MiB of 1.1 GiB, 160.0 MiB/s, 5 s left"],
  [0, 595, 10, "0 B of 595 B, 10 B/s, 1 min 0 s left"],
  [0, 125 * MIB, MIB, "0 B of 125.0 MiB, 1.0 MiB/s, 2 min 5 s left"],
  [0, 7_199 * MIB, MIB, "0 B of 7.0 GiB, 1.0 MiB/s, 2 h 0 min left"],
  [10, 20, 3.3333, "10 B of 20 B, 3 B/s, 4 s left"],
  [10, 20, 0, "10 B of 20 B, 0 B/s"],
  [10, 20, undefined, "10 B of 20 B"],
  [20, 20, 5, "20 B of 20 B, 5 B/s"],
  [30, 20, 5, "30 B, 5 B/s"],
  [10, undefined, 5, "10 B, 5 B/s"],
  [0, 0, undefined, "0 B"],
])("%s of %s bytes at %s per second is %s", (bytes, totalBytes, bytesPerSecond, text) => {
  expect(transferText({ bytes, totalBytes, bytesPerSecond })).toBe(text);
});
