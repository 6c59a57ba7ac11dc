import { randomBytes } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { setInterval } from "node:timers/promises";
import { EtcdEndpoint, type Holdfast } from "@holdfast/client";
import {
  eventually,
  type NodeProcess,
  reportFigure,
  startCluster,
  temporaryDirectory,
} from "@holdfast/testkit";
import { Etcd3 } from "etcd3";
import { expect, onTestFinished, test } from "vitest";
import { operate } from "../operations/operator.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { SmallDisk } from "./small-disk.ts";

const MIB = 1024 * 1024;
const MEGABYTE = randomBytes(1_000_000);
const RESOURCE_EXHAUSTED = 8;
const LONG = { timeout: 300_000 };
const NO_RETENTION_LIMIT = { mode: "off" } as const;

async function putMegabytes(store: Holdfast, count: number, keys = count): Promise<void> {
  for (let at = 0; at < count; at++) await store.put(`data/${at % keys}`, MEGABYTE);
}

/** Calls `act` at a fixed rate. */
async function pace(times: number, everyMs: number, act: (at: number) => Promise<unknown>) {
  let at = 0;
  for await (const _ of setInterval(everyMs)) {
    await act(at);
    if (++at === times) return;
  }
}

/** Opens a snapshot download, which stalls until the caller reads its body. */
function stalledDownload(node: NodeProcess): Promise<Response> {
  return fetch(`http://${node.client}/v3/maintenance/snapshot`, { method: "POST", body: "{}" });
}

test("a stalled snapshot download does not use up the quota", LONG, async () => {
  await using cluster = await startCluster({ nodes: 1, limits: { quotaBytes: 64 * MIB } });
  await using store = await cluster.connect();
  await putMegabytes(store, 25);
  const download = await stalledDownload(cluster.node("n1"));

  await pace(120, 250, (at) => store.put(`data/${at % 25}`, MEGABYTE));

  expect((await download.text()).slice(-500)).not.toContain('"error"');
  await cluster.node("n1").untilLogged({ code: "compacted-for-quota" });
});

test(
  "a snapshot download is aborted before its pinned files fill the disk",
  LONG,
  async (context) => {
    requireTool("loop", context);
    await using directory = await temporaryDirectory();
    await using disk = await SmallDisk.mountImage(join(directory.path, "n1"), 1024 * MIB);
    await using cluster = await startCluster({ nodes: 1, directory: directory.path });
    await using store = await cluster.connect();
    await putMegabytes(store, 150);
    await eventually(() => disk.hasBallast(), { within: 30_000, what: "the ballast file" });
    const download = await stalledDownload(cluster.node("n1"));
    await disk.fill({ leaving: 260 * MIB });

    await pace(200, 100, async (at) => {
      const { revision } = await store.put(`data/${at % 150}`, MEGABYTE);
      if (at % 10 === 0) await store.compact(revision);
    });

    const last = (await download.text()).trimEnd().split("\n").at(-1) ?? "";
    expect(JSON.parse(last).error).toMatchObject({ code: RESOURCE_EXHAUSTED });
  },
);

test("leadership leaves a gradually filling disk, and history stays", LONG, async (context) => {
  requireTool("loop", context);
  await using directory = await temporaryDirectory();
  await using disk = await SmallDisk.mountImage(join(directory.path, "n1"), 1024 * MIB);
  await using cluster = await startCluster({
    directory: directory.path,
    compaction: NO_RETENTION_LIMIT,
  });
  await using store = await cluster.connect();
  const { revision } = await store.put("config", "old");
  await store.put("config", "new");
  await putMegabytes(store, 200, 20);
  await operate(cluster, "member", "move-leader", "n1");

  await pace(40, 500, async (at) => {
    await disk.fill({ leaving: Math.max(170, 400 - 10 * at) * MIB });
    await store.put("tick", String(at));
  });

  expect((await store.get("config", { revision }))?.text()).toBe("old");
  expect((await cluster.leader()).id).not.toBe("n1");
});

test.for(["learner", "voter"])(
  "leases and locks are unharmed by bulk writes while a slow %s catches up",
  LONG,
  async (role) => {
    await using cluster = await startCluster({ limits: { snapshotBytesPerSecond: MIB } });
    await using store = await cluster.connect();
    await putMegabytes(store, 160);
    const [follower, other] = cluster.others(await cluster.leader()) as [NodeProcess, NodeProcess];
    const bulk = new EtcdEndpoint(follower.client);
    const bystander = new Etcd3({ hosts: follower.client });
    for (const client of [bulk, bystander]) onTestFinished(() => client.close());
    const stream = await bystander.leaseClient.leaseKeepAlive();
    const harm: unknown[] = [];
    stream.on("error", (error) => harm.push(error.message));
    stream.on("data", ({ ID, TTL }) => TTL === "5" || harm.push(`lease ${ID} expired`));
    const grants = Array.from({ length: 1_000 }, () =>
      bystander.leaseClient.leaseGrant({ TTL: 5 }),
    );
    const ids = (await Promise.all(grants)).map(({ ID }) => ID);
    const [lease = "0"] = ids;
    const lock = `lock/${BigInt(lease).toString(16)}`;
    const load = { isOver: false, written: 0, rejected: 0 };
    const write = async (key: string): Promise<void> => {
      for await (const _ of setInterval(500)) {
        if (load.isOver) return;
        await bulk.put(key, MEGABYTE.subarray(0, 65_536), { timeoutMs: 10_000 }).then(
          () => load.written++,
          () => load.rejected++,
        );
      }
    };
    const addMember = async (): Promise<void> => {
      if (role === "voter") {
        await other.kill();
        await rm(other.data, { recursive: true });
        return other.start();
      }
      const node = await cluster.addNode();
      await operate(cluster, "member", "add", node.id, "--peer", node.peer, "--learner");
      await node.start();
    };

    const writers = Array.from({ length: 64 }, (_, at) => write(`bulk/${at}`));
    try {
      await Promise.all([
        addMember(),
        pace(30, 1_500, async () => ids.map((ID) => stream.write({ ID }))),
        pace(45, 1_000, async () => {
          await bystander.put(lock).value("").lease(lease);
          await bystander.delete().key(lock);
        }),
      ]);
      const { stdout } = await holdfast([
        "--endpoints",
        cluster.endpoints.join(),
        "status",
        "-o",
        "json",
      ]);
      expect(harm).toEqual([]);
      expect(stdout.includes('"write-throttle"'), stdout).toBe(role === "voter");
    } finally {
      load.isOver = true;
      await Promise.all(writers);
      stream.cancel();
    }

    if (role === "voter") return;
    expect(load.rejected).toBe(0);
    reportFigure("MiB/s of 8 offered beside a slow learner", load.written / 16 / 45, { above: 5 });
  },
);
