import {
  type Acknowledged,
  type FailedWrite,
  KeyWorkload,
  recordHistory,
  UniqueWrites,
} from "@holdfast/chaos";
import type { HistoryRecorder } from "@holdfast/checker";
import { type EndpointHash, EtcdEndpoint, type NodeUp } from "@holdfast/client";
import { type Cluster, eventually, type NodeProcess } from "@holdfast/testkit";
import { expect } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { WatchedCounter } from "./watched-counter.ts";

/** Limited, because other tests run on this machine. */
const LOAD = { perSecond: 100 };
const HASH_MS = 5000;
const WITHIN_MS = 20_000;

/**
 * Clients of several kinds that use a cluster during a fault. {@link check} checks their results
 * afterwards: no acknowledged write is lost, all nodes have the same data, no read returned an
 * outdated value, and the history is linearizable.
 */
export class CheckedLoad implements AsyncDisposable {
  readonly history: HistoryRecorder;
  readonly writes: UniqueWrites;
  readonly counter: WatchedCounter;
  readonly #cluster: Cluster;
  readonly #contended: KeyWorkload;

  private constructor(
    cluster: Cluster,
    load: Pick<CheckedLoad, "history" | "writes" | "counter"> & { readonly contended: KeyWorkload },
  ) {
    this.#cluster = cluster;
    this.history = load.history;
    this.writes = load.writes;
    this.counter = load.counter;
    this.#contended = load.contended;
  }

  /**
   * Starts SDK clients, which choose their nodes, and etcd clients for every node. No keys with the
   * prefix may exist.
   */
  static async begin(prefix: string, cluster: Cluster): Promise<CheckedLoad> {
    const history = recordHistory();
    const writes = new UniqueWrites(`${prefix}/written/`, { history, ...LOAD });
    const contended = new KeyWorkload(`${prefix}/contended/`, history, LOAD);
    const counter = await WatchedCounter.start(`${prefix}/counter`, history, cluster);
    const load = new CheckedLoad(cluster, { history, writes, counter, contended });
    for (const node of cluster.nodes) {
      await writes.addSdk(cluster, 1);
      await contended.addSdk(cluster, 1);
      writes.addEtcd(node, 1);
      contended.addEtcd(node, 1);
    }
    await writes.untilMore(20);
    return load;
  }

  /**
   * Failed writes of SDK clients. They can switch to another node, so no write should fail while
   * there is a majority.
   */
  get sdkFailures(): readonly FailedWrite[] {
    return this.writes.failed.filter(({ node }) => node === undefined);
  }

  /** The longest time until a write of an SDK client was acknowledged, in ms. */
  get slowestSdkWriteMs(): number {
    const bySdk = this.writes.acknowledged.filter(({ node }) => node === undefined);
    return Math.max(...bySdk.map(({ startedAt, acknowledgedAt }) => acknowledgedAt - startedAt));
  }

  /**
   * Returns how long after `since` the first new write was acknowledged, in ms. With `except`, only
   * counts writes through the other nodes.
   */
  async nextWriteMs(
    since: number,
    { except }: { readonly except?: NodeProcess } = {},
  ): Promise<number> {
    const isNext = ({ startedAt, node }: Acknowledged): boolean =>
      startedAt >= since && (except === undefined || (node !== undefined && node !== except.id));
    const next = await eventually(() => this.writes.acknowledged.find(isNext), {
      within: WITHIN_MS,
      what: "another acknowledged write",
    });
    return next.acknowledgedAt - since;
  }

