import { execFile } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { eventually, type NodeProcess, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { divergedMember } from "../experiment.ts";
import { UniqueWrites } from "../load/unique-writes.ts";
import { count, type Shown } from "../practice.ts";

const WRITES = 3_000;
const WRITES_PER_SECOND = 500;
const DAY_MS = 24 * 3_600_000;
const LOSS_MS_MAX = 1_000;
const BACK_MS_MAX = 15_000;
const LIMIT_MS = 60_000;

/**
 * Deletes all nodes with their data while clients write, and creates the cluster again from its
 * continuous backup.
 */
export async function showBackup(print: (line: string) => void): Promise<Shown> {
  await using place = await temporaryDirectory();
  const target = pathToFileURL(join(place.path, "backup")).href;
  const backup = { target, snapshotEveryMs: DAY_MS, retentionMs: DAY_MS, drillEveryMs: DAY_MS };
  await using cluster = await startCluster({ backup });
  const [first] = cluster.nodes;
  if (first === undefined) throw new Error("there are no nodes");
  await eventually(() => isRestorable(first, target), {
    within: LIMIT_MS,
    what: "the backup has a snapshot",
  });
  await using writes = new UniqueWrites("orders/", { perSecond: WRITES_PER_SECOND });
  await writes.addSdk(cluster, 20);
  print(`write ${count(WRITES)} keys`);
  await writes.untilMore(WRITES);

  print("delete all nodes while clients write");
  const lostAt = performance.now();
  await Promise.all(cluster.nodes.map((node) => node.kill()));
  const stopped = writes.stop();
  await Promise.all(cluster.nodes.map((node) => node.wipe()));
  print("restore the cluster from its continuous backup");
  await holdfast(first, "backup", "restore-cluster", target, "--config", cluster.configPath);
  await Promise.all(cluster.nodes.map((node) => node.start()));
  await cluster.leader({ within: LIMIT_MS });
  await using client = await cluster.connect({ callTimeoutMs: LIMIT_MS });
  await eventually(() => client.get("orders/1"), {
    within: LIMIT_MS,
    what: "the restored keys can be read",
  });
  const backMs = performance.now() - lostAt;
  await stopped;
  const missing = new Set(await writes.lost(client));
  const lossMs = writes.acknowledged
    .filter(({ key }) => missing.has(key))
    .reduce((most, { acknowledgedAt }) => Math.max(most, lostAt - acknowledgedAt), 0);
  const difference = await divergedMember(cluster);
  const restored = writes.acknowledged.length - missing.size;
  return {
    did: "delete all nodes and their data while clients write, and restore the cluster from its continuous backup",
    found: `${count(restored)} of ${count(writes.acknowledged.length)} writes were restored, all but those from the last ${count(lossMs)} ms; ${difference ?? "all nodes have the same data"}`,
    isCorrect: restored > 0 && difference === undefined,
    budgets: [
      { what: "age of the oldest lost write", ms: lossMs, limitMs: LOSS_MS_MAX },
      { what: "until all keys can be read", ms: backMs, limitMs: BACK_MS_MAX },
    ],
    outcomes: [],
  };
}

async function isRestorable(node: NodeProcess, target: string): Promise<boolean> {
  return holdfast(node, "backup", "status", target).then(
    () => true,
    () => false,
  );
}

/** Runs the `holdfast` program that the node uses. */
export async function holdfast(
  { command }: NodeProcess,
  ...args: readonly string[]
): Promise<void> {
  await promisify(execFile)(process.execPath, [command, ...args]);
}
