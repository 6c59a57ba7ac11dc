import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { formatClusterConfig } from "@holdfast/config";
import { reportFigure } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { type GuidedCluster, guidedClusters } from "./guided-cluster.ts";

const start = await guidedClusters();
const LONG = { timeout: 400_000 };
const DAY_MS = 86_400_000;
const POLL = { timeout: 60_000, interval: 250 };

/**
 * Writes to all keyspaces during `work`. Returns a function that expects the acknowledged writes.
 */
async function writingDuring(guided: GuidedCluster, work: () => Promise<void>) {
  const written = new Map(["default", ...guided.keyspaces].map((name) => [name, [] as string[]]));
  const stores = await Promise.all(
    [...written].map(async ([name, keys]) => ({ keys, store: await guided.connect(name) })),
  );
  let count = 0;
  const idle = new Set(stores);
  const timer = setInterval(() => {
    const key = `load/${count++}`;
    for (const writer of idle) {
      idle.delete(writer);
      void writer.store
        .put(key, "")
        .then(
          () => writer.keys.push(key),
          () => undefined,
        )
        .then(() => idle.add(writer));
    }
  }, 200);
  await work().finally(() => clearInterval(timer));
  await Promise.all(stores.map(({ store }) => store.close()));
  return async () => {
    for (const [name, keys] of written) {
      await using store = await guided.connect(name);
      const found = await Promise.all(keys.map((key) => store.get(key)));
      expect(found.map((entry) => entry?.key)).toEqual(keys);
      expect(keys.length).toBeGreaterThan(0);
    }
  };
}

async function keyspacesOf(
  guided: GuidedCluster,
): Promise<{ name: string; members: { node: string; role: string }[] }[]> {
  return JSON.parse(await guided.operate("keyspace", "list", "-o", "json")).keyspaces;
}

test(
  "five nodes lose their disks in turn, and two of them recover from the loss of three",
  LONG,
  async () => {
    await using guided = await start({ nodes: 5, keyspaces: ["shop", "b", "c", "d", "e"] });
    const { cluster } = guided;
    const expectWrites = await writingDuring(guided, async () => {
      for (const node of cluster.nodes) {
        await node.kill();
        await node.wipe();
        await node.start();
        await guided.untilReady(node);
      }
    });
    await expectWrites();
    expect(await guided.operate("hash")).toMatch(/^AGREE: the replicas of each of the 6 keyspaces/);
    expect(await guided.operate("events")).toContain("n5 has finished rejoining");
    const surviving = (await keyspacesOf(guided))
      .filter(({ members }) => members.some(({ node }) => node === "n1" || node === "n2"))
      .map(({ name }) => name);
    await using store = await guided.connect();
    const watch = store.watch({ prefix: "seed/" });
    await watch.startRevision;

    const lost = cluster.nodes.slice(2);
    await Promise.all(lost.map((node) => node.kill()));
    await expect
      .poll(async () => (await guided.run("status")).stdout, POLL)
      .toMatch(/^NO QUORUM: 2 of 5/);
    const refusal = async (names: string) =>
      (await guided.run("recover", "--lost", names, "--yes")).stderr;
    expect(await refusal("n3,n4,n9")).toContain("member n9 not found");
    expect(await refusal("n3,n4")).toContain("n5 is not responding");
    expect(await refusal("n2,n3,n4,n5")).toContain("n2 is not lost");
    expect((await guided.run("recover", "--lost", "n3,n4,n5")).stderr).toContain("--yes");
    const since = performance.now();
    const output = await guided.follow("recover.md", "Lost quorum");
    await guided.expectData(["default", ...surviving]);
    reportFigure("seconds to plan, recover and write", (performance.now() - since) / 1000, {
      below: 30,
    });

    expect(output).toMatch(
      /default +forces a new quorum on n[12], which has data up to revision \d+/,
    );
    expect((await store.put("after", "")).revision).toBeGreaterThan(1e12);
    await expect(watch.next()).rejects.toMatchObject({ code: "COMPACTED" });
    expect(await store.keyspaces.describe("shop")).toMatchObject(guided.settings);
    expect(await guided.operate("recover", "--lost", "n3,n4,n5")).not.toContain(
      "forces a new quorum on",
    );

    await Promise.all(lost.map((node) => node.start()));
    for (const node of lost) {
      await expect
        .poll(async () => (await guided.probe(node)).text, POLL)
        .toContain("was recovered without it. Keep its directory");
      expect((await guided.probe(node, "/livez")).status).toBe(200);
      expect((await readdir(join(node.data, "keyspaces"))).join()).toMatch(/-[0-9a-f]{32}/);
    }
    await guided.expectData(["default", ...surviving]);
  },
);

