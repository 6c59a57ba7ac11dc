import { readdir, readFile, rename, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { AuthEndpoint, NodeAccess } from "@holdfast/client";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { corruptState } from "../faults/corrupt-state.ts";
import { holdfast } from "../support/run-command.ts";
import { untilAllCaughtUp } from "../support/shared-cluster.ts";
import { PATIENT, Tenant, untilHealth } from "./tenant.ts";

const TEST_MS = 400_000;
const NAMES = ["shop", "mail"];
const REBUILT = { code: "rebuild-finished", level: "info" };

async function corruptLog({ data }: NodeProcess): Promise<void> {
  for (const name of await readdir(join(data, "wal"))) {
    const path = join(data, "wal", name);
    await writeFile(path, (await readFile(path)).fill(7, 600, 700));
  }
}

/** Unlike the SDK, this client repeats nothing and tries no other node. */
function post(
  { client }: NodeProcess,
  path: string,
  body: object,
  headers = {},
): Promise<Response> {
  return fetch(`http://${client}/v3/${path}`, {
    method: "POST",
    headers,
    body: JSON.stringify(body),
  });
}

async function putThrough(node: NodeProcess, keyspace: string, headers = {}): Promise<boolean> {
  return (
    await post(
      node,
      "kv/put",
      { key: btoa("through") },
      { ...headers, "holdfast-keyspace": keyspace },
    )
  ).ok;
}

test(
  "a node with a corrupted store of default votes in the other keyspaces, before and during its rebuild",
  async () => {
    await using cluster = await startCluster();
    await using store = await cluster.connect({ callTimeoutMs: 60_000 });
    const [corrupted, absent] = [cluster.node("n1"), cluster.node("n2")];
    for (const name of NAMES) await store.keyspaces.create(name);
    for (const name of NAMES) await untilHealth(store, name, "healthy");
    await store.put("kept", "value");

    await corrupted.kill();
    await corruptLog(corrupted);
    await absent.kill();
    await corrupted.start();

    // Each write needs the vote of the corrupted node now.
    // The reason contains the number of voters that have responded.
    await corrupted.untilLogged(/"rebuild-postponed","reason":"[^"]*\b1\b/);
    for (const name of NAMES) await eventually(() => putThrough(corrupted, name), PATIENT);
    using shop = new Tenant(store.keyspace("shop"));
    using mail = new Tenant(store.keyspace("mail"));
    await Promise.all([shop.untilMore(), mail.untilMore()]);
    expect(await corrupted.status()).toMatchObject({ kind: "down" });
    expect((await fetch(`http://${corrupted.client}/readyz`)).status).toBe(503);
    await expect(store.put("rejected", "never", { timeoutMs: 2_000 })).rejects.toThrow();

    // The third node returns for `default` only, so the others still need that vote.
    const stores = join(absent.data, "keyspaces");
    for (const name of (await readdir(stores)).filter((one) => one.includes("-")))
      await block(join(stores, name, "wal"));
    await absent.start();
    await eventually(() => store.get("kept"), PATIENT);
    using ofDefault = new Tenant(store);
    await corrupted.untilLogged(REBUILT);

    await Promise.all([shop.check(), mail.check(), ofDefault.check()]);
    const lines = await corrupted.logged();
    const start = lines.findLastIndex(({ code }) => code === "starting-node");
    const opened = lines
      .slice(start)
      .filter(({ code, keyspace }) => code === "wal-opened" && keyspace);
    expect(opened).toHaveLength(NAMES.length);
  },
  TEST_MS,
);

test("a node whose default differs from the others takes every write of a keyspace through its rebuild", {
  tags: "release",
  timeout: TEST_MS,
}, async () => {
  await using cluster = await startCluster({ limits: { hashCheckMs: 1_000 } });
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  const corrupted = cluster.node("n1");
  await store.keyspaces.create("shop");
  await untilHealth(store, "shop", "healthy");
  for (let key = 0; key < 20; key++) await store.put(`key/${key}`, `value ${key}`);
  await untilAllCaughtUp(cluster);
  await corrupted.stop();
  await corruptState(corrupted);

  await corrupted.start();

  await eventually(() => putThrough(corrupted, "shop"), PATIENT);
  while ((await corrupted.logged({ code: "rebuild-finished" })).length === 0)
    expect(await putThrough(corrupted, "shop")).toBe(true);
});

test.each(["starts", "runs"])(
  "a node whose default fails while it %s forwards its calls, keeps strangers out, and opens it later",
  async (moment) => {
    await using cluster = await startCluster({ enableFaults: true });
    await using store = await cluster.connect({ callTimeoutMs: 60_000 });
    const failed = cluster.node("n1");
    const { id } = await store.keyspaces.create("mail");
    await store.keyspaces.create("shop");
    await untilHealth(store, "shop", "healthy");
    if (moment === "starts") await failed.stop();
    const unblock = await block(join(failed.data, "wal"));

    if (moment === "starts") await failed.start();
    else await failed.injectFaults({ disk: { failing: true } });
    await store.put("key", "value");

    await failed.untilLogged({ code: "replica-failed", keyspace: undefined });
    if (moment === "runs") await failed.endFaults();
    for (const name of ["default", "shop"])
      await eventually(() => putThrough(failed, name), PATIENT);
    const endpoints = ["--endpoints", cluster.nodes.map(({ client }) => client).join()];
    const json = async (...command: string[]) =>
      (await holdfast([...command, "-o", "json", ...endpoints])).stdout;
    expect(await json("status")).toContain('"code":"peer-not-serving","peer":"n1"');
    expect(JSON.parse(await json("cluster", "tolerance"))).toMatchObject({ nodes: 0 });

    expect((await fetch(`http://${failed.client}/livez`)).status).toBe(200);
    // Another node's snapshot would hide that this node may have the last copy.
    expect(await (await post(failed, "maintenance/snapshot", {})).text()).not.toContain("blob");
    await store.keyspaces.drop("mail");
    const stores = async () => (await readdir(join(failed.data, "keyspaces"))).join();
    await eventually(async () => !(await stores()).includes(id.toString(16)), PATIENT);

    using auth = new AuthEndpoint(cluster.node("n2").client, new NodeAccess({}));
    const call = { timeoutMs: PATIENT.within };
    await auth.addUser("root", "secret", call);
    await auth.grantRole("root", "root", call);
    await auth.enable(call);
    for (const node of cluster.nodes)
      await eventually(async () => !(await putThrough(node, "shop")));
    await eventually(async () => !(await fetch(`http://${failed.client}/events`)).ok);
    const loggedIn = await post(failed, "auth/authenticate", { name: "root", password: "secret" });
    const { token: authorization } = (await loggedIn.json()) as { readonly token: string };
    const checkAccess = async (): Promise<void> => {
      for (const name of ["default", "shop"]) {
        expect(await putThrough(failed, name)).toBe(false);
        expect(await putThrough(failed, name, { authorization })).toBe(true);
      }
    };
    await checkAccess();

    await unblock();
    await eventually(async () => (await fetch(`http://${failed.client}/readyz`)).ok, PATIENT);
    await checkAccess();
  },
  TEST_MS,
);

/**
 * Replaces a directory by a link to itself. That is no corruption, so the node does not rebuild the
 * store.
 */
async function block(path: string): Promise<() => Promise<void>> {
  await rename(path, `${path}.hidden`);
  await symlink(path, path);
  return async () => {
    await symlink(`${path}.hidden`, `${path}.link`);
    await rename(`${path}.link`, path);
  };
}
