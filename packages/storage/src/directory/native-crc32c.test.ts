import { randomBytes } from "node:crypto";
import { crc32c } from "@holdfast/base";
import { expect, test } from "vitest";
import { loadNativeCrc32c } from "./native-crc32c.ts";

test("the native CRC matches ours, including incremental updates", async () => {
  expect(await loadNativeCrc32c()).toBe(true);
  const bytes = new Uint8Array(randomBytes(100_000));

  for (const previous of [0, 1, 2 ** 31, 2 ** 32 - 1]) {
    for (const end of [67, 1026, 1027, 4099, bytes.length]) {
      // A single byte never goes to the native code.
      let ours = previous;
      for (let at = 3; at < end; at++) ours = crc32c(bytes, at, at + 1, ours);
      expect(crc32c(bytes, 3, end, previous)).toBe(ours);
    }
  }
});
