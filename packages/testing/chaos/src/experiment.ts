import { messageOf } from "@holdfast/base";
import { checkKeyValueHistory, type HistoryRecorder } from "@holdfast/checker";
import { EtcdEndpoint } from "@holdfast/client";
import {
  type ClusterOptions,
  eventually,
  Cluster as LocalCluster,
  type NodeProcess,
  startCluster,
} from "@holdfast/testkit";
import { type Fault, withFaults } from "./faults/fault.ts";
import { KeyWorkload } from "./load/key-workload.ts";
import { recordHistory } from "./load/recorded-clients.ts";
import { UniqueWrites } from "./load/unique-writes.ts";
import type { Mark, Outcome, WriteSample } from "./outcome.ts";
import { percentile } from "./percentiles.ts";
import { RoleRecorder } from "./role-recorder.ts";
import type { Target, TargetNode } from "./target.ts";

export interface ExperimentOptions extends ClusterOptions {
  /**
   * Writes of new keys per second. The clients make half as many calls on shared keys. @default 200
   */
  readonly writesPerSecond?: number | undefined;
  /**
   * The outage that the writers must endure, in ms. They wait at least as long as the SDK's
   * default.
   */
  readonly outageMs?: number | undefined;
}

export interface LoadOptions extends Pick<ExperimentOptions, "writesPerSecond" | "outageMs"> {
  /** The prefix of all keys of the load. The cluster must have no such key yet. */
  readonly prefix: string;
  /**
   * For each of these nodes, the load has etcd clients that use only that node, and as many clients
   * of the SDK. They replace the usual clients, and use the shared keys at the full rate.
   */
  readonly pinnedTo?: readonly NodeProcess[];
}

/** Enough that a single stalled connection does not look like an outage. */
const CONNECTIONS = 4;
const LOOPS_PER_CONNECTION = 8;
const WRITES_PER_SECOND = 200;
/** A cluster on a busy machine needs many seconds after its last node has started. */
const SETTLED_WITHIN_MS = 60_000;
const HASH_MS = 10_000;
const SDK_TIMEOUT_MS = 5_000;

/**
 * Runs faults on a cluster under load, and records all calls of its clients. Scenarios, practices
 * and the tests' rounds of random faults use it.
 *
 * Some clients write new keys, so that a lost write is found. Others read, write and swap a few
 * shared keys, so that the checker finds an outdated read. By default all use the SDK, which
 * repeats calls during an election.
 */
export class Experiment<Cluster extends Target = LocalCluster> implements AsyncDisposable {
  readonly cluster: Cluster;
  readonly writes: UniqueWrites;
  readonly startedAt: number;
  readonly #keys: KeyWorkload;
  readonly history: HistoryRecorder;
  readonly #roles: RoleRecorder;
  readonly #marks: Mark[] = [];

