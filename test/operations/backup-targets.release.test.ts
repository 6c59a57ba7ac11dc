import { once } from "node:events";
import { cp, rename, truncate, writeFile } from "node:fs/promises";
import { createServer, type IncomingMessage, request } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { objectOf, openBackupStore, readHistories } from "@holdfast/backup";
import { formatClusterConfig } from "@holdfast/config";
import { hasS3Server, type S3Server, startS3Server } from "@holdfast/testkit";
import { afterAll, beforeAll, describe, expect, type TestContext, test } from "vitest";
import { BackedUpNode, untilArchived, WITHIN_MS } from "./backed-up-node.ts";

const TEST_MS = 180_000;
const POLL = { timeout: WITHIN_MS, interval: 200 };
const KINDS = ["a directory", "S3"] as const;

let server: S3Server | undefined;
let prefixes = 0;
beforeAll(async () => {
  if (hasS3Server())
    server = await startS3Server((target) =>
      openBackupStore(target).write("started", [Buffer.from("1")]),
    );
}, TEST_MS);
afterAll(() => server?.[Symbol.asyncDispose]());

/** Returns `undefined` for a directory. */
function newTarget(kind: (typeof KINDS)[number], context: TestContext): string | undefined {
  if (kind !== "S3") return undefined;
  context.skip(server === undefined, "needs weed: npm run install:tools -- weed");
  return server?.target(`cluster${++prefixes}`);
}

