import { expect, test } from "vitest";
import { keyspaceOfToken, Tokens } from "./tokens.ts";

const ROOT = { name: "root", since: 1 };
const KEYS = { secret: new Uint8Array(32), signsWithSecret: false, hasTokenKey: () => true };

test.each([false, true])(
  "a token is valid only in its keyspace, even if others have the same keys (HMAC: %s)",
  (signsWithSecret) => {
    const keys = { ...KEYS, signsWithSecret };
    const keyspaces = [undefined, { name: "shop", id: 1 }, { name: "shop", id: 2 }];
    const all = keyspaces.map((keyspace) => new Tokens(() => 0, keyspace));
    for (const [at, signer] of all.entries()) {
      const token = signer.sign(ROOT, keys);
      expect(keyspaceOfToken(token)).toBe(keyspaces[at]?.name);
      for (const tokens of all)
        expect(tokens.verify(token, keys) !== undefined).toBe(tokens === signer);
      for (const prefix of ["", "shop~1~", "shop~2~"]) {
        const renamed = token.replace(/^(.*~)?/, prefix);
        expect(all.some((tokens) => tokens.verify(renamed, keys))).toBe(renamed === token);
      }
    }
  },
);

test.each([false, true])(
  "a token expires, and a changed one is invalid (HMAC: %s)",
  (signsWithSecret) => {
    let now = 0;
    const tokens = new Tokens(() => now);
    const keys = { ...KEYS, signsWithSecret };
    const token = tokens.sign(ROOT, keys);

    expect(tokens.verify(token, keys)).toMatchObject(ROOT);
    for (const changed of [`x${token}`, `${token}A`, `${token}.`, token.slice(0, -4)])
      expect(tokens.verify(changed, keys)).toBeUndefined();
    expect(tokens.verify(token, { ...keys, secret: Buffer.from("other") })).toBeUndefined();
    now = 3_600_000;
    expect(tokens.verify(token, keys)).toBeUndefined();
  },
);

test("the replicated state does not suffice to sign a token", () => {
  const [node, other] = [new Tokens(() => 0), new Tokens(() => 0)];
  const keys = { ...KEYS, hasTokenKey: () => false };
  const beforeUpgrade = { ...keys, signsWithSecret: true };
  const withSecret = other.sign(ROOT, beforeUpgrade);
  expect(node.verify(withSecret, beforeUpgrade)).toMatchObject(ROOT);

  expect(node.verify(withSecret, keys)).toBeUndefined();
  expect(node.verify(other.sign(ROOT, keys), keys)).toBeUndefined();
  expect(node.verify(node.sign(ROOT, keys), keys)).toMatchObject(ROOT);
  expect(node.verify(other.sign(ROOT, keys), KEYS)).toMatchObject(ROOT);
});
