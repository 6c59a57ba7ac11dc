import { createHmac } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";

const SECRET_BYTES = 32;

test("all nodes accept a token, also after a restart, but a snapshot has no key that signs one", {
  timeout: 120_000,
}, async () => {
  await using cluster = await startCluster();
  const file = join(cluster.directory, "all.db");
  const env = { HOLDFAST_USER: "root", HOLDFAST_PASSWORD: "secret" };
  for (const line of ["auth enable --add-root", `snapshot save ${file}`]) {
    const args = [...line.split(" "), `--endpoints=${cluster.endpoints}`, "--timeout=30000"];
    expect(await holdfast(args, { env })).toMatchObject({ code: 0 });
  }
  const post = (address: string, path: string, body: object, authorization?: string) =>
    fetch(`http://${address}/v3/${path}`, {
      method: "POST",
      headers: authorization ? { authorization } : {},
      body: JSON.stringify(body),
    });
  const login = { name: "root", password: "secret" };
  const response = await post(cluster.node("n1").client, "auth/authenticate", login);
  const { token } = (await response.json()) as { token: string };

  const [claims = "", signature] = token.split(".");
  const snapshot = await readFile(file);
  const signs = (_: number, at: number): boolean =>
    createHmac("sha256", snapshot.subarray(at, at + SECRET_BYTES))
      .update(claims)
      .digest("base64url") === signature;
  expect(snapshot.some(signs)).toBe(false);

  await Promise.all(cluster.nodes.map((node) => node.stop()));
  await Promise.all(cluster.nodes.map((node) => node.start()));
  for (const address of cluster.endpoints)
    await expect
      .poll(() => post(address, "kv/range", { key: "YQ==" }, token), { timeout: 60_000 })
      .toHaveProperty("status", 200);
});