/** The values for `--cluster` that a rejected restore offers. */
async function offeredClusters(node: BackedUpNode): Promise<readonly string[]> {
  const { code, stderr } = await node.restore();
  expect({ code, stderr }).toEqual({
    code: 3,
    stderr: expect.stringContaining("CLUSTER_NOT_CHOSEN"),
  });
  return Array.from(stderr.matchAll(/--cluster (\S+) \(/g), ([, id = ""]) => id);
}

async function namesWith(part: string, { target }: BackedUpNode): Promise<readonly string[]> {
  return (await openBackupStore(target).list("")).filter((name) => name.includes(part));
}

describe.each(KINDS)("a backup in %s", { timeout: TEST_MS }, (kind) => {
  test("restores a revision after operations without one, and a key that had expired stays away", async (context) => {
    const node = await BackedUpNode.start(context, newTarget(kind, context));
    {
      await using store = await node.cluster.connect({ callTimeoutMs: WITHIN_MS });
      await store.put("first", "1");
      await Promise.all(Array.from({ length: 50 }, (_, at) => store.delete(`none${at}`)));
      const lease = await store.lease({ ttlSeconds: 2 });
      await store.put("owner", "A", { lease: lease.id });
      lease.abandon();
      await expect.poll(() => store.get("owner"), POLL).toBeUndefined();
    }
    await node.putAndArchive("a", "b");
    // A merge leaves out the newest object.
    await node.putAndArchive("c");
    await node.restart();
    await expect.poll(() => namesWith("/log/", node), POLL).not.toEqual([]);

    expect(await node.restoredKeys("--revision", "5", "--bump-revision", "0")).toEqual([
      "a",
      "first",
    ]);
    const { stdout } = await node.run("backup", "drill", node.target, "-o", "json");
    expect(JSON.parse(stdout)).toMatchObject({
      revision: 7,
      earlierRevision: expect.toBeOneOf([2, 3, 4, 5, 6]),
    });
  });

  test("is not replaced by that of a node that was wiped", async (context) => {
    const node = await BackedUpNode.start(context, newTarget(kind, context));
    await node.putAndArchive("a", "b");

    const [abandonCluster] = (await readHistories(openBackupStore(node.target))).map(
      (one) => one.cluster,
    );

    await node.restart(async () => {
      await node.process.wipe();
      const { config, configPath } = node.cluster;
      const backup = config.backup && { ...config.backup, abandonCluster };
      await writeFile(configPath, formatClusterConfig({ ...config, backup }));
    });

    await expect.poll(() => namesWith("/snapshots/", node), POLL).toHaveLength(2);
    const [old = "", ...others] = await offeredClusters(node);
    expect(others).toHaveLength(1);
    expect(await node.restoredKeys("--cluster", old)).toEqual(["a", "b"]);
    await node.untilEvent("backup-of-other-cluster");
  });

  test("keeps both histories after the data directory went back in time", async (context) => {
    const node = await BackedUpNode.start(context, newTarget(kind, context));
    const { data } = node.process;
    await node.putAndArchive("base");
    await node.restart(() => cp(data, `${data}.copy`, { recursive: true }));
    await node.putAndArchive("old1", "old2", "old3");

    await node.restart(() => node.process.wipe().then(() => rename(`${data}.copy`, data)));

    await node.untilEvent("backup-diverged");
    await node.putAndArchive("new1");
    const [old = "", current = ""] = await offeredClusters(node);
    expect(await node.restoredKeys("--cluster", old)).toEqual(["base", "old1", "old2", "old3"]);
    expect(await node.restoredKeys("--cluster", current)).toEqual(["base", "new1"]);
    expect(await node.run("backup", "drill", node.target)).toMatchObject({ code: 0 });
  });

  test("reports a lost object, and gets a new snapshot", async (context) => {
    const node = await BackedUpNode.start(context, newTarget(kind, context));
    await node.putAndArchive("a");
    await node.putAndArchive("b");
    const status = async () => {
      const { code, stdout } = await node.run("backup", "status", node.target, "-o", "json");
      return { code, ...JSON.parse(stdout) };
    };
    const lost =
      (await namesWith("/recent/", node)).find((name) => objectOf(name)?.revision === 2) ?? "";

    node.process.pause();
    await openBackupStore(node.target).remove(lost);
    const withGap = await status();
    node.process.resume();

    expect(withGap).toMatchObject({
      code: 3,
      isComplete: false,
    });
    await node.untilEvent("backup-damaged");
    await expect
      .poll(status, POLL)
      .toMatchObject({ code: 0, restorable: [expect.anything(), expect.anything()] });
    expect(await node.findings()).toContain("backup-error");
    expect(await node.restoredKeys()).toEqual(["a", "b"]);
  });
});

test.concurrent.for(KINDS)(
  "a backup in %s catches up after the target has rejected writes for a minute",
  { timeout: TEST_MS },
  async (kind, context) => {
    const { expect } = context;
    const bucket = newTarget(kind, context);
    const proxy = bucket === undefined ? undefined : await proxyOf(bucket, context);
    const node = await BackedUpNode.start(context, proxy?.target);
    const setRejecting = async (isRejecting: boolean): Promise<void> => {
      if (proxy !== undefined) return proxy.setRejecting(isRejecting);
      const path = fileURLToPath(node.target);
      await (isRejecting ? rename(path, `${path}.away`) : rename(`${path}.away`, path));
    };
    await node.putAndArchive("before");

    await setRejecting(true);
    const during = await node.put("during");
    await expect
      .poll(() => node.gauge("lag_seconds"), { timeout: 90_000, interval: 1_000 })
      .toBeGreaterThan(60);
    expect(await node.findings()).toContain("backup");
    const at = new Date(Date.now() - 30_000).toISOString();
    const last = await node.put("late");
    await setRejecting(false);

    await untilArchived(node.target, last);
    await expect.poll(() => node.gauge("lag_seconds"), POLL).toBeLessThan(2);
    await expect.poll(() => node.gauge("failing"), POLL).toBe(0);
    expect(await node.restoredKeys("--revision", String(during))).toEqual(["before", "during"]);
    expect((await node.restore("--at", at)).stderr).toMatch(/NOT_RESTORABLE.*--revision/);
    expect(await node.run("backup", "drill", node.target)).toMatchObject({ code: 0 });
  },
);

test.concurrent.for([
  ["uploads in parts", /^POST .*\?uploads/, "backup-job-failed"],
  ["the reads of a drill", /^GET [^?]*\/hashes\//, "restore-drill-failed"],
] as const)(
  "a target that rejects only %s raises the alert",
  { timeout: TEST_MS },
  async ([, rejected, event], context) => {
    const isRejected = ({ method, url }: IncomingMessage) => rejected.test(`${method} ${url}`);
    const proxy = await proxyOf(newTarget("S3", context) ?? "", context, isRejected);
    proxy.setRejecting(true);

    const node = await BackedUpNode.start(context, proxy.target);

    await context.expect
      .poll(() => node.gauge("failing"), { timeout: 150_000, interval: 1_000 })
      .toBe(1);
    await node.untilEvent(event);
  },
);

test.concurrent("a leader removes the remains of an upload, and saves the snapshot again", async (context) => {
  const node = await BackedUpNode.start(context);
  const store = openBackupStore(node.target);
  const [snapshot = ""] = await namesWith("/snapshots/", node);

  await node.restart(async () => {
    await truncate(join(fileURLToPath(node.target), snapshot), 100);
    for (const later of await namesWith("/hashes/", node)) await store.remove(later);
  });

  await node.untilEvent("failed-upload-removed");
  await node.putAndArchive("a");
  context.expect(await node.run("backup", "drill", node.target)).toMatchObject({ code: 0 });
});

/** Forwards requests to the server of a target, and can reject some of them. */
async function proxyOf(
  target: string,
  { onTestFinished }: TestContext,
  isRejected = ({ method }: IncomingMessage) => method !== "GET",
) {
  const endpoint = new URL(target).searchParams.get("endpoint") ?? "";
  let rejects = false;
  const proxy = createServer((incoming, response) => {
    const { method, headers, url } = incoming;
    if (rejects && isRejected(incoming)) return void response.writeHead(503).end();
    const forwarded = request(`${endpoint}${url}`, { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    incoming.pipe(forwarded.on("error", () => response.destroy()));
  });
  onTestFinished(() => proxy.close().closeAllConnections());
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return {
    target: target.replace(endpoint, `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`),
    setRejecting(isRejecting: boolean): void {
      rejects = isRejecting;
    },
  };
}
