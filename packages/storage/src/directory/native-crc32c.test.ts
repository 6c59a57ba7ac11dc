import { randomBytes } from "node:crypto";
import { crc32c } from "@holdfast/base";
import { expect, test } from "vitest";
import { loadNativeCrc32c } from "./native-crc32c.ts";

test("the native CRC matches ours, including incremental updates", async () => {
  const bytes = new Uint8Array(randomBytes(100_000));
  const crcs = (): number[] =>
    [0, 1, 2 ** 31, 2 ** 32 - 1].flatMap((previous) =>
      [67, 1026, 1027, 4099, bytes.length].map((end) => crc32c(bytes, 3, end, previous)),
    );
  const ours = crcs();

  expect(await loadNativeCrc32c()).toBe(true);

  expect(crcs()).toEqual(ours);
});
