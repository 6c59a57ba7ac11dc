import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { crc32c } from "../src/crc32c.ts";
import { useNativeCrc32c } from "../src/node/platform.ts";

test("the native CRC matches ours, including incremental updates", () => {
  useNativeCrc32c();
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
