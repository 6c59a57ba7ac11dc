import { expect, test } from "vitest";
import { crc32c } from "./crc32c.ts";

test("gives the check value of CRC-32C", () => {
  expect(crc32c(Uint8Array.from("123456789", (digit) => digit.charCodeAt(0)))).toBe(0xe3069283);
});

test("gives the same result for a range of any length as for its bytes one by one", () => {
  const bytes = Uint8Array.from({ length: 400 }, (_, at) => at * at + 7).subarray(3);
  let byBytes = 99;

  for (let end = 6; end <= bytes.length; end++) {
    byBytes = crc32c(bytes, end - 1, end, byBytes);
    expect(crc32c(bytes, 5, end, 99)).toBe(byBytes);
  }
});
