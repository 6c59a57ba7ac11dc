import type { NodeDescription } from "@holdfast/client";
import { type Cluster, eventually, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { operate, voterNames } from "../operations/operator.ts";
import { masked } from "../support/masked.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { fillForSnapshot, SLOW_SNAPSHOTS } from "../support/slow-snapshot.ts";

const MIB = 1024 * 1024;
const SECONDS = 12;
/** Bytes received, total bytes and rate. */
const PROGRESS = String.raw`(?=.*\d\d\.\d MiB)(?=.*iB/s)(.*\d [KM]iB){3}.*`;
const AMOUNTS = /[\d.]+ [KM]iB|(1 min )?\d+ s\b/g;

function inBackground(cluster: Cluster, ...args: readonly string[]): RunningCommand {
  return new RunningCommand(["--endpoints", cluster.endpoints.join(","), ...args]);
}

/** The first line about a transfer with all its numbers, masked. */
function progressIn(output: string, receiver: string): string {
  const [line = ""] = new RegExp(`^(?=.*${receiver})${PROGRESS}$`, "m").exec(output) ?? [];
  expect(line).toContain(receiver);
  return masked(line, AMOUNTS, /\bn[1-3]\b/g);
}

/** Repeats `holdfast status` until it has a row for this transfer. Returns its output. */
function untilInStatus(
  cluster: Cluster,
  { receiver, keyspace }: { readonly receiver: string; readonly keyspace: string },
  ...flags: readonly string[]
): Promise<string> {
  const row = new RegExp(`^${receiver} +n\\d +${keyspace} +${PROGRESS}$`, "m");
  return eventually(
    async () => {
      const { stdout } = await holdfast([
        "--endpoints",
        cluster.endpoints.join(","),
        "status",
        ...flags,
      ]);
      if (!row.test(stdout)) throw new Error(stdout);
      return stdout;
    },
    { within: 30_000, what: `the transfer to ${receiver} in the status` },
  );
}

test("status and member apply show the snapshot that a new member receives", async () => {
  await using cluster = await startCluster({ limits: SLOW_SNAPSHOTS });
  await using store = await cluster.connect();
  await fillForSnapshot(store, SECONDS);
  await (await cluster.addNode()).start();

  await using apply = inBackground(cluster, "member", "apply", cluster.configPath);

  const status = await untilInStatus(cluster, { receiver: "n4", keyspace: "default" });
  expect(status.split("\n")[0]?.split("; ").at(-1)).toMatchInlineSnapshot(
    `"n4 is receiving a snapshot"`,
  );
  expect(status.match(/iB\/s/g)).toHaveLength(1);
  const nodes = JSON.parse(await operate(cluster, "status", "-o", "json")) as {
    readonly holdfast: NodeDescription;
  }[];
  const transfer = {
    keyspace: "default",
    sender: (await cluster.leader()).id,
    receiver: "n4",
    bytes: expect.any(Number),
    totalBytes: expect.toSatisfy((bytes: number) => bytes > SECONDS * MIB),
    bytesPerSecond: expect.any(Number),
  };
  // Both ends report it.
  expect(nodes.flatMap((node) => node.holdfast.snapshotTransfers)).toEqual([transfer, transfer]);
  expect(await apply.exited).toBe(0);
  expect(progressIn(apply.stdout, "n4")).toMatchInlineSnapshot(
    `"n4 is receiving a snapshot from …: … of …, …/s, … left"`,
  );
  expect(await operate(cluster, "status")).not.toContain("iB/s");
});

test("status and member drain show the snapshot of a keyspace that moves", async () => {
  await using cluster = await startCluster({ nodes: 4, limits: SLOW_SNAPSHOTS });
  await using store = await cluster.connect();
  const spare = "n4";
  await operate(cluster, "member", "drain", spare);
  await store.keyspaces.create("shop");
  await fillForSnapshot(store.keyspace("shop"), SECONDS);
  await operate(cluster, "member", "drain", spare, "--undo");

  await using drain = inBackground(cluster, "member", "drain", "n1");

  const transfer = { receiver: spare, keyspace: "shop" };
  await untilInStatus(cluster, transfer);
  await untilInStatus(cluster, transfer, "--keyspace", "shop");
  expect(await drain.exited).toBe(0);
  expect(progressIn(drain.stdout, spare)).toMatchInlineSnapshot(
    `"n4 is receiving a snapshot of shop from …: … of …, …/s, … left"`,
  );
});

test("member apply waits for a snapshot that takes more than a minute", {
  tags: "release",
  timeout: 300_000,
}, async () => {
  await using cluster = await startCluster({ limits: SLOW_SNAPSHOTS });
  await using store = await cluster.connect();
  await fillForSnapshot(store, 75);
  const node = await cluster.addNode();
  // Unlike the learner that member apply adds, this one is promoted by the leader.
  await operate(cluster, "member", "add", node.id, "--peer", node.peer);
  await node.start();

  await operate(cluster, "member", "apply", cluster.configPath);

  expect(await voterNames(cluster)).toEqual(["n1", "n2", "n3", "n4"]);
});

test("member drain waits for a voter whose snapshot takes more than a minute", {
  tags: "release",
  timeout: 300_000,
}, async () => {
  await using cluster = await startCluster({ limits: SLOW_SNAPSHOTS });
  await cluster.kill("n3");
  await using store = await cluster.connect();
  await fillForSnapshot(store, 75);
  await cluster.restart("n3");
  await untilInStatus(cluster, { receiver: "n3", keyspace: "default" });

  const output = await operate(cluster, "member", "drain", "n1");

  expect(output).toMatch(/^(?=.*\bn3\b)(?=.*75\.\d MiB)/m);
});
