import type { UniqueWrites } from "@holdfast/chaos";
import { connect, type Holdfast } from "@holdfast/client";
import { eventually, type NodeProcess } from "@holdfast/testkit";

const PREFIX = "upgraded/written/";

/** Watches all writes on one node. */
export class WatchedWrites implements AsyncDisposable {
  readonly #client: Holdfast;
  readonly #writes: UniqueWrites;
  readonly #since: number;
  readonly #received = new Set<string>();
  readonly #watching: Promise<void>;

  private constructor(client: Holdfast, writes: UniqueWrites, from: number) {
    this.#client = client;
    this.#writes = writes;
    this.#since = performance.now();
    this.#watching = this.#watch(from);
  }

  static async onNode(node: NodeProcess, writes: UniqueWrites): Promise<WatchedWrites> {
    const client = await connect([node.client]);
    const { revision } = await client.range({ prefix: PREFIX }, { limit: 1 });
    return new WatchedWrites(client, writes, revision + 1);
  }

  /** Waits until the watch has received every write that was acknowledged since its start. */
  async untilAllReceived(): Promise<void> {
    const expected = this.#writes.acknowledged.filter(({ startedAt }) => startedAt > this.#since);
    await eventually(() => expected.every(({ key }) => this.#received.has(key)), {
      within: 20_000,
      what: `a watch receives ${expected.length} writes`,
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
    await this.#watching;
  }

  async #watch(from: number): Promise<void> {
    for await (const { key } of this.#client.watch({ prefix: PREFIX }, { from }))
      this.#received.add(key);
  }
}
