import { expect, test } from "vitest";
import { keyspaceOfToken, Tokens } from "./tokens.ts";

const ROOT = { name: "root", since: 1 };
const KEYS = { secret: new Uint8Array(32), hasTokenKey: () => true };

test("a token is valid only in its keyspace, even if others have the same keys", () => {
  const keyspaces = [undefined, { name: "shop", id: 1 }, { name: "shop", id: 2 }];
  const all = keyspaces.map((keyspace) => new Tokens(() => 0, keyspace));
  for (const [at, signer] of all.entries()) {
    const token = signer.sign(ROOT, KEYS);
    expect(keyspaceOfToken(token)).toBe(keyspaces[at]?.name);
    for (const tokens of all)
      expect(tokens.verify(token, KEYS) !== undefined).toBe(tokens === signer);
    for (const prefix of ["", "shop~1~", "shop~2~"]) {
      const renamed = token.replace(/^(.*~)?/, prefix);
      expect(all.some((tokens) => tokens.verify(renamed, KEYS))).toBe(renamed === token);
    }
  }
});

test("a token expires, and a changed one is invalid", () => {
  let now = 0;
  const tokens = new Tokens(() => now);
  const token = tokens.sign(ROOT, KEYS);

  expect(tokens.verify(token, KEYS)).toMatchObject(ROOT);
  for (const changed of [`x${token}`, `${token}A`, `${token}.`, token.slice(0, -4)])
    expect(tokens.verify(changed, KEYS)).toBeUndefined();
  expect(tokens.verify(token, { ...KEYS, secret: Buffer.from("other") })).toBeUndefined();
  now = 3_600_000;
  expect(tokens.verify(token, KEYS)).toBeUndefined();
});

test("the replicated state does not suffice to sign a token", () => {
  const [node, other] = [new Tokens(() => 0), new Tokens(() => 0)];
  const keys = { ...KEYS, hasTokenKey: () => false };

  expect(node.verify(other.sign(ROOT, keys), keys)).toBeUndefined();
  expect(node.verify(node.sign(ROOT, keys), keys)).toMatchObject(ROOT);
  expect(node.verify(other.sign(ROOT, keys), KEYS)).toMatchObject(ROOT);
});
