import { createHash } from "node:crypto";
import { cp, readdir, readFile, rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { NEWEST_LEVEL, OLDEST_LEVEL } from "@holdfast/base";
import {
  type Cluster,
  type NodeProcess,
  startCluster,
  temporaryDirectory,
} from "@holdfast/testkit";
import { open } from "holdfast";
import { expect, onTestFinished, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { COMMAND_PATH, holdfast } from "../../support/run-command.ts";
import { FIXTURE, KEYSPACE, keysOf, unpackFixture } from "./fixture.ts";
import { commandOf, PREVIOUS_RELEASE, RELEASES, type Release, toolNameOf } from "./releases.ts";

const SKIPPED = RELEASES.filter(({ level }) => level < OLDEST_LEVEL);
const LONG = { timeout: 180_000 };

test.for(SKIPPED)("a directory of $version is rejected, and stays unchanged", async (release) => {
  const { cluster } = await clusterOf(release);
  const { data } = cluster.node("n1");
  const before = await filesIn(cluster.directory);

  for (const args of [
    ["serve", "--config", cluster.configPath, "--node", "n1"],
    ["up", cluster.configPath],
  ]) {
    const { code, stdout, stderr } = await holdfast(args);
    expect(code).toBeGreaterThan(0);
    expect(stdout + stderr).toContain("EARLIER_BUILD");
    expect(stdout + stderr).toContain(PREVIOUS_RELEASE.version);
  }
  const etcd = await holdfast(["etcd", "--name", "n1", "--data-dir", data]);
  expect(etcd.code).toBeGreaterThan(0);
  expect(etcd.stderr).toContain(PREVIOUS_RELEASE.version);
  await expect(open({ data })).rejects.toMatchObject({ code: "EARLIER_BUILD" });

  expect(await filesIn(cluster.directory)).toEqual(before);
});

test.for(SKIPPED)(
  "the directories of $version work after the previous release has raised their version",
  LONG,
  async (release, context) => {
    requireTool(toolNameOf(PREVIOUS_RELEASE), context);
    const { cluster, written } = await clusterOf(release);

    await runUntil(cluster.nodes, commandOf(PREVIOUS_RELEASE), OLDEST_LEVEL);
    // The logs still have the old entries.
    await Promise.all(cluster.nodes.map((node) => node.stop()));
    await runUntil(cluster.nodes, COMMAND_PATH, NEWEST_LEVEL);

    await expectContent(cluster, written);
  },
);

test(
  "a lost member keeps the version down until the operator removes it",
  LONG,
  async (context) => {
    requireTool(toolNameOf(PREVIOUS_RELEASE), context);
    const { cluster, written } = await clusterOf(RELEASES.at(-1) as Release);
    const survivors = cluster.nodes.slice(0, 2);
    const program = commandOf(PREVIOUS_RELEASE);
    const endpoints = `--endpoints=${survivors.map(({ client }) => client)}`;
    const operate = async (line: string): Promise<void> => {
      const args = [...line.split(" "), endpoints, "--timeout=30000"];
      const { code, stderr } = await holdfast(args, { program });
      expect(code, stderr).toBe(0);
    };
    await startWith(survivors, program);
    await operate("put written-by previous");
    await Promise.all(survivors.map((node) => node.stop()));

    const rejected = await holdfast(["serve", "--config", cluster.configPath, "--node", "n1"]);
    expect(rejected.stdout + rejected.stderr).toContain("EARLIER_BUILD");

    await startWith(survivors, program);
    await operate("del written-by");
    await operate("cluster recover --lost n3 --yes");
    await untilVersion(survivors, OLDEST_LEVEL);
    await Promise.all(survivors.map((node) => node.stop()));
    await runUntil(survivors, COMMAND_PATH, NEWEST_LEVEL);
    await expectContent(cluster, written);
  },
);

test("a named keyspace that has kept its old version still runs", LONG, async (context) => {
  requireTool(toolNameOf(PREVIOUS_RELEASE), context);
  const { cluster, written } = await clusterOf(RELEASES.at(-1) as Release);
  const places = cluster.nodes.map(({ data }) => [join(data, "keyspaces"), `${data}.old`] as const);
  for (const [path, copy] of places) await cp(path, copy, { recursive: true });
  await runUntil(cluster.nodes, commandOf(PREVIOUS_RELEASE), OLDEST_LEVEL);
  await Promise.all(cluster.nodes.map((node) => node.stop()));
  // As if the nodes had stopped before the keyspace had a leader.
  for (const [path, copy] of places)
    await rm(path, { recursive: true }).then(() => rename(copy, path));

  // Without n3, the version of the keyspace cannot rise.
  await startWith(cluster.nodes.slice(0, 2), COMMAND_PATH);
  await cluster.node("n1").untilLogged({ code: "ready-to-serve-client" });
  await expectContent(cluster, written);
  await startWith(cluster.nodes.slice(2), commandOf(PREVIOUS_RELEASE));

  await cluster.node("n3").untilLogged({ keyspace: KEYSPACE, clusterVersion: OLDEST_LEVEL });
  await using client = await cluster.connect({ callTimeoutMs: 30_000 });
  expect((await client.keyspace(KEYSPACE).get("new"))?.text()).toBe("1");
});

test("an empty node does not join before the previous release has", LONG, async (context) => {
  requireTool(toolNameOf(PREVIOUS_RELEASE), context);
  const { cluster, written } = await clusterOf(SKIPPED[0] as Release);
  const empty = cluster.node("n3");
  await empty.wipe();
  await startWith(cluster.nodes.slice(0, 2), commandOf(PREVIOUS_RELEASE));

  await empty.start();
  await empty.untilLogged(/"code":"uninitialized-waiting".*Holdfast 0\.4\.0/);
  await empty.stop();

  await startWith([empty], commandOf(PREVIOUS_RELEASE));
  await untilVersion(cluster.nodes, OLDEST_LEVEL);
  await expectContent(cluster, written);
});

/** Returns a stopped cluster with the directories of a release, and the keys that they contain. */
async function clusterOf(release: Release) {
  await using files = await temporaryDirectory();
  unpackFixture(release, files.path);
  const cluster = await startCluster({ start: [] });
  onTestFinished(() => cluster.stop());
  for (const { id, data } of cluster.nodes)
    await rename(join(files.path, FIXTURE.directories, id), data);
  const text = await readFile(join(files.path, FIXTURE.content), "utf8");
  return { cluster, written: JSON.parse(text) as Record<string, unknown> };
}

async function startWith(nodes: readonly NodeProcess[], command: string): Promise<void> {
  for (const node of nodes) node.command = command;
  await Promise.all(nodes.map((node) => node.start()));
}

async function untilVersion(nodes: readonly NodeProcess[], clusterVersion: number): Promise<void> {
  await Promise.all(nodes.map((node) => node.untilLogged({ clusterVersion, keyspace: undefined })));
}

async function runUntil(nodes: readonly NodeProcess[], command: string, version: number) {
  await startWith(nodes, command);
  await untilVersion(nodes, version);
}

async function expectContent(cluster: Cluster, written: Record<string, unknown>): Promise<void> {
  await using client = await cluster.connect({ callTimeoutMs: 30_000 });
  for (const name of ["default", KEYSPACE]) {
    expect(await keysOf(client, name)).toEqual(written[name]);
    await client.keyspace(name).put("new", "1");
  }
  const leased = await client.get("leased");
  expect(await client.renewLease(leased?.lease ?? 0n)).toBeGreaterThan(0);
}

/** Lists everything below a directory, with its mode, the time of its last change and its hash. */
async function filesIn(directory: string): Promise<readonly string[]> {
  const names = (await readdir(directory, { recursive: true })).sort();
  return Promise.all(
    names.map(async (name) => {
      const path = join(directory, name);
      const found = await stat(path);
      const hash = createHash("sha256").update(found.isFile() ? await readFile(path) : "");
      return `${name} ${found.mode} ${found.ctimeMs} ${hash.digest("hex")}`;
    }),
  );
}
