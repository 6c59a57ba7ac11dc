import { scryptSync } from "node:crypto";
import { hashSync } from "bcryptjs";
import { expect, test } from "vitest";
import { matchesHash } from "./passwords.ts";

test.each([
  ["secret", "secret", true],
  ["secret", "other", false],
  ["", "", false],
])("etcd's hash of %j with the password %j matches: %s", async (stored, given, matches) => {
  const hash = Buffer.from(hashSync(stored, 4));

  expect(await matchesHash(given, hash, "")).toBe(matches);
});

test("a hash just above the highest cost matches no password", async () => {
  const salt = Buffer.alloc(16);
  const key = scryptSync("secret", salt, 32, { N: 2 ** 10, r: 8, p: 65 });
  const hash = Buffer.concat([Uint8Array.of(1, 10, 8, 65), salt, key]);

  expect(await matchesHash("secret", hash, "")).toBe(false);
});
