import { connect, connectAdmin, watchNodes } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { masked } from "../support/masked.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { startAdvertising } from "./advertising-cluster.ts";

const other = sharedCluster({ nodes: 1 });
const PATIENT = { timeoutMs: 30_000 };

/** Returns the address of a new cluster that advertises the address of another one. */
async function startTunnelled(foreign = other()): Promise<string> {
  const address = await startAdvertising(foreign.node("n1").client);
  await using store = await connect(address, PATIENT);
  await store.put("who", "own", PATIENT);
  return address;
}

/** Each new client starts its watch at a random address. */
async function expectOwnWatches(address: string): Promise<void> {
  for (let round = 0; round < 10; round++) {
    await using store = await connect(address);
    expect((await store.watch("who", { from: 1 }).next()).value?.entry?.text()).toBe("own");
  }
}

test("watches, serializable reads and status() reject an advertised address of another cluster", async () => {
  await using stranger = await other().connect();
  // The client accepts a serializable read only from a revision that is high enough.
  for (let times = 0; times < 3; times++) await stranger.put("who", "other");
  const address = await startTunnelled();
  const warnings: string[] = [];
  const warned = ({ message }: Error) => void warnings.push(message);
  process.on("warning", warned);
  onTestFinished(() => void process.off("warning", warned));

  await expectOwnWatches(address);

  await using reader = await connect(address);
  while (reader.endpoints.length > 1) {
    expect((await reader.get("who", { serializable: true }))?.text()).toBe("own");
  }
  await using store = await connect(address);
  const up = (await store.status()).filter(({ kind }) => kind === "up");
  expect(up.map(({ endpoint }) => endpoint)).toEqual([address]);
  expect(
    masked(warnings.find((text) => text.includes(`${stranger.endpoint}`)) ?? ""),
  ).toMatchInlineSnapshot(
    `"ADDRESS: the node belongs to another cluster (ID, not ID); check which node this address reaches from this machine"`,
  );
});

test("a watch continues if the other cluster asks for a login", async () => {
  await using guarded = await startCluster({ nodes: 1 });
  const post = async (path: string, body: object) => {
    const url = `http://${guarded.endpoints[0]}/v3/auth/${path}`;
    expect((await fetch(url, { method: "POST", body: JSON.stringify(body) })).status).toBe(200);
  };
  await post("user/add", { name: "root", password: "secret" });
  await post("user/grant", { user: "root", role: "root" });
  await post("enable", {});

  await expectOwnWatches(await startTunnelled(guarded));
});

test("commands do not take a node of another cluster for a member", async () => {
  const foreign = other().node("n1").client;
  await using cluster = await startCluster({ nodes: 2 });
  const given = cluster.node("n1").client;
  await using store = await cluster.connect();
  using admin = connectAdmin(given);
  const { id = 0 } = (await admin.members(PATIENT)).find(({ name }) => name === "n2") ?? {};
  await cluster.node("n2").stop();
  await cluster.configure((node) =>
    node.id === "n1"
      ? node
      : { ...node, client: foreign, listen: { client: node.client, peer: node.peer } },
  );
  await cluster.node("n2").start();
  await store.put("both", "are back", PATIENT);
  await admin.change({ kind: "update", id, clientAddress: foreign }, PATIENT);

  const status = await other().node("n1").status();
  const foreignId = status.kind === "up" ? status.clusterId.toString(16) : "none";
  for (const command of [
    ["status"],
    ["cluster", "hash"],
    ["cluster", "top"],
    ["cluster", "rolling-restart", "--force"],
  ]) {
    const { stdout, stderr } = await holdfast(["--endpoints", given, ...command]);
    expect(stdout + stderr, command[0]).toContain(foreignId);
  }
  expect(other().node("n1").isRunning).toBe(true);
});

test("a new cluster at the given address ends writes, watches and locks, and gets the next calls", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using store = await cluster.connect();
  const node = cluster.node("n1");
  const lock = await store.lock("job", { ttlSeconds: 600 });
  const watches = [store.watch("k"), watchNodes(node.client, "k")];
  await Promise.all(watches.map(({ startRevision }) => startRevision));
  const leaders = store.observe("job");
  await leaders.next();

  await node.kill();
  const put = store.put("k", "for the old cluster", PATIENT).catch((failure: unknown) => failure);
  await node.wipe();
  await node.start();

  expect(await put).toMatchObject({ code: "CLUSTER_CHANGED" });
  for (const ended of [...watches, leaders]) {
    await expect(ended.next()).rejects.toMatchObject({ code: "CLUSTER_CHANGED" });
  }
  expect(masked(lock.lost.reason.message)).toMatchInlineSnapshot(
    `"ADDRESS now belongs to another cluster, possibly after a restore; re-read the keys before continuing"`,
  );
  const watch = store.watch("k");
  await store.put("k", "new", PATIENT);
  expect((await watch.next()).value?.entry?.version).toBe(1);
});
