import {
  connectAdmin,
  EtcdEndpoint,
  type Holdfast,
  type KeyspaceSettings,
  NodeAccess,
  RequestError,
} from "@holdfast/client";
import { type Cluster, eventually } from "@holdfast/testkit";
import { UniqueWrites } from "./unique-writes.ts";

/** What separates the data of tenants. With prefixes, all use the keyspace `default`. */
export type Separation = "keyspaces" | "prefixes";

const WITHIN_MS = 120_000;
const WRITERS = 4;

/** Applications that share a cluster. */
export class Tenants implements AsyncDisposable {
  readonly #cluster: Cluster;
  readonly #separation: Separation;
  readonly #loads: { readonly keyspace: string; readonly writes: UniqueWrites }[] = [];

  constructor(cluster: Cluster, separation: Separation) {
    this.#cluster = cluster;
    this.#separation = separation;
  }

  /** Adds a tenant without load. Returns the name of its keyspace. */
  async add(name: string, settings?: KeyspaceSettings): Promise<string> {
    if (this.#separation === "prefixes") return "default";
    await using store = await this.connect("default");
    await store.keyspaces.create(name, settings).catch((failure: unknown) => {
      // On a busy machine, the first election can take longer than a node waits for it.
      if (!(failure instanceof RequestError && failure.outcome === "unknown")) throw failure;
      return eventually(async () => (await store.keyspaces.describe(name)).leader, {
        within: WITHIN_MS,
      });
    });
    return name;
  }

  /** Adds tenants that each write new keys at a steady rate. */
  async addWriting(tenants: number, perSecond: number): Promise<void> {
    const names = Array.from({ length: tenants }, (_, at) => `tenant-${at + 1}`);
    const keyspaces = await Promise.all(names.map((name) => this.add(name)));
    for (const [at, keyspace] of keyspaces.entries()) {
      const writes = new UniqueWrites(`${names[at]}/`, { perSecond });
      this.#loads.push({ keyspace, writes });
      await writes.addSdk(this.#cluster, WRITERS, { keyspace, callTimeoutMs: WITHIN_MS });
    }
  }

  connect(keyspace: string): Promise<Holdfast> {
    return this.#cluster.connect({ keyspace, callTimeoutMs: WITHIN_MS });
  }

  /**
   * The durations of the acknowledged writes that began after a time of `performance.now()`, in ms.
   */
  durations(from = 0): number[] {
    return this.#loads
      .flatMap(({ writes }) => writes.acknowledged)
      .filter(({ startedAt }) => startedAt >= from)
      .map(({ startedAt, acknowledgedAt }) => acknowledgedAt - startedAt);
  }

  /**
   * Counts for each node how many writing tenants it stores and leads, as their Raft groups say.
   */
  async perNode(): Promise<{ readonly replicas: number[]; readonly leaders: number[] }> {
    const groups = this.#loads.map(async ({ keyspace }) => {
      using admin = connectAdmin(this.#cluster.endpoints, { keyspace });
      const members = await admin.members({ timeoutMs: WITHIN_MS });
      using endpoint = new EtcdEndpoint(
        this.#cluster.node("n1").client,
        new NodeAccess({ keyspace }),
      );
      const leader = await eventually(async () => {
        const status = await endpoint.status({ timeoutMs: WITHIN_MS });
        return status.kind === "up" && members.find(({ id }) => id === status.leaderId);
      });
      return members.map(({ id, name }) => ({ name, isLeader: id === leader.id }));
    });
    const members = (await Promise.all(groups)).flat();
    const nodes = this.#cluster.nodes.map(({ id }) => members.filter(({ name }) => name === id));
    return {
      replicas: nodes.map(({ length }) => length),
      leaders: nodes.map((own) => own.filter(({ isLeader }) => isLeader).length),
    };
  }

  /** Stops the writes, and looks for each acknowledged one. */
  async finish(): Promise<{ readonly found: string; readonly isCorrect: boolean }> {
    await this[Symbol.asyncDispose]();
    let [acknowledged, failed, lost] = [0, 0, 0];
    for (const { keyspace, writes } of this.#loads) {
      await using client = await this.connect(keyspace);
      acknowledged += writes.acknowledged.length;
      failed += writes.failed.length;
      lost += (await writes.lost(client)).length;
    }
    const [first] = this.#loads.flatMap(({ writes }) => writes.failed);
    const why = first === undefined ? "" : ` (${first.failure.message})`;
    const found = `${acknowledged.toLocaleString("en")} writes, ${failed} failed${why}, ${lost} lost`;
    return { found, isCorrect: acknowledged > 0 && failed + lost === 0 };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#loads.map(({ writes }) => writes.stop()));
  }
}

/** Whether the counts differ by at most one. */
export function isEven(counts: readonly number[]): boolean {
  return Math.max(...counts) - Math.min(...counts) <= 1;
}

/**
 * Waits until all named keyspaces are healthy, and their replicas and leaders are spread evenly.
 */
export async function untilBalanced(cluster: Cluster): Promise<void> {
  await using store = await cluster.connect();
  const isSpread = (names: readonly (string | undefined)[]): boolean =>
    isEven(cluster.nodes.map(({ id }) => names.filter((name) => name === id).length));
  await eventually(
    async () => {
      const all = await store.keyspaces.list();
      const isHealthy = all.every(({ health }) => health === "healthy");
      return (
        isHealthy &&
        isSpread(all.flatMap(({ nodes }) => nodes)) &&
        isSpread(all.map(({ leader }) => leader))
      );
    },
    { within: WITHIN_MS, what: "an even spread of the keyspaces" },
  );
}
