import { appendFile, cp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Cluster, eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { open } from "holdfast";
import { describe, expect, onTestFinished, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { holdfast } from "../../support/run-command.ts";
import { FIXTURE } from "./fixture.ts";
import {
  ALL_KEYS,
  clientOf,
  contentOf,
  filesIn,
  hasUsers,
  pairText,
  ROOT,
  startAll,
  unpackKilled,
} from "./killed-fixture.ts";
import { commandOf, DEVELOPMENT_BUILDS, type Release, toolNameOf } from "./releases.ts";

const [WITH_BACKUP] = DEVELOPMENT_BUILDS as [Release];
const KEEP_HISTORY = ["--bump-revision", "0"];

describe.for(DEVELOPMENT_BUILDS)("the build $version", (release) => {
  const kinds = ["directories", "snapshot", "backup"] as const;
  test.for(release === WITH_BACKUP ? kinds : kinds.slice(0, 2))(
    "a cluster serves the keys, history, leases and users of its %s",
    async (kind) => {
      const { path, content } = await unpackKilled(release);
      const from = join(path, FIXTURE[kind]);
      const before = await filesIn(path);
      const { cluster, restore } = await newCluster(kind === "directories" ? 3 : 1);

      const restored = await restore(kind === "backup" ? urlOf(from) : from, ...KEEP_HISTORY);
      expect(restored.code, restored.stderr).toBe(0);
      await startAll(cluster);

      expect(await contentOf(cluster.endpoints, release)).toEqual(content);
      expect(await filesIn(path)).toEqual(before);
      const client = clientOf(cluster.endpoints, hasUsers(release) ? ROOT : undefined);
      onTestFinished(() => client.close());
      const { header } = await client.put("changed").value("after the conversion");
      expect(Number(header.revision)).toBe(content.revision + 1);
    },
  );

  test("a node leaves its directory unchanged, and prints the command that converts it", async () => {
    const { path } = await unpackKilled(release);
    const { cluster } = await newCluster(3);
    const { data } = cluster.node("n1");
    await cp(join(path, FIXTURE.directories, "n1"), data, { recursive: true });
    const before = await filesIn(cluster.directory);

    for (const args of [
      ["serve", "--config", cluster.configPath, "--node", "n1"],
      ["serve", "--config", cluster.configPath, "--node", "n1", "--check"],
      ["up", cluster.configPath],
      ["etcd", "--name", "n1", "--data-dir", data],
    ]) {
      const { code, stdout, stderr } = await holdfast(args);
      expect(code).toBeGreaterThan(0);
      expect(stdout + stderr).toContain("holdfast backup restore-cluster");
    }
    await expect(open({ data })).rejects.toMatchObject({ code: "EARLIER_BUILD" });

    expect(await filesIn(cluster.directory)).toEqual(before);
  });

  test("a majority of the directories suffices, even with a stale one", async () => {
    const { path, content } = await unpackKilled(release);
    const from = join(path, FIXTURE.directories);
    await rm(join(from, "n1"), { recursive: true });

    expect(await dryRun(from)).toMatchObject({ code: 0, revision: content.revision });
  });

  test("a minority of the directories is converted only up to a stated revision", async () => {
    const { path, content } = await unpackKilled(release);
    const stale = join(path, FIXTURE.directories, "n3");

    const { code, stderr } = await dryRun(stale);

    expect(code).toBeGreaterThan(0);
    expect(stderr).toContain("n1, n2");
    const revision = Number(/--revision (\d+)/.exec(stderr)?.[1]);
    expect(revision).toBeLessThan(content.revision);
    expect(await dryRun(stale, "--revision", `${revision}`)).toMatchObject({ code: 0, revision });
    expect((await dryRun(stale, "--revision", `${content.revision}`)).code).toBeGreaterThan(0);
  });

  test.for(["wal", "state.1"])("a flipped byte in %s names the directory", async (part) => {
    const { path } = await unpackKilled(release);
    const from = join(path, FIXTURE.directories);
    const folder = join(from, "n1", part);
    const name = (await readdir(folder)).find((one) => /\.(wal|ldb)$/.test(one));
    await flipByte(join(folder, name ?? ""), 600);

    const { code, stderr } = await dryRun(from);

    expect(code).toBeGreaterThan(0);
    expect(stderr).toContain("EARLIER_BUILD");
    expect(stderr).toContain(join(from, "n1"));
  });

  test("snapshot status tells an intact snapshot from a corrupted one", async () => {
    const { path, content } = await unpackKilled(release);
    const file = join(path, FIXTURE.snapshot);

    const intact = await holdfast(["snapshot", "status", file, "-o", "json"]);
    await flipByte(file, 5_000);
    const corrupted = await holdfast(["snapshot", "status", file]);

    expect(JSON.parse(intact.stdout)).toMatchObject({ revision: content.revision });
    expect(corrupted.stderr).toContain("SNAPSHOT_DAMAGED");
  });

  test("it keeps its directory from a conversion while it runs, and rejects a converted one", {
    tags: "release",
  }, async (context) => {
    requireTool(toolNameOf(release), context);
    const { path } = await unpackKilled(release);
    const { cluster, restore } = await newCluster(3);
    const old = (await newCluster(3)).cluster;
    const serve = (data: string) => oldNode(old, release, data);
    const from = join(path, FIXTURE.directories);

    const running = await serve(join(from, "n1"));
    await running.untilLogged({ msg: "role changed" });
    expect((await restore(from)).stderr).toContain("DIRECTORY_IN_USE");
    await running.kill();
    expect((await restore(from, ...KEEP_HISTORY)).code).toBe(0);

    const converted = cluster.node("n1").data;
    const data = () => Promise.all(["wal", "state.1"].map((one) => filesIn(join(converted, one))));
    const before = await data();
    // A node that took the store for corrupted would replace it as soon as its old peers respond.
    await serve(converted);
    expect(await running.untilLogged(/STATE_DAMAGED|WRONG_DIRECTORY/)).toContain("WRONG_DIRECTORY");
    expect((await running.exited()).code).toBeGreaterThan(0);
    expect(await data()).toEqual(before);
  });
});

test("a snapshot of a development build becomes a named keyspace", async () => {
  const release = DEVELOPMENT_BUILDS.find((one) => !hasUsers(one)) as Release;
  const { path, content } = await unpackKilled(release);
  await using cluster = await startCluster();

  const { code, stderr } = await holdfast([
    ...["backup", "restore-keyspace", join(path, FIXTURE.snapshot), "--into", "old"],
    ...["--endpoints", cluster.endpoints.join(), "--timeout", "30000"],
  ]);

  expect(code, stderr).toBe(0);
  await using client = await cluster.connect({ callTimeoutMs: 30_000 });
  const { entries } = await client.keyspace("old").range({ prefix: "" });
  expect(entries).toHaveLength(content.history.at(-1)?.length ?? 0);
});

test("the backup of a development build restores an earlier revision", async () => {
  const { path, content } = await unpackKilled(WITH_BACKUP);
  const target = urlOf(join(path, FIXTURE.backup));
  const revision = content.revision - 7;
  const { cluster, restore } = await newCluster(1);

  const status = await holdfast(["backup", "status", target, "-o", "json"]);
  expect((await restore(target, "--revision", `${revision}`)).code).toBe(0);
  await startAll(cluster);

  expect(JSON.parse(status.stdout).restorable).toMatchObject([
    { to: { revision: content.revision } },
  ]);
  await cluster.node("n1").untilLogged({ code: "node-ready" });
  const client = clientOf(cluster.endpoints, ROOT);
  onTestFinished(() => client.close());
  const { kvs } = await client.kv.range(ALL_KEYS);
  expect(kvs.map(pairText)).toEqual(content.history[revision - 1]);
});

test("the backup of a development build restores an earlier time, but no state after a gap", async () => {
  const { path } = await unpackKilled(WITH_BACKUP);
  const backup = join(path, FIXTURE.backup);
  const names = (await readdir(backup, { recursive: true })).filter((name) => /recent./.test(name));
  const name = names.sort().at(-2) ?? "";
  const [, revision, hour, minute, second] =
    /-(\d{16})-(\d{4}-.*T\d\d)(\d\d)(.*)$/.exec(name) ?? [];

  const earlier = await dryRun(urlOf(backup), "--at", `${hour}:${minute}:${second}`);
  await rm(join(backup, name));
  const afterGap = await dryRun(urlOf(backup));

  expect(earlier, earlier.stderr).toMatchObject({ code: 0, revision: Number(revision) });
  expect(afterGap.stderr).toContain("NOT_RESTORABLE");
});

test("no cluster starts empty on the backup of a development build, or hides it", async () => {
  const { path, content } = await unpackKilled(WITH_BACKUP);
  const target = urlOf(join(path, FIXTURE.backup));
  const [id = ""] = await readdir(join(path, FIXTURE.backup));
  const data = join(path, "empty");

  await expect(open({ data, config: { backup: { target } } })).rejects.toMatchObject({
    code: "BACKUP_EXISTS",
  });
  {
    await using _ = await open({ data, config: { backup: { target, abandonCluster: id } } });
    await untilBackups(target, 2);
  }

  expect((await dryRun(target)).stderr).toContain("CLUSTER_NOT_CHOSEN");
  expect(await dryRun(target, "--cluster", id)).toMatchObject({ revision: content.revision });
});

test("open reports that the backup of a development build needs a conversion", async () => {
  const { path } = await unpackKilled(WITH_BACKUP);
  const restoreFrom = urlOf(join(path, FIXTURE.backup));

  await expect(open({ data: join(path, "empty"), restoreFrom })).rejects.toMatchObject({
    code: "EARLIER_BUILD",
  });
});

test("a converted cluster supersedes the backup of its development build", async () => {
  const { path, content } = await unpackKilled(WITH_BACKUP);
  const target = urlOf(join(path, FIXTURE.backup));
  const [id = ""] = await readdir(join(path, FIXTURE.backup));
  const { cluster, restore } = await newCluster(1);
  await appendFile(cluster.configPath, `backup: ${JSON.stringify({ target })}\n`);
  await restore(join(path, FIXTURE.directories), "--bump-revision", "100");
  await startAll(cluster);
  await untilBackups(target, 2);

  const latest = await dryRun(target);
  const earlier = await dryRun(target, "--revision", `${content.revision}`);

  expect(latest).toMatchObject({ code: 0, revision: content.revision + 100 });
  expect(earlier.stderr).toContain(`--cluster ${id}`);
});

test("the directory of a release that has lost its empty files is not converted", async () => {
  await using root = await temporaryDirectory();
  const data = join(root.path, "store");
  await (await open({ data })).close();
  for (const name of ["format-1", "member"]) await rm(join(data, name));

  const { stderr } = await dryRun(data);

  expect(stderr).toContain("EARLIER_BUILD");
  expect(stderr).toContain(join(data, "format-1"));
});

test("the directories of two clusters are not mixed", async () => {
  const [one, other] = await Promise.all(DEVELOPMENT_BUILDS.map(unpackKilled));
  const from = join(one?.path ?? "", FIXTURE.directories);
  await cp(join(other?.path ?? "", FIXTURE.directories, "n1"), join(from, "n4"), {
    recursive: true,
  });

  expect((await dryRun(from)).stderr).toContain("EARLIER_BUILD");
});

function urlOf(path: string): string {
  return pathToFileURL(path).href;
}

/** Waits until that many clusters have a snapshot in the target. */
async function untilBackups(target: string, clusters: number): Promise<void> {
  await eventually(async () => {
    const names = await readdir(new URL(target), { recursive: true });
    const snapshots = names.filter((name) => /snapshots.\d.*Z(\.v1)?$/.test(name));
    return new Set(snapshots.map((name) => dirname(name))).size === clusters;
  });
}

async function newCluster(nodes: number) {
  const cluster = await startCluster({ nodes, start: [] });
  onTestFinished(() => cluster.stop());
  const restore = (from: string, ...args: readonly string[]) =>
    holdfast(["backup", "restore-cluster", from, "--config", cluster.configPath, ...args]);
  return { cluster, restore };
}

async function dryRun(from: string, ...args: readonly string[]) {
  const { restore } = await newCluster(1);
  const { code, stdout, stderr } = await restore(from, "--dry-run", "-o", "json", ...args);
  return { code, stderr, revision: code || JSON.parse(stdout).keyspaces[0].restored.revision };
}

/** Starts n1 of a cluster with a development build, whose cluster file has fewer settings. */
async function oldNode(cluster: Cluster, release: Release, directory: string) {
  const nodes = cluster.nodes.map(({ id, client, peer, data }) => {
    return { id, client, peer, data: id === "n1" ? directory : data };
  });
  await writeFile(cluster.configPath, JSON.stringify({ cluster: "test", nodes }));
  const node = cluster.node("n1");
  node.command = commandOf(release);
  await node.start();
  return node;
}

async function flipByte(path: string, position: number): Promise<void> {
  const bytes = await readFile(path);
  bytes[position] = ~(bytes[position] ?? 0);
  await writeFile(path, bytes);
}
