import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { connectKeyspaces, EtcdEndpoint, NodeAccess } from "@holdfast/client";
import { temporaryDirectory } from "@holdfast/testkit";
import { afterAll, expect, test } from "vitest";
import { type FollowOptions, guidedClusters } from "./guided-cluster.ts";

// The tests share one cluster, and each continues where the last one ended.
const POLL = { timeout: 60_000, interval: 200 };
const SLOW = { timeout: 300_000 };
const HOUR_MS = 3_600_000;

const directory = await temporaryDirectory();
const target = pathToFileURL(directory.path).href;
const backup = { target, snapshotEveryMs: HOUR_MS, retentionMs: HOUR_MS, drillEveryMs: HOUR_MS };
const guided = await (await guidedClusters())({ backup });
const { cluster } = guided;
afterAll(async () => {
  await guided[Symbol.asyncDispose]();
  await directory.remove();
});

const keyspaces = () => connectKeyspaces(cluster.endpoints, POLL.timeout);
const skip = async () => undefined;
let drilledAt = "";

function follow(guide: string, heading: string, options: FollowOptions = {}): Promise<string> {
  const replace = {
    "file:///mnt/backups/holdfast": target,
    "2026-12-24T15:00:00Z": drilledAt,
    ...options.replace,
  };
  return guided.follow(guide, heading, { ...options, replace });
}

/** All nodes are on this machine. `source` is the position of the block with the restore. */
async function restoreCluster(source: number, replace = {}): Promise<string> {
  for (const node of cluster.nodes.slice(1)) {
    await node.kill();
    await node.wipe();
  }
  await rm(join(cluster.directory, "n1.old"), { recursive: true, force: true });
  const instead = { chown: skip, "systemctl enable": () => cluster.start() };
  return follow("backup.md", "Restore a cluster", { blocks: [0, source, 4], instead, replace });
}

async function expectEverything(): Promise<void> {
  await expect
    .poll(() => keyspaces().list(), POLL)
    .toMatchObject([
      { name: "blog", health: "healthy" },
      { name: "shop", health: "healthy", ...guided.settings },
    ]);
  await guided.expectData();
}

async function expectAliceRejected(): Promise<void> {
  await expect(cluster.connect(guided.alice)).rejects.toMatchObject({ code: "KEYSPACE_NOT_FOUND" });
}

async function untilArchived(): Promise<void> {
  const status = async () =>
    JSON.parse((await guided.run("backup", "status", target, "-o", "json")).stdout).ofKeyspaces;
  for (const { name: keyspace, id } of await keyspaces().list())
    await expect
      .poll(status, POLL)
      .toContainEqual(
        expect.objectContaining({ keyspace, cluster: id.toString(16), isComplete: true }),
      );
}

test("the cluster's root saves and drills all keyspaces", SLOW, async () => {
  const instead = { "holdfast cluster rolling-restart": untilArchived };

  const drill = await follow("backup.md", "Continuous backup", { blocks: [1], instead });
  const saved = await follow("backup.md", "Snapshot files");
  drilledAt = new Date().toISOString();

  expect(drill.match(/(?<=PASSED: \w+ )\w+/g)).toEqual(["default", "blog", "shop"]);
  expect(saved).toMatch(/default.*\n.*blog.*\n.*shop/);
});

test("a token of default permits only root's backups in a keyspace with its own users", async () => {
  const { client } = cluster.node("n1");
  const call = { timeoutMs: POLL.timeout };
  await guided.operate("user", "add", "bob:bob-secret");
  const inShop = async (user: typeof guided.root) => {
    const { headers } = await new NodeAccess(user).forHttp(client);
    return new EtcdEndpoint(
      client,
      new NodeAccess({ keyspace: "shop", token: headers.authorization }),
    );
  };
  using root = await inShop(guided.root);
  using bob = await inShop({ user: "bob", password: "bob-secret" });

  await root.hashKv(0, call);
  await expect(root.put("a", "", call)).rejects.toMatchObject({ code: "NOT_AUTHENTICATED" });
  await expect(bob.snapshot().next()).rejects.toMatchObject({ code: "NOT_AUTHENTICATED" });
});

test(
  "keys and a dropped keyspace come back, and its user is rejected meanwhile",
  SLOW,
  async () => {
    const drop = (command: string) => guided.shell(command).then(expectAliceRejected);
    await guided.operate("del", "seed/1");

    await follow("backup.md", "Restore some keys", { replace: { "cart/": "seed/" } });
    await follow("backup.md", "Restore a keyspace", {
      instead: { "holdfast keyspace drop": drop },
    });

    expect(await keyspaces().describe("shop-before")).toMatchObject({
      ...guided.settings,
      users: [],
    });
    await keyspaces().drop("shop-before");
    await expectEverything();
  },
);

test(
  "a keyspace without replicas fails a save, and is replaced without deleting files",
  SLOW,
  async () => {
    const replace = () => follow("backup.md", "A keyspace that has lost its quorum");
    await untilArchived();
    await expect(replace()).rejects.toThrow("KEYSPACE_EXISTS");
    const id = (await keyspaces().describe("shop")).id.toString(16);
    const stores = () => guided.shell(`ls -d n?/keyspaces/${id}-*`);
    await Promise.all(cluster.nodes.map((node) => node.kill()));
    await guided.shell(
      `rm -r n?/keyspaces/${id}-*/wal; for d in n1/keyspaces/${id}-*; do mv $d $d.kept; done; for d in n2/keyspaces/${id}-*; do mv $d $d.damaged; done`,
    );
    const lost = (await stores()).split("\n");
    await Promise.all(cluster.nodes.map((node) => node.start()));
    await expect.poll(() => keyspaces().describe("blog"), POLL).toHaveProperty("health", "healthy");
    await writeFile(join(cluster.directory, "last.db"), "earlier");

    const save = await guided.run(
      "snapshot",
      "save",
      "last.db",
      "--endpoints",
      cluster.node("n1").client,
    );
    await replace();

    expect(save).toMatchObject({
      code: 4,
      stderr: expect.stringMatching(/\bshop\b/),
    });
    expect(await readFile(join(cluster.directory, "last.db"), "utf8")).toBe("earlier");
    expect(await readdir(cluster.directory)).toContain("last.db.incomplete");
    await expectEverything();
    expect((await stores()).split("\n")).toEqual(expect.arrayContaining(lost));
  },
);

test("one command restores the keyspaces of a time", SLOW, async () => {
  await restoreCluster(2);

  await using shop = await guided.connect("shop");
  expect(await shop.get("checked")).toBeUndefined();
  await expectEverything();
});

test("a cluster is not healthy while its restore lacks a keyspace", SLOW, async () => {
  const printed = await restoreCluster(1, { "backup.db": "last.db.incomplete" });

  expect(printed).toMatch(/\bshop\b/);
  await expectAliceRejected();
  expect((await guided.run("status")).stdout).toMatch(/DEGRADED.*\bshop\b/);
  await guided.operate("backup", "restore-keyspace", "backup.db", "--keyspace", "shop");
  await expectEverything();
  await expect.poll(async () => (await guided.run("status")).stdout, POLL).toContain("HEALTHY");
});
