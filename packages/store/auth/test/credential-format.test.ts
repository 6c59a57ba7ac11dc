import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { matchesHash } from "../src/passwords.ts";
import { Tokens } from "../src/tokens.ts";

/** Returns the users of a file's tokens: one for `default`, and one for a named keyspace. */
function usersOf(file: string) {
  const tokens = readFileSync(new URL(`./golden/${file}`, import.meta.url), "utf8").split("\n");
  const keys = { secret: Buffer.from("example"), hasTokenKey: () => true };
  return [undefined, { name: "shop", id: 5 }].map((keyspace, at) =>
    new Tokens(() => 1_000, keyspace).verify(tokens[at] ?? "", keys),
  );
}

test("tokens never change, because nodes of two versions must accept each other's", () => {
  const alice = { name: "alice", since: 7, expires: 3_601 };

  expect(usersOf("token-2.txt")).toEqual([alice, alice]);
});

test("tokens that the secret has signed are invalid, because every backup contains it", () => {
  expect(usersOf("token-1.txt")).toEqual([undefined, undefined]);
});

test("a stored hash of version 1 matches its password", async () => {
  const hex = readFileSync(new URL("./golden/password-1.hex", import.meta.url), "utf8");

  expect(await matchesHash("example", Buffer.from(hex.trim(), "hex"), "")).toBe(true);
});
