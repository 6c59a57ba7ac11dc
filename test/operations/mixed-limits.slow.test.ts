import { randomBytes } from "node:crypto";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { openBackupStore, readHistories } from "@holdfast/backup";
import { formatClusterConfig } from "@holdfast/config";
import { OPERATION_OVERHEAD_BYTES } from "@holdfast/protocol/commands";
import { type Cluster, eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { open } from "holdfast";
import { afterAll, beforeAll, expect, test } from "vitest";

// The tests share one cluster, and each continues where the last one ended.
const MIB = 1024 * 1024;
const REQUEST_BYTES = 10 * MIB;
const HOUR_MS = 3_600_000;
const POLL = { timeout: 60_000, interval: 200 };
const VALUE = randomBytes(REQUEST_BYTES - OPERATION_OVERHEAD_BYTES - "n1".length);

const directory = await temporaryDirectory();
const target = pathToFileURL(join(directory.path, "backup")).href;
let cluster: Cluster;

// n3 has the smallest budget and the lowest request limit, and the others have the highest limit.
beforeAll(async () => {
  cluster = await startCluster({
    clients: { requestBytesMax: REQUEST_BYTES },
    backup: { target, snapshotEveryMs: HOUR_MS, retentionMs: HOUR_MS, drillEveryMs: HOUR_MS },
    start: ["n1", "n2"],
  });
  const { config, configPath } = cluster;
  for (const node of cluster.others(cluster.node("n3"))) {
    const isUp = async () => (await node.status()).kind === "up";
    await eventually(isUp, { within: POLL.timeout, what: `the start of ${node.id}` });
  }
  const limits = { ...config.limits, memoryBytes: 256 * MIB };
  const clients = { requestBytesMax: 256 };
  await writeFile(configPath, formatClusterConfig({ ...config, limits, clients }));
  await cluster.node("n3").start();
  await cluster.leader();
});

afterAll(async () => {
  await cluster.stop();
  await directory.remove();
});

/** Uses the gateway, because the SDK may move to another node. */
async function call(id: string, keyspace: string, method: string, request: object) {
  const response = await fetch(`http://${cluster.node(id).client}/v3/kv/${method}`, {
    method: "POST",
    headers: { "holdfast-keyspace": keyspace },
    body: JSON.stringify(request),
  });
  return (await response.json()) as { readonly count?: string };
}

/** At least one of the two nodes forwards its put to the leader. */
async function putLargest(keyspace: string): Promise<void> {
  for (const id of ["n1", "n2"]) {
    const put = { key: btoa(id), value: VALUE.toString("base64") };
    // On a busy machine, a put of this size can time out.
    await expect.poll(() => call(id, keyspace, "put", put), POLL).toHaveProperty("header");
  }
}

async function expectBothKeysOnN3(keyspace: string): Promise<void> {
  const range = { key: btoa("n"), range_end: btoa("o"), serializable: true, count_only: true };
  await expect.poll(() => call("n3", keyspace, "range", range), POLL).toHaveProperty("count", "2");
}

test("a member with lower limits applies the largest requests", async () => {
  await putLargest("default");

  await expectBothKeysOnN3("default");
});

test("a store with the default limits restores them from the continuous backup", async () => {
  await using store = await cluster.connect({ callTimeoutMs: POLL.timeout });
  const { revision } = await store.put("last", "");
  const archived = async () =>
    (await readHistories(openBackupStore(target))).at(-1)?.ranges().at(-1)?.to.revision;
  await expect.poll(archived, POLL).toBeGreaterThanOrEqual(revision);

  await using restored = await open({ data: join(directory.path, "copy"), restoreFrom: target });

  expect(VALUE.equals((await restored.get("n2"))?.value ?? Buffer.of())).toBe(true);
});

test("a replica of a named keyspace applies them too", async () => {
  await using store = await cluster.connect({ callTimeoutMs: POLL.timeout });
  await store.keyspaces.create("shop");

  await putLargest("shop");

  await expectBothKeysOnN3("shop");
});

test("a member with lower limits receives them after it has lost its data", async () => {
  const small = cluster.node("n3");
  await small.kill();
  await rm(small.data, { recursive: true });

  await small.start();

  await expectBothKeysOnN3("default");
  await expectBothKeysOnN3("shop");
  expect(cluster.nodes.filter((node) => !node.isRunning)).toEqual([]);
});
