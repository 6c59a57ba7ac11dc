import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { openBackupStore, readHistories } from "@holdfast/backup";
import { type Holdfast, UnrecoverableError } from "@holdfast/client";
import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { NO_JOBS, untilCounts } from "../support/job-counts.ts";
import { BackedUpNode, WITHIN_MS } from "./backed-up-node.ts";

/** Goes into a value file. */
const LARGE = randomBytes(75_000).toString("base64");

/** Waits until the backup has all entries so far, and returns the time of the last one. */
async function archivedAt(node: BackedUpNode): Promise<string> {
  const status = await node.process.status();
  if (status.kind === "down") throw new Error(status.reason);
  const time = await eventually(
    async () => {
      const { newest } = (await readHistories(openBackupStore(node.target)))[0] ?? {};
      return newest && newest.last >= status.raftAppliedIndex && newest.time;
    },
    { within: WITHIN_MS, what: "the jobs are in the backup" },
  );
  return new Date(time).toISOString();
}

async function drain(store: Holdfast, name: string, left: object): Promise<readonly unknown[]> {
  const payloads: unknown[] = [];
  await using _worker = store.queue(name).work(({ payload }) => void payloads.push(payload));
  await untilCounts(store.queue(name), left);
  return payloads;
}

test("backups keep jobs of all states although no revision shows them, and exports say that they do not", async (context) => {
  const node = await BackedUpNode.start(context);
  await using store = await node.cluster.connect({ callTimeoutMs: WITHIN_MS });
  const queue = store.queue("jobs");
  await queue.add(LARGE, { id: "dead" });
  await queue.add("running", { group: "g" });
  await queue.add(LARGE, { group: "g" });
  await queue.add("delayed", { delayMs: 3_600_000 });
  const worker = queue.work(
    async ({ id, signal }) => {
      if (id === "dead") throw new UnrecoverableError("bad");
      await new Promise((end) => signal.addEventListener("abort", end));
    },
    { ttlSeconds: 2, onError: () => undefined },
  );
  await untilCounts(queue, { ready: 1, running: 1, delayed: 1, dead: 1 });
  const time = await archivedAt(node);
  const [saved, etcd] = ["saved", "etcd"].map((name) => join(node.cluster.directory, name)) as [
    string,
    string,
  ];
  expect(await node.run("snapshot", "save", saved)).toMatchObject({ code: 0, stderr: "" });
  const omissions = await Promise.all([
    node.run("kv", "export", "-"),
    node.run("snapshot", "export", saved, etcd),
    node.run("backup", "restore-keys", saved, "--prefix", "j"),
    node.run("kv", "export", "-", "--prefix", "other"),
  ]);
  expect(omissions.map(({ code, stderr }) => `${code} ${stderr}`)).toMatchInlineSnapshot(`
    [
      "0 exported 0 keys at revision 1
    warning: the export omits 4 jobs in 1 queue (jobs): holdfast snapshot save includes them
    ",
      "0 warning: the export omits 4 jobs in 1 queue (jobs): etcd has no queues, so let the workers finish them, and export a new snapshot
    ",
      "0 warning: the restore omits 4 jobs in 1 queue (jobs): holdfast backup restore-keyspace and restore-cluster include them
    ",
      "0 exported 0 keys at revision 1
    ",
    ]
  `);
  await worker.close({ timeoutMs: 0 });
  await queue.clear();
  await queue.add("later");
  await archivedAt(node);

  const expectAllStates = async (restored: Holdfast): Promise<void> => {
    expect(await drain(restored, "jobs", { delayed: 1, dead: 1 })).toEqual(["running", LARGE]);
    expect(await Array.fromAsync(restored.queue("jobs").dead())).toMatchObject([
      { payload: LARGE },
    ]);
  };
  await Promise.all([
    node.withRestored(["--at", time], expectAllStates),
    node.withRestored([], async (latest) => {
      expect(await latest.queue("jobs").counts()).toEqual({ ...NO_JOBS, ready: 1, dead: 1 });
    }),
  ]);
  expect(await node.run("backup", "drill", node.target)).toMatchObject({ code: 0 });
}, 120_000);
