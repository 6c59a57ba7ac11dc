import { createHash, randomBytes, randomInt } from "node:crypto";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { EtcdEndpoint } from "@holdfast/client";
import {
  type Cluster,
  type ClusterOptions,
  eventually,
  freePorts,
  STARTS_WITHIN_MS,
  startCluster,
} from "@holdfast/testkit";
import { beforeEach, describe, expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { PowerCutDisk } from "./power-cut-disk.ts";

const WITHIN = { within: STARTS_WITHIN_MS };
const SECURE = fileURLToPath(
  new URL("../../cluster-configs/secure-three-nodes.yaml", import.meta.url),
);
/** One writer for each size, so that values go both to LevelDB and to value files. */
const VALUE_BYTES = [10, 100, 500, 2_000, 30_000, 300_000];
/** The files that a first start creates, in order. */
const FIRST_FILES = [
  "member",
  "store/000001.dbtmp",
  "store/000003.log",
  "store/000002.dbtmp",
  "holdfast.pid",
  "wal/0000000000000001.wal",
  "state.1/MANIFEST-000001",
  "state.1/000003.log",
  "state.1/000002.dbtmp",
];

/** A log line about a corrupted store, whether the node stops, waits or is rebuilt. */
const CORRUPTION =
  /"event":"(data|failure|rebuild)"|"level":"error".*"code":"[A-Z_]+"|"snapshot-source-corrupt"/;

let disk: PowerCutDisk;

describe.each(["ext4", "xfs"])("power cuts on %s", (fileSystem) => {
  beforeEach(async (context) => {
    for (const tool of ["loop", "xfs", "strace", "eatmydata"]) requireTool(tool, context);
    disk = await PowerCutDisk.create(fileSystem);
    return () => disk[Symbol.asyncDispose]();
  });

  test.each([
    { nodes: 1, cuts: 8 },
    { nodes: 3, cuts: 4 },
  ])(
    "$cuts cuts under load lose no acknowledged write on $nodes nodes",
    async ({ nodes, cuts }) => {
      await using cluster = await clusterOnDisk({ nodes });
      const acknowledged = new Map<string, string>();
      await start(cluster);

      for (let cut = 0; cut < cuts; cut++) {
        await cutUnderLoad(cluster, acknowledged);
        await start(cluster);
        expect(await lostKeys(cluster, acknowledged)).toEqual([]);
      }
      // A rebuild from the other members would hide a loss.
      for (const node of cluster.nodes) expect(await node.logs()).not.toMatch(CORRUPTION);
    },
  );

  test("control: without fsync, a cut loses acknowledged writes", async () => {
    await using cluster = await clusterOnDisk({
      hosts: [{ ip: "127.0.0.1", enter: ["eatmydata"] }],
    });
    const acknowledged = new Map<string, string>();
    await start(cluster);

    await cutUnderLoad(cluster, acknowledged);

    const outcome = await start(cluster).then(
      async () => `${(await lostKeys(cluster, acknowledged)).length} writes lost`,
      String,
    );
    expect(outcome).toMatch(/^[1-9]\d* writes lost|"code":"\w+_(DAMAGED|LOST|INCONSISTENT)"/);
  });

  test.each(FIRST_FILES)("a node restarts after a cut at %s in its first start", async (file) => {
    await using cluster = await clusterOnDisk();
    await using first = new RunningCommand(
      ["serve", "--config", cluster.configPath, "--node", "n1"],
      { enter: killAt(join(cluster.node("n1").data, file)) },
    );
    await untilKilled(first);
    disk.commitJournal();

    await disk.cut();

    await start(cluster);
    await using client = await cluster.connect();
    await client.put("key", "value");
  });

  test("saved, exported and restored snapshots survive a cut", async () => {
    await using source = await startCluster();
    await using restored = await clusterOnDisk({ nodes: 3 });
    await using client = await source.connect();
    const value = randomBytes(100_000);
    await client.put("key", value);
    await client.keyspaces.create("shop");
    const saved = join(disk.path, "saved.db");
    const ofDefault = join(disk.path, "default.db");
    const save = ["snapshot", "save", "--endpoints", source.endpoints.join()];

    await expectDurable(() => run(...save, saved));
    await client.put("other", "replaces the snapshot");
    await expectDurable(() => run(...save, saved));
    await expectDurable(() => run(...save, ofDefault, "--keyspace", "default"));
    await expectDurable(() => run("kv", "export", "keys.jsonl", `--endpoints=${source.endpoints}`));
    await expectDurable(() => client.saveSnapshot(join(disk.path, "sdk.db")));
    await expectDurable(() => run("snapshot", "export", ofDefault, "etcd.db"));
    await expectDurable(() => run("etcdutl", "snapshot", "restore", ofDefault, "--data-dir=a/b/c"));
    await expectDurable(() =>
      run("backup", "restore-cluster", saved, "--config", restored.configPath),
    );

    await start(restored);
    expect(await lostKeys(restored, new Map([["key", digest(value)]]))).toEqual([]);
  });

  test("certificates survive a cut", async () => {
    await expectDurable(() => run("cluster", "cert", SECURE, "--client", "alice"));
  });

  test("the report of a chaos run survives a cut", async () => {
    const scenario = `${disk.path}.yaml`;
    writeFileSync(
      scenario,
      "what: nothing\nsteps: [{ do: wait, forMs: 500 }]\nbudgets: { gapMs: 60000 }\n",
    );

    await expectDurable(() => run("chaos", "run", scenario));
  });

  test("the cluster file of a joined node survives a cut", async () => {
    await using cluster = await startCluster({ nodes: 1 });
    const [client, peer] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
    const data = join(disk.path, "nodes", "n2");
    const flags = ["--name=n2", `--client=${client}`, `--peer=${peer}`, `--data=${data}`];
    // The node must not start, because its own fsyncs would commit the journal.
    await using joining = new RunningCommand(["member", "join", ...cluster.endpoints, ...flags], {
      enter: killAt(data),
    });
    await untilKilled(joining);
    expect(joining.stderr).toContain(`${data}.yaml`);

    await disk.cut();

    expect(readFileSync(`${data}.yaml`, "utf8")).toContain(peer);
  });
});

/** A command prefix that kills the process when it first uses `path`. */
function killAt(path: string): readonly string[] {
  return ["strace", "-D", "-f", "-P", path, "--trace=%file", "--inject=%file:signal=KILL"];
}

async function untilKilled(command: RunningCommand): Promise<void> {
  await eventually(() => !command.isRunning, WITHIN);
  expect(command.endedBy).toBe("SIGKILL");
}

/** Stopped nodes. Only their data directories are on the disk. */
async function clusterOnDisk(options: ClusterOptions = {}): Promise<Cluster> {
  const cluster = await startCluster({ nodes: 1, start: [], ...options });
  await cluster.configure((node) => ({ ...node, data: join(disk.path, "nodes", node.id) }));
  return cluster;
}

/** Rejects with the logs if a node exits. */
async function start(cluster: Cluster): Promise<void> {
  await Promise.all(cluster.nodes.map((node) => node.start()));
  for (const node of cluster.nodes) {
    await eventually(async () => !node.isRunning || (await node.status()).kind === "up", WITHIN);
    if (!node.isRunning) throw new Error(await cluster.lastLogLines());
  }
  await cluster.leader();
}

/** Adds the digest of each acknowledged value to `acknowledged`. */
async function cutUnderLoad(cluster: Cluster, acknowledged: Map<string, string>): Promise<void> {
  // Unlike the SDK, it does not wait for the dead node to return.
  const client = new EtcdEndpoint((await cluster.leader()).client);
  const goal = acknowledged.size + randomInt(50, 600);
  const writers = Promise.allSettled(
    VALUE_BYTES.map(async (bytes) => {
      for (;;) {
        const [key, value] = [`key/${randomBytes(8).toString("hex")}`, randomBytes(bytes)];
        await client.put(key, value, { timeoutMs: STARTS_WITHIN_MS });
        acknowledged.set(key, digest(value));
      }
    }),
  );
  await eventually(() => acknowledged.size >= goal, WITHIN);
  await disk.cut(cluster.nodes);
  await writers;
  client.close();
}

async function lostKeys(cluster: Cluster, expected: ReadonlyMap<string, string>) {
  await using client = await cluster.connect({ callTimeoutMs: STARTS_WITHIN_MS });
  const lost = new Map(expected);
  for await (const { key, value } of client.list({ prefix: "key" }))
    if (lost.get(key) === digest(value)) lost.delete(key);
  return [...lost.keys()];
}

async function run(...args: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await holdfast(args, { cwd: disk.path });
  expect(code, stdout + stderr).toBe(0);
}

/** Checks that `write` changes the disk, and that a cut right after it changes nothing. */
async function expectDurable(write: () => Promise<unknown>): Promise<void> {
  const before = digestsOfFiles();
  await write();
  const written = digestsOfFiles();
  expect(written).not.toEqual(before);

  await disk.cut();

  expect(digestsOfFiles()).toEqual(written);
}

/** Leaves out `LOG`, which has only LevelDB's diagnostics. */
function digestsOfFiles(): Record<string, string> {
  const paths = readdirSync(disk.path, { recursive: true, encoding: "utf8" })
    .map((name) => join(disk.path, name))
    .filter((path) => statSync(path).isFile() && !/\/LOG(\.old)?$/.test(path));
  return Object.fromEntries(paths.map((path) => [path, digest(readFileSync(path))]));
}

function digest(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}
