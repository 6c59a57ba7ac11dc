import { expect, test } from "vitest";
import { keyspaceOfToken, Tokens } from "./tokens.ts";

test("a token is valid only in its keyspace, even if others have the same secret", () => {
  const secret = new Uint8Array(32);
  const keyspaces = [undefined, { name: "shop", id: 1 }, { name: "shop", id: 2 }];
  const all = keyspaces.map((keyspace) => new Tokens(() => 0, keyspace));
  for (const [at, signer] of all.entries()) {
    const token = signer.sign({ name: "root", since: 1 }, secret);
    expect(keyspaceOfToken(token)).toBe(keyspaces[at]?.name);
    for (const tokens of all)
      expect(tokens.verify(token, secret) !== undefined).toBe(tokens === signer);
    for (const prefix of ["", "shop~1~", "shop~2~"]) {
      const renamed = token.replace(/^(.*~)?/, prefix);
      expect(all.some((tokens) => tokens.verify(renamed, secret))).toBe(renamed === token);
    }
  }
});
