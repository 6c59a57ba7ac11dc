import { connect, type Holdfast } from "@holdfast/client";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import { expect } from "vitest";

const PREFIX = "expiring/";
/** Some keys expire between the steps of an upgrade, some after it, and some outlive the test. */
const TTLS_SECONDS = [2, 25, 3_600];
const LASTING_MS = 3_000_000;

/** Writes keys with a TTL through each node, and checks that they expire, but not early. */
export class ExpiringKeys implements AsyncDisposable {
  readonly #store: Holdfast;
  /** The earliest time at which each key may be gone. */
  readonly #deadlines = new Map<string, number>();

  constructor(store: Holdfast) {
    this.#store = store;
  }

  async write(nodes: readonly NodeProcess[]): Promise<void> {
    for (const node of nodes) {
      await using client = await connect(node.client, { callTimeoutMs: 20_000 });
      for (const ttlSeconds of TTLS_SECONDS) {
        const key = `${PREFIX}${this.#deadlines.size}`;
        this.#deadlines.set(key, Date.now() + ttlSeconds * 1000);
        await client.put(key, "", { ttlSeconds });
      }
    }
    await this.#list();
  }

  /** Waits until only the keys that outlive the test remain. */
  async untilExpired(): Promise<void> {
    const isLasting = (key: string) => (this.#deadlines.get(key) ?? 0) > Date.now() + LASTING_MS;
    await eventually(async () => (await this.#list()).every(({ key }) => isLasting(key)), {
      within: 60_000,
      what: "the expiry of the keys with a short TTL",
    });
  }

  /** The leases of the oldest and of the newest key that exist. */
  async lastingLeases(): Promise<readonly bigint[]> {
    const entries = (await this.#list()).toSorted((a, b) => a.modRevision - b.modRevision);
    return [entries.at(0), entries.at(-1)].map((entry) => entry?.lease ?? 0n);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#store.close();
  }

  async #list() {
    const { entries } = await this.#store.range({ prefix: PREFIX });
    const alive = [...this.#deadlines].filter(([, at]) => at > Date.now()).map(([key]) => key);
    expect(entries.map(({ key }) => key)).toEqual(expect.arrayContaining(alive));
    return entries;
  }
}
