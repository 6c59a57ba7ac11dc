import {
  type Acknowledged,
  Experiment,
  type FailedWrite,
  type UniqueWrites,
} from "@holdfast/chaos";
import type { NodeUp } from "@holdfast/client";
import { type Cluster, eventually, type NodeProcess } from "@holdfast/testkit";
import { expect } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { WatchedCounter } from "./watched-counter.ts";

/** Limited, because other tests run on this machine. */
const WRITES_PER_SECOND = 100;
const WITHIN_MS = 20_000;

/**
 * An experiment with clients of several kinds, on a cluster that outlives it. {@link check} checks
 * it afterwards: no acknowledged write is lost, all nodes have the same data, no read returned an
 * outdated value, and the history is linearizable.
 */
export class CheckedLoad implements AsyncDisposable {
  readonly experiment: Experiment;
  readonly writes: UniqueWrites;
  readonly #counter: WatchedCounter;

  private constructor(experiment: Experiment, counter: WatchedCounter) {
    this.experiment = experiment;
    this.writes = experiment.writes;
    this.#counter = counter;
  }

  /**
   * Starts SDK clients, which choose their nodes, and etcd clients for every node. No keys with the
   * prefix may exist.
   */
  static async begin(prefix: string, cluster: Cluster): Promise<CheckedLoad> {
    const experiment = await Experiment.on(cluster, {
      prefix: `${prefix}/`,
      writesPerSecond: WRITES_PER_SECOND,
      pinnedTo: cluster.nodes,
    });
    const counter = await WatchedCounter.start(`${prefix}/counter`, experiment.history, cluster);
    return new CheckedLoad(experiment, counter);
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
    const { cluster, history } = this.experiment;
    await this[Symbol.asyncDispose]();
    await Promise.all(cluster.nodes.map((node) => node.start()));
    await cluster.leader();
    for (const node of cluster.nodes) await caughtUp(cluster, node, performance.now());
    const { lost, violation } = await this.experiment.finish();
    // Unlike the experiment, this check rejects a short history, and saves an illegal one.
    expectLinearizable(history, { atLeast });
    expect([lost, violation, this.#counter.stale]).toEqual([0, undefined, []]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.experiment.stop(), this.#counter.stop()]);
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
