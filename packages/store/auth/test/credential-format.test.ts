import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { matchesHash } from "../src/passwords.ts";
import { Tokens } from "../src/tokens.ts";

test("tokens never change, because nodes of two versions must accept each other's", async () => {
  const keys = { secret: Buffer.from("example"), signsWithSecret: true, hasTokenKey: () => false };
  const tokens = [undefined, { name: "shop", id: 5 }].map((keyspace) =>
    new Tokens(() => 1_000, keyspace).sign({ name: "alice", since: 7 }, keys),
  );

  await expect(tokens.join("\n")).toMatchFileSnapshot("./golden/token-1.txt");
});

test("a stored hash of version 1 matches its password", async () => {
  const hex = readFileSync(new URL("./golden/password-1.hex", import.meta.url), "utf8");

  expect(await matchesHash("example", Buffer.from(hex.trim(), "hex"), "")).toBe(true);
});
