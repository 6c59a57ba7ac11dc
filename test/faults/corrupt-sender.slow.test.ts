import { randomBytes } from "node:crypto";
import { open, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { connect, type Holdfast } from "@holdfast/client";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { operate } from "../operations/operator.ts";
import { untilAllCaughtUp } from "../support/shared-cluster.ts";
import { fillForSnapshot, SLOW_SNAPSHOTS } from "../support/slow-snapshot.ts";
import { GatewayClient } from "./gateway-client.ts";
import { roles } from "./networked-cluster.ts";

const valueFileOf = ({ data }: NodeProcess): string => join(data, "state.1", "000001.values");

/** Waits until the node has flushed the value, and returns an offset inside it. */
function untilFlushed(node: NodeProcess, value: Buffer): Promise<number> {
  return eventually(async () => {
    const found = (await readFile(valueFileOf(node))).indexOf(value.subarray(5_000, 5_016));
    return found >= 0 && found;
  });
}

async function corruptValue(node: NodeProcess, value: Buffer): Promise<void> {
  const at = await untilFlushed(node, value);
  const file = await open(valueFileOf(node), "r+");
  await file.write("corrupted", at).finally(() => file.close());
}

/** Fills the store, and returns a value that is in the leader's files but in no revision. */
async function fillWithDeletedValue(store: Holdfast, leader: NodeProcess): Promise<Buffer> {
  await fillForSnapshot(store, 3);
  const deleted = randomBytes(64 * 1024);
  await store.put("deleted", deleted);
  // Only a flush compacts the log. If the leader restarts before one, no peer needs a snapshot.
  await untilFlushed(leader, deleted);
  await store.delete("deleted");
  const { revision } = await store.put("last", "");
  await new GatewayClient(leader).call("kv/compaction", { revision, physical: true });
  return deleted;
}

test("a wiped node gets its data from the other voter if the leader's files are corrupted", async () => {
  await using cluster = await startCluster({ limits: SLOW_SNAPSHOTS });
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  await fillForSnapshot(store, 5);
  const before = await store.range({ prefix: "large/" });
  const { leader, follower } = await roles(cluster);
  await follower.kill();
  await follower.wipe();
  await leader.untilLogged({ code: "member-disconnected" });
  const state = join(leader.data, "state.1");
  const name = await eventually(async () =>
    (await readdir(state)).find((one) => /values$/.test(one)),
  );
  const file = await open(join(state, name), "r+");
  await file.write("corrupted", 1_000).finally(() => file.close());

  await using local = await connect(leader.client, { limits: { addressesMax: 1 } });
  await using watch = local.watch("meanwhile");
  await watch.startRevision;

  await follower.start();

  await leader.untilLogged({ code: "voting-only" });
  await local.put("meanwhile", "", { timeoutMs: 20_000 });
  expect((await watch.next()).value?.key).toBe("meanwhile");
  expect(await leader.logged({ code: "replica-stopped" })).toEqual([]);
  await leader.untilLogged({ code: "replica-stopped" });
  await untilAllCaughtUp(cluster);
  for (const node of [follower, leader]) {
    await using own = await connect(node.client, { limits: { addressesMax: 1 } });
    for (const entry of before.entries) {
      const found = await own.get(entry.key, { serializable: true });
      expect(Buffer.from(entry.value).equals(found?.value ?? Buffer.alloc(0))).toBe(true);
    }
  }
});

test("the only voter sends its rows if a deleted value is corrupted", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  const leader = cluster.node("n1");
  const deleted = await fillWithDeletedValue(store, leader);
  await leader.stop();
  await corruptValue(leader, deleted);
  await leader.start();

  const node = await cluster.addNode();
  await operate(cluster, "member", "add", node.id, "--peer", node.peer);
  await node.start();

  await node.untilLogged({ code: "state-installed" });
  await leader.untilLogged({ code: "snapshot-source-corrupt" });
  await store.put("afterwards", "");
});

test("a leader that had to send rows is rebuilt when the quorum can spare it", async () => {
  // The transfer must outlast the time for which the wiped member counts as live.
  await using cluster = await startCluster({ limits: SLOW_SNAPSHOTS });
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  const { leader, follower } = await roles(cluster);
  const deleted = await fillWithDeletedValue(store, leader);
  await follower.kill();
  await follower.wipe();
  await corruptValue(leader, deleted);

  await follower.start();

  await leader.untilLogged({ code: "snapshot-source-corrupt" });
  await leader.untilLogged({ code: "replica-stopped" });
  await untilAllCaughtUp(cluster);
});

test("members that only vote in default keep serving the other keyspaces", async () => {
  await using cluster = await startCluster();
  await using store = await cluster.connect({ callTimeoutMs: 20_000 });
  await store.keyspaces.create("shop");
  await store.keyspace("shop").put("before", "");
  const value = randomBytes(64 * 1024);
  await store.put("large", value);
  await untilAllCaughtUp(cluster);
  const corrupted = [cluster.node("n1"), cluster.node("n2")];
  for (const node of corrupted) {
    await node.stop();
    await corruptValue(node, value);
    await node.start();
  }
  await untilAllCaughtUp(cluster);
  await cluster.node("n3").kill();
  for (const node of corrupted) {
    await node.untilLogged({ code: "peer-disconnected", peer: "n3" });
    const read = { key: btoa("large"), serializable: true };
    await new GatewayClient(node).call("kv/range", read).catch(() => undefined);
    await node.untilLogged({ code: "voting-only" });
  }

  await using shop = await connect(cluster.node("n1").client, { keyspace: "shop" });

  await shop.put("meanwhile", "served", { timeoutMs: 10_000 });
  expect((await shop.get("meanwhile"))?.text()).toBe("served");
});
