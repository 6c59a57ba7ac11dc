import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { formatClusterConfig } from "@holdfast/config";
import { reportFigure } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { lineWith } from "../support/line-with.ts";
import { masked, NUMBERS } from "../support/masked.ts";
import { type GuidedCluster, guidedClusters } from "./guided-cluster.ts";
import { lastRestorable } from "./operator.ts";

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
    expect((await guided.operate("cluster", "hash")).split("\n")[0]).toMatchInlineSnapshot(
      `"AGREE: the replicas of each of the 6 keyspaces have identical data"`,
    );
    expect(await guided.operate("cluster", "events", "--json")).toMatch(
      lineWith('"node":"n5"', "rejoin-finished"),
    );
    const surviving = (await keyspacesOf(guided))
      .filter(({ members }) => members.some(({ node }) => node === "n1" || node === "n2"))
      .map(({ name }) => name);
    await using store = await guided.connect();
    const watch = store.watch({ prefix: "seed/" });
    await watch.startRevision;

    const lost = cluster.nodes.slice(2);
    await Promise.all(lost.map((node) => node.kill()));
    await expect
      .poll(
        async () => JSON.parse((await guided.run("cluster", "tolerance", "-o", "json")).stdout),
        POLL,
      )
      .toMatchObject({ acceptsWrites: false, missing: 1 });
    const rejection = async (names: string) =>
      (await guided.run("cluster", "recover", "--lost", names, "--yes")).stderr;
    expect(await rejection("n3,n4,n9")).toMatch(lineWith("MEMBER_NOT_FOUND", "n9"));
    expect(await rejection("n3,n4")).toMatch(lineWith("SURVIVOR_UNREACHABLE", "n5"));
    expect(await rejection("n2,n3,n4,n5")).toMatch(lineWith("NODE_NOT_LOST", "n2"));
    expect((await guided.run("cluster", "recover", "--lost", "n3,n4,n5")).stderr).toContain(
      "--yes",
    );
    const since = performance.now();
    const output = await guided.follow("troubleshoot.md", "Lost quorum");
    await guided.expectData(["default", ...surviving]);
    reportFigure("seconds to plan, recover and write", (performance.now() - since) / 1000, {
      below: 30,
    });

    expect(masked(/^default .*/m.exec(output)?.[0] ?? "", /n[12]/g, NUMBERS)).toMatchInlineSnapshot(
      `"default  forces a new quorum on …, which has data up to revision …"`,
    );
    expect((await store.put("after", "")).revision).toBeGreaterThan(1e12);
    await expect(watch.next()).rejects.toMatchObject({ code: "COMPACTED" });
    expect(await store.keyspaces.describe("shop")).toMatchObject(guided.settings);
    const again = await guided.operate("cluster", "recover", "--lost", "n3,n4,n5", "-o", "json");
    const actions = JSON.parse(again).keyspaces.map(({ action }: { action: string }) => action);
    expect(actions).toContain("keep");
    expect(actions).not.toContain("force");

    await Promise.all(lost.map((node) => node.start()));
    for (const node of lost) {
      await expect
        .poll(async () => (await guided.probe(node)).text, POLL)
        .toContain("#nodes-that-return");
      expect((await guided.probe(node, "/livez")).status).toBe(200);
      expect((await readdir(join(node.data, "keyspaces"))).join()).toMatch(/-[0-9a-f]{32}/);
    }
    expect(
      /^.*#nodes-that-return.*/m.exec((await guided.probe("n5")).text)?.[0],
    ).toMatchInlineSnapshot(
      `"[-]data_corruption failed: this node is not serving any keyspace, because its cluster was recovered without it. Keep its directory: it may hold writes that the cluster is missing. See docs/guides/troubleshoot.md#nodes-that-return"`,
    );
    await guided.expectData(["default", ...surviving]);
  },
);

test("no command gives up the last copy of a keyspace, and old nodes stop after a restore", {
  ...LONG,
  tags: "release",
}, async () => {
  await using guided = await start({ nodes: 5 });
  const { cluster } = guided;
  await guided.operate("cluster", "heal", "pause");
  await guided.operate("snapshot", "save", "all.db");
  const hosts = (await keyspacesOf(guided)).find(({ name }) => name === "shop")?.members ?? [];
  const [last = "", ...old] = hosts.map(({ node }) => node);
  const others = cluster.nodes.filter(({ id }) => hosts.every(({ node }) => node !== id));
  await Promise.all(old.map((id) => cluster.node(id).kill()));

  await expect
    .poll(() => guided.run("status"), POLL)
    .toMatchObject({
      code: 4,
      stdout: expect.stringMatching(lineWith(last, "shop")),
    });
  expect((await guided.run("member", "drain", last, "--keep-replicas")).stderr).toContain(
    "NODE_CRITICAL",
  );
  expect((await guided.run("member", "remove", old[0] ?? "")).stderr).toMatch(
    lineWith("QUORUM_NOT_CONNECTED", "shop"),
  );
  await expect
    .poll(() => guided.operate("cluster", "events", "--json"), POLL)
    .toMatch(lineWith("quorum-lost", "shop"));
  expect((await guided.run("cluster", "hash")).stdout).toContain("UNCLEAR");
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
  expect(forced.stdout).toMatch(/"code":"NOT_RECOVERABLE".*\bshop\b/);

  await Promise.all(restored.map((node) => node.wipe()));
  const nodes = cluster.config.nodes.filter(({ id }) => !old.includes(id));
  await writeFile(
    join(cluster.directory, "three.yaml"),
    formatClusterConfig({ ...cluster.config, nodes }),
  );
  await guided.operate("backup", "restore-cluster", "all.db", "--config", "three.yaml");
  await Promise.all(restored.map((node) => node.start()));
  await Promise.all(restored.map((node) => guided.untilReady(node)));
  await Promise.all(old.map((id) => cluster.node(id).start()));

  for (const id of old)
    await expect
      .poll(async () => (await guided.probe(id)).text, POLL)
      .toMatch(/^(?=.*#nodes-that-return)(?=.*\b[0-9a-f]{6,}\b)/m);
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
      .poll(
        () =>
          guided
            .operate("backup", "status", target, "--keyspace", "shop", "-o", "json")
            .then(lastRestorable),
        POLL,
      )
      .toBe(revision);
  };
  const restored = (...point: string[]) =>
    guided.operate(
      "backup",
      "restore-keys",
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
    .poll(
      () => guided.operate("cluster", "recover", "--lost", "n2,n3", "--yes", "-o", "json"),
      POLL,
    )
    .toContain('"recovered":true');
  await archive("x/later");

  expect(await restored()).toContain("later");
  expect(await restored("--at", before)).toContain("lost");
});
