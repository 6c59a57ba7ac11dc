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

test("nodes that start without a quorum accept each other's tokens", {
  timeout: 180_000,
}, async () => {
  await using cluster = await startCluster({ nodes: 4 });
  const run = (line: string, endpoints: readonly string[]) =>
    holdfast([...line.split(" "), `--endpoints=${endpoints}`, "--user=root:secret"]);
  const enabled = await run("auth enable --add-root --timeout=30000", cluster.endpoints);
  expect(enabled).toMatchObject({ code: 0 });
  await Promise.all(cluster.nodes.map((node) => node.stop()));
  const [n1, n2] = [cluster.node("n1"), cluster.node("n2")];
  await Promise.all([n1.start(), n2.start()]);

  const listWithTokenOfN1 = async (): Promise<number> => {
    const body = JSON.stringify({ name: "root", password: "secret" });
    const login = await fetch(`http://${n1.client}/v3/auth/authenticate`, { method: "POST", body });
    const { token = "" } = (await login.json()) as { token?: string };
    const request = { method: "POST", headers: { authorization: token }, body: "{}" };
    return (await fetch(`http://${n2.client}/v3/cluster/member/list`, request)).status;
  };

  await expect.poll(() => listWithTokenOfN1().catch(String), { timeout: 40_000 }).toBe(200);
  const status = await run("status --timeout=10000", [n1.client, n2.client]);
  expect(status.stdout).toMatch(/^NO QUORUM/);
});
