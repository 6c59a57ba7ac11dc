import { STARTS_WITHIN_MS } from "@holdfast/testkit";
import { Etcd3 } from "etcd3";
import {
  type Cluster,
  type ClusterOptions,
  eventually,
  type NodeProcess,
  startCluster,
} from "holdfast/testing";
import { afterAll, beforeAll, expect } from "vitest";

const ERROR_LEVELS: ReadonlySet<unknown> = new Set(["error", "fatal"]);
/** Matches decimal ids of members and clusters. Logs must write them in hexadecimal. */
const DECIMAL_ID = /[:[,]\d{15,}[,\]}]/;
const CATCHES_UP_WITHIN_MS = 15_000;

export interface SharedClusterOptions extends ClusterOptions {
  /** Whether the nodes may log errors. */
  readonly expectsErrors?: boolean;
}

/**
 * Starts one cluster for all tests of a file, because this takes longer than most tests. A test
 * that stops nodes calls {@link repair} at its end. Prefer {@link workerCluster} if the tests only
 * use keys and leases.
 *
 * The file fails if a node logs an error or a decimal id.
 *
 * `given` is a function if the options depend on earlier hooks. If it returns `undefined`, no
 * cluster is started, and the tests must be skipped.
 */
export function sharedCluster(
  given: SharedClusterOptions | (() => SharedClusterOptions | undefined) = {},
): () => Cluster {
  let cluster: Cluster | undefined;
  const current = (): Cluster => {
    if (cluster === undefined) throw new Error("the file's cluster did not start");
    return cluster;
  };
  let options: SharedClusterOptions | undefined;
  beforeAll(async () => {
    options = typeof given === "function" ? given() : given;
    // Unless a test needs faults, the nodes run as they do in production.
    if (options !== undefined) cluster = await startCluster({ enableFaults: false, ...options });
  });
  afterAll(async () => {
    const lines = cluster === undefined ? [] : await linesLogged(cluster);
    await cluster?.stop();
    expectCleanLog(lines, options?.expectsErrors);
  });
  return current;
}

/**
 * The clusters of this worker by their sizes, while no file uses them. They end with the worker.
 */
const unused = new Map<number, Cluster>();

/**
 * Like {@link sharedCluster}, but the later files of the same worker get the cluster too. Each file
 * starts without keys and leases, but at any revision, and with history that may be compacted. The
 * tests must not change members, users or keyspaces.
 */
export function workerCluster({ nodes = 3 }: { readonly nodes?: number } = {}): () => Cluster {
  let cluster: Cluster | undefined;
  beforeAll(async () => {
    cluster = unused.get(nodes) ?? (await startCluster({ nodes, enableFaults: false }));
    unused.delete(nodes);
  });
  afterAll(async () => {
    if (cluster === undefined) return;
    try {
      expectCleanLog(await linesLogged(cluster));
      await clear(cluster);
      unused.set(nodes, cluster);
    } catch (error) {
      await cluster.stop();
      throw error;
    }
  });
  return () => {
    if (cluster === undefined) throw new Error("the worker's cluster did not start");
    return cluster;
  };
}

async function clear(cluster: Cluster): Promise<void> {
  await cluster.heal();
  await repair(cluster);
  const etcd = new Etcd3({ hosts: cluster.endpoints.map((address) => `http://${address}`) });
  try {
    const { leases } = await etcd.leaseClient.leaseLeases();
    // A lease may expire first.
    await Promise.allSettled(leases.map(({ ID }) => etcd.leaseClient.leaseRevoke({ ID })));
    await etcd.delete().all();
  } finally {
    etcd.close();
  }
  await untilAllCaughtUp(cluster);
}

function expectCleanLog(lines: readonly string[], expectsErrors = false): void {
  const errors = expectsErrors ? [] : lines.filter(isError);
  // With the first line in the message, the summary of a run shows the cause.
  expect(errors, `a node logged ${errors[0]}`).toEqual([]);
  expect(lines.filter((line) => DECIMAL_ID.test(line))).toEqual([]);
}

/** Starts the stopped nodes and waits until all nodes have the same data. */
export async function repair(cluster: Cluster): Promise<void> {
  await Promise.all(cluster.nodes.map((node) => node.start()));
  await cluster.leader();
  await untilAllCaughtUp(cluster);
}

/** Waits until all nodes have applied the same entries. */
export async function untilAllCaughtUp(cluster: Cluster): Promise<void> {
  await eventually(() => Promise.all(cluster.nodes.map(appliedBy)), {
    within: STARTS_WITHIN_MS,
    what: "a response of each node",
  });
  await eventually(
    async () => {
      const all = await Promise.all(cluster.nodes.map((node) => appliedBy(node)));
      if (all.some((one) => one !== all[0])) throw new Error(all.join("; "));
      return true;
    },
    { within: CATCHES_UP_WITHIN_MS, what: "the same applied index and revision on all nodes" },
  );
}

async function appliedBy(node: NodeProcess): Promise<string> {
  const status = await node.status();
  if (status.kind === "down") throw new Error(`${node.id} is down: ${status.reason}`);
  return `index ${status.raftAppliedIndex}, revision ${status.revision}`;
}

async function linesLogged(cluster: Cluster): Promise<readonly string[]> {
  const logs = await Promise.all(cluster.nodes.map((node) => node.logs()));
  return logs.flatMap((log) => log.split("\n"));
}

/** Whether a line is a log line of level error or higher, or not a log line. */
function isError(line: string): boolean {
  if (line.trim() === "") return false;
  if (!line.startsWith("{")) return true;
  const { level } = JSON.parse(line) as { readonly level?: unknown };
  return ERROR_LEVELS.has(level);
}
