import { deadlineOf, isDeadlineId } from "@holdfast/backup";
import { Semaphore } from "@holdfast/base";
import { type Entry, EtcdEndpoint, type Holdfast } from "@holdfast/client";
import { SourceDeadlines } from "../import/source-deadlines.ts";
import { askNode, type ClusterTime, clusterTimeOf } from "./cluster-time.ts";

const REQUESTS_MAX = 32;

/** Asks by lease ID, because a key may have been rewritten since the exported revision. */
export class LeaseDeadlines implements Disposable {
  readonly #store: Holdfast;
  readonly #timeoutMs: number;
  readonly #nodes = new Map<string, EtcdEndpoint>();
  readonly #requests = new Semaphore(REQUESTS_MAX);
  #time: ClusterTime | undefined;

  constructor(store: Holdfast, timeoutMs: number) {
    this.#store = store;
    this.#timeoutMs = timeoutMs;
  }

  /** When the entries' leases expire, in ms since 1970. An expired lease is absent. */
  async of(entries: readonly Entry[]): Promise<ReadonlyMap<bigint, number>> {
    const ids = [...new Set(entries.map(({ lease }) => lease))].filter((id) => id !== 0n);
    if (ids.length === 0) return new Map();
    this.#time ??= await clusterTimeOf(this.#store, this.#timeoutMs);
    const time = this.#time;
    // Each batch asks again, because owners renew their leases.
    const ends = new SourceDeadlines({ remainingSeconds: (id) => this.#remainingSeconds(id) });
    const endOf = async (id: bigint): Promise<readonly [bigint, number]> => {
      // The remaining time of a lease is in whole seconds. The ID of a deadline is more precise.
      if (isDeadlineId(id) && time.ttlOffsetMs !== undefined)
        return [id, deadlineOf(id) - time.ttlOffsetMs];
      await ends.learn(id);
      return [id, Math.ceil(ends.remainingMs(id) + time.latestMs())];
    };
    const all = await Promise.all(ids.map(endOf));
    return new Map(all.filter(([, endMs]) => endMs > time.earliestMs()));
  }

  [Symbol.dispose](): void {
    for (const node of this.#nodes.values()) node.close();
  }

  async #remainingSeconds(id: bigint): Promise<number | undefined> {
    const request = (address: string) =>
      this.#nodes
        .getOrInsertComputed(address, () => new EtcdEndpoint(address))
        .timeToLive(id, { timeoutMs: this.#timeoutMs });
    return (await this.#requests.run(() => askNode(this.#store, request)))?.remainingSeconds;
  }
}
