import { hashSync } from "bcryptjs";
import { expect, test } from "vitest";
import { matchesHash } from "./passwords.ts";

test.each([
  ["secret", "secret", true],
  ["secret", "other", false],
  ["", "", false],
])("etcd's hash of %j with the password %j matches: %s", async (stored, given, matches) => {
  const hash = Buffer.from(hashSync(stored, 4));

  expect(await matchesHash(given, hash, { address: "", signal: undefined })).toBe(matches);
});