test("no command gives up the last copy of a keyspace, and old nodes stop after a restore", {
  ...LONG,
  tags: "release",
}, async () => {
  await using guided = await start({ nodes: 5 });
  const { cluster } = guided;
  await guided.operate("heal", "pause");
  await guided.operate("snapshot", "save", "all.db");
  const hosts = (await keyspacesOf(guided)).find(({ name }) => name === "shop")?.members ?? [];
  const [last = "", ...old] = hosts.map(({ node }) => node);
  const others = cluster.nodes.filter(({ id }) => hosts.every(({ node }) => node !== id));
  await Promise.all(old.map((id) => cluster.node(id).kill()));

  await expect
    .poll(() => guided.run("status"), POLL)
    .toMatchObject({
      code: 4,
      stdout: expect.stringMatching(
        new RegExp(`^KEYSPACE DOWN: .*${last} holds the last copy of shop`),
      ),
    });
  expect((await guided.run("drain", last, "--keep-replicas")).stderr).toContain("critical");
  expect((await guided.run("member", "remove", old[0] ?? "")).stderr).toContain(
    "lose quorum: shop",
  );
  await expect.poll(() => guided.operate("events"), POLL).toContain("shop has no quorum");
  expect((await guided.run("hash")).stdout).toMatch(/^UNCLEAR/);
  await cluster.node(last).stop();
  await cluster.node(last).start();
  await guided.untilReady(last);

  const restored = [cluster.node(last), ...others];
  await Promise.all(restored.map((node) => node.kill()));
  const forced = await guided.run(
    "serve",
    "--config",
    cluster.configPath,
    "--node",
    others[0]?.id ?? "",
    "--force-new-cluster",
  );
  expect(forced.stdout).toMatch(/would lose keyspaces that n\d does not host: .*shop/);

  await Promise.all(restored.map((node) => node.wipe()));
  const nodes = cluster.config.nodes.filter(({ id }) => !old.includes(id));
  await writeFile(
    join(cluster.directory, "three.yaml"),
    formatClusterConfig({ ...cluster.config, nodes }),
  );
  await guided.operate("snapshot", "restore", "all.db", "--config", "three.yaml");
  await Promise.all(restored.map((node) => node.start()));
  await Promise.all(restored.map((node) => guided.untilReady(node)));
  await Promise.all(old.map((id) => cluster.node(id).start()));

  for (const id of old)
    await expect
      .poll(async () => (await guided.probe(id)).text, POLL)
      .toContain("was restored as cluster");
  const endpoints = old.map((id) => cluster.node(id).client).join();
  const { user, password } = guided.alice;
  const put = await guided.run(
    "put",
    "k",
    "v",
    "--endpoints",
    endpoints,
    "--user",
    `${user}:${password}`,
  );
  expect(put.code).toBe(4);
  await guided.expectData();
});

test("the backup restores the states before and after a recovery that has lost writes", {
  ...LONG,
  tags: "release",
}, async () => {
  const directory = await mkdtemp(join(tmpdir(), "holdfast-backup-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const target = `file://${directory}`;
  await using guided = await start({
    keyspaces: ["shop"],
    backup: {
      target,
      snapshotEveryMs: DAY_MS,
      retentionMs: DAY_MS,
      drillEveryMs: DAY_MS,
    },
  });
  const { cluster } = guided;
  const archive = async (key: string): Promise<void> => {
    await using shop = await guided.connect("shop");
    const { revision } = await shop.put(key, "");
    await expect
      .poll(() => guided.operate("backup", "status", target), POLL)
      .toMatch(new RegExp(`to revision ${revision}\\b`));
  };
  const restored = (...point: string[]) =>
    guided.operate(
      "snapshot",
      "restore",
      target,
      "--keyspace",
      "shop",
      "--prefix",
      "x/",
      "--into",
      "copy/",
      "--dry-run",
      "--user",
      `${guided.alice.user}:${guided.alice.password}`,
      ...point,
    );
  await cluster.node("n1").stop();
  await archive("x/lost");
  const before = new Date().toISOString();
  await Promise.all(["n2", "n3"].map((id) => cluster.node(id).kill()));
  await cluster.node("n1").start();

  await expect
    .poll(() => guided.operate("recover", "--lost", "n2,n3", "--yes"), POLL)
    .toContain("recovered");
  await archive("x/later");

  expect(await restored()).toContain("later");
  expect(await restored("--at", before)).toContain("lost");
});