  /**
   * Stops the clients, waits until all nodes have the same data, and checks the results. All faults
   * must have ended.
   */
  async check({ atLeast }: { readonly atLeast: number }): Promise<void> {
    await this.#stop();
    await Promise.all(this.#cluster.nodes.map((node) => node.start()));
    await this.#cluster.leader();
    for (const node of this.#cluster.nodes) await caughtUp(this.#cluster, node, performance.now());
    await using client = await this.#cluster.connect();
    await this.#contended.stopAndReadKeys(client);
    expect(await this.writes.lost(client)).toEqual([]);
    expect(this.counter.stale).toEqual([]);
    await expectSameHash(this.#cluster);
    expectLinearizable(this.history, { atLeast });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#stop();
  }

  async #stop(): Promise<void> {
    await Promise.all([this.writes.stop(), this.#contended.stop(), this.counter.stop()]);
  }
}

/** Returns the highest term of all nodes, as soon as all of them answer. */
export async function latestTerm(cluster: Cluster): Promise<number> {
  const terms = await eventually(
    async () => (await Promise.all(cluster.nodes.map(statusOf))).map(({ raftTerm }) => raftTerm),
    { within: WITHIN_MS, what: "the terms of all nodes" },
  );
  return Math.max(...terms);
}

/** Returns the nodes that report themselves as leader, as soon as all nodes answer. */
export async function leaders(cluster: Cluster): Promise<readonly string[]> {
  const all = await eventually(
    () => Promise.all(cluster.nodes.map(async (node) => ({ node, status: await statusOf(node) }))),
    { within: WITHIN_MS, what: "the roles of all nodes" },
  );
  return all.filter(({ status }) => status.isLeader).map(({ node }) => node.id);
}

/** Waits until the node is not leader any more. Returns the time since `since`, in ms. */
export async function stepDownMs(node: NodeProcess, since: number): Promise<number> {
  await eventually(async () => !(await statusOf(node)).isLeader, {
    within: WITHIN_MS,
    what: `${node.id} steps down`,
  });
  return performance.now() - since;
}

/**
 * Waits until the node has applied the same entries as the others. Returns the time since `since`,
 * in ms.
 */
export async function caughtUp(
  cluster: Cluster,
  node: NodeProcess,
  since: number,
): Promise<number> {
  await eventually(async () => (await entriesBehind(cluster, node)) <= 0, {
    within: WITHIN_MS,
    what: `${node.id} has caught up`,
  });
  return performance.now() - since;
}

/**
 * Returns how many entries the node's applied state is behind the others'.
 *
 * @throws Error if a node does not answer
 */
async function entriesBehind(cluster: Cluster, node: NodeProcess): Promise<number> {
  const applied = await Promise.all(cluster.others(node).map(appliedBy));
  return Math.max(...applied) - (await appliedBy(node));
}

/** Waits until `ms` have passed since `since`. */
export async function untilPassed(ms: number, since: number): Promise<void> {
  await eventually(() => performance.now() - since >= ms, { within: ms + WITHIN_MS });
}

async function appliedBy(node: NodeProcess): Promise<number> {
  return (await statusOf(node)).raftAppliedIndex;
}

/** @throws Error if the node does not answer */
async function statusOf(node: NodeProcess): Promise<NodeUp> {
  const status = await node.status();
  if (status.kind === "down") throw new Error(`${node.id} is down: ${status.reason}`);
  return status;
}

/**
 * Checks that all nodes have the same data at the current revision of the first node. Clients may
 * continue to write.
 */
async function expectSameHash(cluster: Cluster): Promise<void> {
  const [first, ...others] = cluster.nodes;
  if (first === undefined) throw new Error("there are no nodes");
  const { hash, revision } = await hashOf(first, 0);
  for (const node of others) {
    const theirs = await eventually(() => hashOf(node, revision), {
      within: WITHIN_MS,
      what: `${node.id} has revision ${revision}`,
    });
    expect({ node: node.id, ...theirs }).toMatchObject({ hash, revision });
  }
}

async function hashOf(node: NodeProcess, revision: number): Promise<EndpointHash> {
  const endpoint = new EtcdEndpoint(node.client);
  try {
    return await endpoint.hashKv(revision, { timeoutMs: HASH_MS });
  } finally {
    endpoint.close();
  }
}
