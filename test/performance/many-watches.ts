import { type Cluster, eventually } from "@holdfast/testkit";
import { Etcd3, type Watcher } from "etcd3";

/** The number of watches that a client creates at the same time. */
const AT_ONCE = 100;

/** Watches of one key each, by etcd3 from npm. It uses one stream for each node. */
export class ManyWatches implements AsyncDisposable {
  /** The number of received changes for each key. */
  readonly received = new Map<string, number>();
  #changes = 0;
  readonly #clients: Etcd3[] = [];

  /**
   * Creates `count` watches for the keys `keyOf(0)` and so on, evenly distributed over the nodes.
   */
  static async start(
    cluster: Cluster,
    count: number,
    keyOf: (at: number) => string,
  ): Promise<ManyWatches> {
    const watches = new ManyWatches();
    const { endpoints } = cluster;
    await Promise.all(
      endpoints.map(async (host, node) => {
        const client = new Etcd3({ hosts: [host] });
        watches.#clients.push(client);
        const indices = Array.from({ length: count }, (_, at) => at).filter(
          (at) => at % endpoints.length === node,
        );
        for (let from = 0; from < indices.length; from += AT_ONCE) {
          const keys = indices.slice(from, from + AT_ONCE).map(keyOf);
          await Promise.all(keys.map((key) => watches.#watch(client, key)));
        }
      }),
    );
    return watches;
  }

  /** Waits until the watches have received `count` changes in total. */
  async untilReceived(count: number): Promise<void> {
    await eventually(() => this.#changes >= count, {
      within: 60_000,
      what: `${count} changes`,
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const client of this.#clients) client.close();
  }

  async #watch(client: Etcd3, key: string): Promise<Watcher> {
    const watcher = await client.watch().key(key).create();
    watcher.on("put", () => {
      this.#changes += 1;
      this.received.set(key, (this.received.get(key) ?? 0) + 1);
    });
    return watcher;
  }
}

/**
 * Writes keys without watches, with `inFlight` puts at a time. Returns the number of writes per
 * second.
 */
export async function writesPerSecond(
  cluster: Cluster,
  { count, inFlight }: { readonly count: number; readonly inFlight: number },
): Promise<number> {
  await using client = await cluster.connect();
  const since = performance.now();
  let next = 0;
  const write = async (): Promise<void> => {
    while (next < count) await client.put(`unwatched/${next++}`, "x".repeat(100));
  };
  await Promise.all(Array.from({ length: inFlight }, write));
  return (count * 1000) / (performance.now() - since);
}
