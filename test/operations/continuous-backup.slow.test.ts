import { once } from "node:events";
import { rename, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Holdfast } from "@holdfast/client";
import { type Cluster, eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { masked } from "../support/masked.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { untilArchived } from "./backed-up-node.ts";

const WITHIN_MS = 60_000;
/** Starts seven nodes. */
const TEST_MS = 180_000;
const HOUR_MS = 3_600_000;
const BUMP = 1_000_000_000;

async function backedUp(options: {
  readonly nodes: number;
}): Promise<{ cluster: Cluster; target: string }> {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const target = pathToFileURL(join(directory.path, "backup")).href;
  const backup = { target, snapshotEveryMs: HOUR_MS, retentionMs: HOUR_MS, drillEveryMs: HOUR_MS };
  return { cluster: await startCluster({ ...options, backup }), target };
}

/** Writes keys, one revision for each, and returns the last revision. */
async function write(store: Holdfast, from: number, to: number): Promise<number> {
  const keys = Array.from({ length: to - from }, (_, at) => `k${from + at}`);
  const written = await Promise.all(keys.map((key) => store.put(key, key)));
  return Math.max(...written.map(({ revision }) => revision));
}

test(
  "a cluster whose nodes were all lost is restored to any revision, over leader changes",
  async () => {
    const { cluster: made, target } = await backedUp({ nodes: 3 });
    await using cluster = made;
    let revision = 0;
    {
      await using store = await cluster.connect({ callTimeoutMs: WITHIN_MS });
      await write(store, 0, 100);
      await untilArchived(target, await write(store, 100, 200));
      const writing = write(store, 200, 300);
      await (await cluster.leader()).kill();
      await writing;
      revision = await write(store, 300, 400);
      await untilArchived(target, revision);
      await store.delete({ prefix: "k39" });
      const endpoints = ["--endpoints", cluster.endpoints.join(",")];
      const some = ["backup", "restore-keys", target, "--revision", String(revision)];
      const found = await holdfast([...endpoints, ...some, "--prefix", "k39", "-o", "json"]);
      expect(JSON.parse(found.stdout)).toMatchObject({ created: 11, replaced: 0, equal: 0 });
    }
    await Promise.all(cluster.nodes.map((node) => node.kill()));
    await Promise.all(cluster.nodes.map((node) => node.wipe()));

    const restore = ["backup", "restore-cluster", target, "--config", cluster.configPath];
    const restored = await holdfast([
      ...restore,
      "--revision",
      String(revision - 50),
      "-o",
      "json",
    ]);

    expect(restored).toMatchObject({ code: 0, stderr: "" });
    expect(JSON.parse(restored.stdout).restored).toMatchObject({ revision: revision - 50 });
    await Promise.all(cluster.nodes.map((node) => node.start()));
    await cluster.leader({ within: WITHIN_MS });
    await using store = await cluster.connect({ callTimeoutMs: WITHIN_MS });
    const { entries } = await store.range({ prefix: "k" });
    expect(entries.length).toBe(350);
    expect((await store.put("new", "")).revision).toBeGreaterThan(revision + BUMP);
  },
  TEST_MS,
);

test(
  "the events say when the backup stops, and when it continues",
  async () => {
    const { cluster: made, target } = await backedUp({ nodes: 1 });
    await using cluster = made;
    await untilArchived(target, 1);
    const path = fileURLToPath(target);
    await cluster.node("n1").kill();
    await rename(path, `${path}.away`);
    await writeFile(path, "");
    await cluster.start();
    const untilEvent = (code: string) =>
      eventually(
        async () => {
          const { stdout } = await holdfast([
            "--endpoints",
            cluster.endpoints.join(),
            "cluster",
            "events",
            "--json",
          ]);
          return stdout.includes(`"code":"${code}"`);
        },
        { within: WITHIN_MS, what: `the event ${code}` },
      );

    await untilEvent("backup-stalled");
    await rm(path);
    await rename(`${path}.away`, path);
    await untilEvent("backup-resumed");
  },
  TEST_MS,
);

test(
  "a drill without a running cluster says what it has tested",
  async () => {
    const { cluster: made, target } = await backedUp({ nodes: 1 });
    await using cluster = made;
    await untilArchived(target, 1);
    await Promise.all(cluster.nodes.map((node) => node.kill()));

    const endpoints = ["--endpoints", cluster.endpoints.join()];
    const { code, stderr } = await holdfast([...endpoints, "backup", "drill", target]);

    expect(code).toBe(4);
    expect(masked(stderr)).toMatchInlineSnapshot(`
      "error UNAVAILABLE: the backup is intact and revision 1 can be restored, but no node responded for the data comparison: ADDRESS: connection refused
        next: check that the cluster is running (start one with holdfast up), and set its addresses with --endpoints or HOLDFAST_ENDPOINTS"
    `);
  },
  TEST_MS,
);

test(
  "a drill does not wait for a node that never responds",
  async () => {
    const { cluster: made, target } = await backedUp({ nodes: 1 });
    await using cluster = made;
    await untilArchived(target, 1);
    const silent = createServer((socket) => socket.resume().on("error", () => undefined));
    onTestFinished(() => void silent.close());
    await once(silent.listen(0, "127.0.0.1"), "listening");
    const { port } = silent.address() as AddressInfo;

    const endpoints = ["--endpoints", [`127.0.0.1:${port}`, ...cluster.endpoints].join()];
    await using drill = new RunningCommand([...endpoints, "backup", "drill", target]);

    await drill.prints(/^PASSED/, { within: WITHIN_MS });
  },
  TEST_MS,
);