  private constructor(
    cluster: Cluster,
    { writesPerSecond = WRITES_PER_SECOND, prefix, pinnedTo }: LoadOptions,
  ) {
    this.cluster = cluster;
    this.history = recordHistory();
    this.writes = new UniqueWrites(`${prefix}written/`, {
      history: this.history,
      perSecond: writesPerSecond,
    });
    this.#keys = new KeyWorkload(`${prefix}shared/`, this.history, {
      perSecond: pinnedTo ? writesPerSecond : writesPerSecond / 2,
    });
    this.startedAt = performance.now();
    this.#roles = new RoleRecorder(cluster, this.startedAt);
  }

  /** Starts a cluster on this machine, and its load. */
  static async start(options: ExperimentOptions = {}): Promise<Experiment> {
    const cluster = await startCluster(options);
    try {
      return await Experiment.on(cluster, { ...options, prefix: "" });
    } catch (error) {
      await cluster.stop();
      throw error;
    }
  }

  /** Starts the load on a cluster. */
  static async on<Cluster extends Target>(
    cluster: Cluster,
    load: LoadOptions,
  ): Promise<Experiment<Cluster>> {
    const experiment = new Experiment(cluster, load);
    try {
      await experiment.#addClients(load);
      await experiment.writes.untilMore(CONNECTIONS * LOOPS_PER_CONNECTION);
      return experiment;
    } catch (error) {
      await experiment.stop();
      throw error;
    }
  }

  /** Time since the start of the load, in ms. */
  get now(): number {
    return performance.now() - this.startedAt;
  }

  /**
   * Marks a moment, or the beginning of a fault, which lasts until the returned function is called.
   */
  mark(text: string): () => void {
    const mark: Mark = { text, from: this.now, to: undefined };
    this.#marks.push(mark);
    return () => {
      mark.to = this.now;
    };
  }

  /** Like {@link withFaults}, but also prints the faults and marks them for the charts. */
  run<Result>(
    faults: readonly Fault[],
    during: () => Promise<Result>,
    print?: (line: string) => void,
  ): Promise<Result> {
    const what = faults.map((fault) => fault.what).join(" and ");
    print?.(`${(this.now / 1000).toFixed(1).padStart(6)} s  ${what}`);
    const end = this.mark(what);
    return withFaults(faults, during).finally(end);
  }

  /** Waits until all nodes run, know the leader, and have applied what the others had applied. */
  async settled(nodes: readonly TargetNode[] = this.cluster.nodes): Promise<void> {
    await this.cluster.leader({ within: SETTLED_WITHIN_MS });
    for (const node of nodes) {
      const others = await Promise.all(
        this.cluster.nodes.filter((other) => other !== node).map(appliedBy),
      );
      const goal = Math.max(0, ...others.filter((index) => index !== undefined));
      await eventually(async () => ((await appliedBy(node)) ?? -1) >= goal, {
        within: SETTLED_WITHIN_MS,
        what: `${node.id} has caught up with the others`,
      });
    }
  }

  /**
   * Stops the load and checks everything, after all faults have ended: no acknowledged write is
   * lost, the calls are linearizable, and all members have the same data.
   */
  async finish(): Promise<Outcome> {
    const durationMs = this.now;
    await this.writes.stop();
    await this.settled();
    await using client = await this.cluster.connect({ callTimeoutMs: SETTLED_WITHIN_MS });
    await this.#keys.stopAndReadKeys(client);
    const lost = await this.writes.lost(client);
    const difference = await divergedMember(this.cluster);
    const roles = this.#roles.stop();
    const { history } = this.history;
    const verdict = checkKeyValueHistory(history);
    const writes = this.#samples();
    const times = writes.filter(({ isFailed }) => !isFailed).map(({ ms }) => ms);
    return {
      durationMs,
      writes,
      acknowledged: this.writes.acknowledged.length,
      failed: this.writes.failed.length,
      lost: lost.length,
      longestGapMs: longestGap(writes, durationMs),
      p50Ms: times.length === 0 ? Number.NaN : percentile(times, 50),
      p99Ms: times.length === 0 ? Number.NaN : percentile(times, 99),
      violation: verdict.kind === "legal" ? difference : verdict.text,
      checked: history.length,
      marks: this.#marks,
      roles,
    };
  }

  /** Stops the load without a check. */
  async stop(): Promise<void> {
    this.#roles.stop();
    await Promise.all([this.writes.stop(), this.#keys.stop()]);
  }

  /** Stops the load, and the cluster if it is on this machine. */
  async [Symbol.asyncDispose](): Promise<void> {
    // Kill the nodes first: the clients then need not wait for responses of nodes with a fault.
    const { cluster } = this;
    await Promise.all([cluster instanceof LocalCluster ? cluster.stop() : undefined, this.stop()]);
  }

  async #addClients({ outageMs = 0, pinnedTo }: LoadOptions): Promise<void> {
    for (const node of pinnedTo ?? []) {
      for (const workload of [this.writes, this.#keys]) {
        await workload.addSdk(this.cluster, 1);
        workload.addEtcd(node, 1);
      }
    }
    if (pinnedTo !== undefined) return;
    // The open circuit breaker lets only calls with their own timeout wait (decision 39).
    const call = outageMs > SDK_TIMEOUT_MS ? { timeoutMs: outageMs + SDK_TIMEOUT_MS } : undefined;
    for (let connection = 0; connection < CONNECTIONS; connection++)
      await this.writes.addSdk(this.cluster, LOOPS_PER_CONNECTION, {}, call);
    await this.#keys.addSdk(this.cluster, CONNECTIONS);
  }

  #samples(): readonly WriteSample[] {
    const { acknowledged, failed } = this.writes;
    const toSample = (isFailed: boolean, startedAt: number, endedAt: number): WriteSample => ({
      at: startedAt - this.startedAt,
      ms: endedAt - startedAt,
      isFailed,
    });
    return [
      ...acknowledged.map((write) => toSample(false, write.startedAt, write.acknowledgedAt)),
      ...failed.map((write) => toSample(true, write.startedAt, write.failedAt)),
    ].sort((a, b) => a.at - b.at);
  }
}

/** The longest time without an acknowledged write, in ms. */
function longestGap(writes: readonly WriteSample[], durationMs: number): number {
  const ends = writes
    .filter(({ isFailed }) => !isFailed)
    .map(({ at, ms }) => at + ms)
    .sort((a, b) => a - b);
  let [longest, last] = [0, 0];
  for (const end of [...ends, durationMs]) {
    longest = Math.max(longest, end - last);
    last = Math.max(last, end);
  }
  return longest;
}

/** The applied index of a node; `undefined` if it does not respond. */
async function appliedBy(node: TargetNode): Promise<number | undefined> {
  const status = await node.status({ timeoutMs: 1000 });
  return status.kind === "up" ? status.raftAppliedIndex : undefined;
}

/**
 * Compares the data of all members at one revision. Returns a description of the first difference.
 */
export async function divergedMember({ nodes }: Target): Promise<string | undefined> {
  let first: { readonly id: string; readonly hash: number; readonly revision: number } | undefined;
  for (const node of nodes) {
    using endpoint = new EtcdEndpoint(node.client);
    const revision = first?.revision ?? 0;
    const found = await eventually(() => endpoint.hashKv(revision, { timeoutMs: HASH_MS }), {
      within: SETTLED_WITHIN_MS,
      what: `${node.id} returns the hash of its data`,
    }).catch((failure: unknown) => messageOf(failure));
    if (typeof found === "string") return found;
    first ??= { id: node.id, hash: found.hash, revision: found.revision };
    if (found.hash !== first.hash)
      return `${node.id} and ${first.id} have different data at revision ${first.revision}`;
  }
  return undefined;
}
