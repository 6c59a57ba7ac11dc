import { existsSync } from "node:fs";
import { rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { NEWEST_LEVEL, OLDEST_LEVEL } from "@holdfast/base";
import { connect, connectAdmin } from "@holdfast/client";
import {
  type ClusterOptions,
  eventually,
  type NodeProcess,
  Subprocess,
  startCluster,
  temporaryDirectory,
} from "@holdfast/testkit";
import { open } from "holdfast";
import { describe, expect, onTestFinished, type TestContext, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { COMMAND_PATH, holdfast } from "../../support/run-command.ts";
import { FIXTURE, KEYSPACE } from "./fixture.ts";
import {
  clientOf,
  contentOf,
  filesIn,
  ROOT,
  SHOPPER,
  startAll,
  unpackKilled,
} from "./killed-fixture.ts";
import { commandOf, RELEASES, type Release, toolNameOf } from "./releases.ts";

const SKIPPED = RELEASES.filter(({ level }) => level < OLDEST_LEVEL);
const [PREVIOUS] = RELEASES;
const FIRST = RELEASES.at(-1) as Release;
const LONG = { timeout: 180_000 };
const WITH_OLD_BUILD = { ...LONG, tags: "release" };

test.for(RELEASES)(
  "a killed cluster of $version has all its history, leases and users",
  LONG,
  async (release) => {
    const { cluster, content } = await clusterOf(release);

    await startAll(cluster);

    for (const { client } of cluster.nodes)
      expect(await contentOf([client], release)).toEqual(content);
    await untilVersion(cluster.nodes, NEWEST_LEVEL);
    await expectWritable(cluster.endpoints);
    // The previous release may return until the cluster version has risen.
    const isFenced = SKIPPED.includes(release);
    for (const node of cluster.nodes) expect(hasFence(node)).toBe(isFenced);
  },
);

test("a cluster starts without a lost member, and replaces it later", LONG, async () => {
  const { cluster, content } = await clusterOf(FIRST);
  const lost = cluster.node("n2");
  const survivors = cluster.others(lost);
  const endpoints = survivors.map(({ client }) => client);
  await lost.wipe();

  await Promise.all(survivors.map((node) => node.start()));

  expect(await contentOf(endpoints, FIRST)).toEqual(content);
  await untilVersion(survivors, OLDEST_LEVEL);
  await lost.start();
  await untilVersion(cluster.nodes, NEWEST_LEVEL);
  expect(await contentOf([lost.client], FIRST)).toEqual(content);
  await expectWritable(cluster.endpoints);
});

const STEPS = Array.from({ length: 40 }, (_, at) => String(at + 1));

test.for(["before-fence", "after-fence", ...(process.env["TESTS"] === "release" ? STEPS : [])])(
  "a crash of the first start at step %s loses nothing",
  LONG,
  async (step) => {
    await using files = await temporaryDirectory();
    const done = join(files.path, "done");
    const killer = new URL("kill-at-step.mjs", import.meta.url);
    killer.search = String(new URLSearchParams({ step, done }));
    const { cluster, content } = await clusterOf(FIRST, { nodeFlags: ["--import", killer.href] });
    // Only n1 has the last writes.
    const nodes = [cluster.node("n1"), cluster.node("n3")];
    const before = await Promise.all(nodes.map(logsOf));

    await Promise.all(nodes.map((node) => node.start()));
    await eventually(
      async () => nodes.some((node) => !node.isRunning) || hasVersion(nodes, OLDEST_LEVEL),
      { within: 60_000 },
    );
    await Promise.all(nodes.map((node) => node.kill()));

    if (step === "before-fence") expect(nodes.some(hasFence)).toBe(false);
    if (step === "after-fence") expect(nodes.some(hasFence)).toBe(true);
    for (const [at, node] of nodes.entries())
      if (!hasFence(node)) expect(await logsOf(node)).toEqual(before[at]);
    await writeFile(done, "");
    await Promise.all(nodes.map((node) => node.start()));
    const endpoints = nodes.map(({ client }) => client);
    expect(await contentOf(endpoints, FIRST)).toEqual(content);
    expect(nodes.every(hasFence)).toBe(true);
  },
);

describe.for(SKIPPED)("version $version", (release) => {
  test(
    "is left out by upgraded nodes, and rejects their directories",
    WITH_OLD_BUILD,
    async (context) => {
      requireTool(toolNameOf(release), context);
      const { cluster, content } = await clusterOf(release);
      const forgotten = cluster.node("n3");
      const upgraded = cluster.others(forgotten);
      forgotten.command = commandOf(release);
      forgotten.flags = [];
      await startAll(cluster);
      await untilVersion(upgraded, OLDEST_LEVEL);
      await forgotten.untilLogged("run a newer build");
      expect(await forgotten.logged({ clusterVersion: OLDEST_LEVEL })).toEqual([]);
      await Promise.all(cluster.nodes.map((node) => node.kill()));

      const node = cluster.node("n1");
      const before = await filesIn(node.data);
      node.command = commandOf(release);
      node.flags = [];
      await node.start();
      expect((await node.exited()).code).toBeGreaterThan(0);
      expect(await filesIn(node.data)).toEqual(before);

      for (const each of cluster.nodes) each.command = COMMAND_PATH;
      forgotten.flags = ["--moved"];
      await startAll(cluster);
      expect(await contentOf([forgotten.client], release)).toEqual(content);
    },
  );

  test(
    "cannot open its embedded store again after this build has",
    WITH_OLD_BUILD,
    async (context) => {
      requireTool(toolNameOf(release), context);
      await using files = await temporaryDirectory();
      const data = join(files.path, "store");
      const program = `
      const store = await (await import("holdfast")).open({ data: process.argv[1] });
      await Promise.all(Array.from({ length: 100 }, (_, at) => store.put("key-" + at, "old")));
      process.kill(process.pid, "SIGKILL");`;
      const runOld = async () => {
        const command = [process.execPath, "--input-type=module", "-e", program, data];
        const old = new Subprocess({ command, cwd: join(dirname(commandOf(release)), "../../..") });
        return { code: await old.exited, signal: old.endedBy };
      };
      expect(await runOld()).toMatchObject({ signal: "SIGKILL" });

      {
        await using store = await open({ data });
        expect((await store.range({ prefix: "key-" })).entries).toHaveLength(100);
        await store.put("key-0", "new");
      }

      const before = await filesIn(data);
      expect(await runOld()).toMatchObject({ code: 1 });
      expect(await filesIn(data)).toEqual(before);
    },
  );
});

describe("a rolling upgrade that skips a release", () => {
  const release = SKIPPED[0] as Release;
  async function oldCluster(context: TestContext) {
    requireTool(toolNameOf(release), context);
    const cluster = await startCluster({ start: [] });
    onTestFinished(() => cluster.stop());
    for (const node of cluster.nodes) node.command = commandOf(release);
    await cluster.start();
    return { cluster, endpoints: `--endpoints=${cluster.endpoints.join()}` };
  }

  test("is rejected before a node stops", WITH_OLD_BUILD, async (context) => {
    const { cluster, endpoints } = await oldCluster(context);

    for (const flags of [[], ["--checked", "--force"]]) {
      const { stderr } = await holdfast(["cluster", "rolling-restart", endpoints, ...flags]);
      expect(stderr).toContain("EARLIER_BUILD");
    }

    expect(cluster.nodes.every((node) => node.isRunning)).toBe(true);
  });

  test(
    "leaves an idle cluster degraded if it is begun by hand",
    WITH_OLD_BUILD,
    async (context) => {
      const { cluster, endpoints } = await oldCluster(context);
      const leader = await cluster.leader();
      const [node] = cluster.others(leader) as [NodeProcess];
      const appliedBy = async (one: NodeProcess) => {
        const status = await one.status();
        return status.kind === "up" ? status.raftAppliedIndex : Number.NaN;
      };
      const isCaughtUp = async () => (await appliedBy(node)) === (await appliedBy(leader));
      // The cluster is idle once the node has applied the entries of its start.
      await node.untilLogged({ clusterVersion: release.level });
      await node.untilLogged(/"ready to serve client requests"/);
      await eventually(isCaughtUp);

      await node.stop();
      node.command = COMMAND_PATH;
      await node.start();

      await eventually(isCaughtUp);
      expect((await holdfast(["status", endpoints])).stdout).toMatch(/^DEGRADED/);
    },
  );
});

describe("a cluster of the previous release that an absent member keeps below its level", () => {
  const release = SKIPPED[0] as Release;
  const asRoot = { user: ROOT.username, password: ROOT.password };
  async function heldBack(context: TestContext) {
    requireTool(toolNameOf(PREVIOUS), context);
    const { cluster } = await clusterOf(release);
    const nodes = [cluster.node("n1"), cluster.node("n2")] as const;
    const endpoints = nodes.map(({ client }) => client);
    for (const node of nodes) node.command = commandOf(PREVIOUS);
    await Promise.all(nodes.map((node) => node.start()));
    await contentOf(endpoints, release);
    await expectWritable(endpoints);
    await using store = await connect(endpoints, asRoot);
    await store.put("lasting", "a legacy shared lease", { ttlSeconds: 3_600 });
    const content = await contentOf(endpoints, release);
    expect(await hasVersion(nodes, OLDEST_LEVEL)).toBe(false);
    return { cluster, nodes, endpoints, content };
  }

  test("has all its data after it was killed and upgraded", LONG, async (context) => {
    const { cluster, nodes, endpoints, content } = await heldBack(context);
    await Promise.all(nodes.map((node) => node.kill()));

    for (const node of nodes) node.command = COMMAND_PATH;
    await Promise.all(nodes.map((node) => node.start()));

    expect(await contentOf(endpoints, release)).toEqual(content);
    await untilVersion(nodes, OLDEST_LEVEL);
    await cluster.node("n3").start();
    await untilVersion(cluster.nodes, NEWEST_LEVEL);
    expect(await contentOf([cluster.node("n3").client], release)).toEqual(content);
    await expectWritable(cluster.endpoints);
  });

  test("rejects a rolling restart before a node stops", LONG, async (context) => {
    const { nodes, endpoints, content } = await heldBack(context);
    const run = (...args: string[]) =>
      holdfast([...args, `--endpoints=${endpoints}`, `--user=${ROOT.username}:${ROOT.password}`]);
    // The command would not begin without a voter.
    using admin = connectAdmin(endpoints, asRoot);
    const call = { timeoutMs: 30_000 };
    const ids = (await admin.members(call)).filter(({ name }) => name !== "n3").map(({ id }) => id);
    await admin.change({ kind: "set-voters", ids }, call);

    expect((await run("cluster", "rolling-restart", "--force")).stderr).toMatchInlineSnapshot(`
      "error EARLIER_BUILD: a rolling upgrade needs cluster version 6, which the cluster cannot reach without n3, so no node was restarted. Start each absent member with version 0.6.0, or remove it. Or stop all nodes, and start them with this version
        next: see docs/guides/maintain.md#upgrade
      "
    `);
    expect(nodes.every((node) => node.isRunning)).toBe(true);
    expect(await contentOf(endpoints, release)).toEqual(content);
  });

  test("leaves out a node that is upgraded by hand, which can go back", LONG, async (context) => {
    const { nodes, endpoints, content } = await heldBack(context);
    const [node] = nodes;

    await node.stop();
    node.command = COMMAND_PATH;
    await node.start();
    await node.untilLogged(`a rolling upgrade needs cluster version ${OLDEST_LEVEL}`);
    await node.stop();
    node.command = commandOf(PREVIOUS);
    await node.start();

    expect(await contentOf([node.client], release)).toEqual(content);
    await expectWritable(endpoints);
  });
});

/** Returns a stopped cluster with the directories of a release, and what they contain. */
async function clusterOf(release: Release, options: ClusterOptions = {}) {
  const { path, content } = await unpackKilled(release);
  const cluster = await startCluster({ ...options, start: [] });
  onTestFinished(() => cluster.stop());
  for (const { id, data } of cluster.nodes) await rename(join(path, FIXTURE.directories, id), data);
  // The fixture's cluster had other ports.
  for (const node of cluster.nodes) node.flags = ["--moved"];
  return { cluster, content };
}

function hasFence({ data }: NodeProcess): boolean {
  return existsSync(join(data, "format-2")) && !existsSync(join(data, "format-1"));
}

/** The hashes of the WAL segments of all keyspaces. */
async function logsOf({ data }: NodeProcess): Promise<readonly string[]> {
  return (await filesIn(data)).filter((file) => /\d{16}\.wal /.test(file) && !/spare/.test(file));
}

async function hasVersion(nodes: readonly NodeProcess[], clusterVersion: number) {
  const lines = nodes.flatMap((node) =>
    [undefined, KEYSPACE].map((keyspace) => node.logged({ clusterVersion, keyspace })),
  );
  return (await Promise.all(lines)).every((found) => found.length > 0);
}

async function untilVersion(nodes: readonly NodeProcess[], version: number): Promise<void> {
  const what = `cluster version ${version} in both keyspaces`;
  await eventually(() => hasVersion(nodes, version), { within: 90_000, what });
}

async function expectWritable(endpoints: readonly string[]): Promise<void> {
  for (const user of [ROOT, SHOPPER]) {
    const client = clientOf(endpoints, user);
    onTestFinished(() => client.close());
    await client.put("changed").value("after the upgrade");
    expect(await client.get("changed").string()).toBe("after the upgrade");
  }
}
