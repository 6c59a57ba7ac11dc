import { randomUUID } from "node:crypto";
import { type Entry, EtcdEndpoint, type Holdfast } from "@holdfast/client";

/** A successful write. Times are those of the monotonic clock, in ms. */
export interface AcknowledgedWrite {
  readonly node: string;
  readonly key: string;
  readonly value: string;
  readonly startedAt: number;
  readonly acknowledgedAt: number;
}

export interface WriteProbeOptions {
  readonly node: { readonly id: string; readonly client: string };
  readonly keyPrefix: string;
  readonly intervalMs: number;
  readonly timeoutMs: number;
  /** Limit for concurrent writes. */
  readonly inFlightMax: number;
}

/** Writes new keys to one node at short intervals, even while writes fail. */
export class WriteProbe {
  readonly #options: WriteProbeOptions;
  readonly #onAcknowledged: (write: AcknowledgedWrite) => void;
  readonly #endpoint: EtcdEndpoint;
  readonly #inFlight = new Set<Promise<void>>();
  #timer: NodeJS.Timeout | undefined;
  #attempts = 0;

  constructor(options: WriteProbeOptions, onAcknowledged: (write: AcknowledgedWrite) => void) {
    this.#options = options;
    this.#onAcknowledged = onAcknowledged;
    this.#endpoint = new EtcdEndpoint(options.node.client);
  }

  start(): void {
    this.#timer ??= setInterval(() => this.#tick(), this.#options.intervalMs);
  }

  /** Stops and waits for the writes in flight. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#timer = undefined;
    await Promise.all(this.#inFlight);
    this.#endpoint.close();
  }

  #tick(): void {
    if (this.#inFlight.size >= this.#options.inFlightMax) return;
    const write = this.#write().finally(() => this.#inFlight.delete(write));
    this.#inFlight.add(write);
  }

  async #write(): Promise<void> {
    const { node, keyPrefix, timeoutMs } = this.#options;
    this.#attempts += 1;
    const key = `${keyPrefix}${node.id}/${String(this.#attempts).padStart(9, "0")}`;
    const value = randomUUID();
    const startedAt = performance.now();
    try {
      await this.#endpoint.put(key, value, { timeoutMs });
    } catch {
      return; // A write without an acknowledgement does not count as lost.
    }
    this.#onAcknowledged({
      node: node.id,
      key,
      value,
      startedAt,
      acknowledgedAt: performance.now(),
    });
  }
}

interface Waiter {
  readonly since: number;
  readonly exceptNode: string;
  readonly found: (write: AcknowledgedWrite) => void;
}

/** All acknowledged writes of a run. */
export class WriteJournal {
  readonly #valueByKey = new Map<string, string>();
  #waiter: Waiter | undefined;

  get size(): number {
    return this.#valueByKey.size;
  }

  get writes(): ReadonlyMap<string, string> {
    return this.#valueByKey;
  }

  add(write: AcknowledgedWrite): void {
    this.#valueByKey.set(write.key, write.value);
    const waiter = this.#waiter;
    if (waiter === undefined || write.node === waiter.exceptNode || write.startedAt < waiter.since)
      return;
    this.#waiter = undefined;
    waiter.found(write);
  }

  /** Waits for a write that starts after `since` and succeeds on a node other than `exceptNode`. */
  next(after: { readonly since: number; readonly exceptNode: string }): Promise<AcknowledgedWrite> {
    return new Promise((found) => {
      this.#waiter = { ...after, found };
    });
  }
}

const PAGE = 1000;

/** The keys that do not have the value whose write was acknowledged. */
export async function lostWrites(
  client: Holdfast,
  prefix: string,
  acknowledged: ReadonlyMap<string, string>,
): Promise<readonly string[]> {
  const found = new Map<string, string>();
  for await (const entry of entriesUnder(client, prefix)) found.set(entry.key, entry.text());
  return [...acknowledged].filter(([key, value]) => found.get(key) !== value).map(([key]) => key);
}

async function* entriesUnder(client: Holdfast, prefix: string): AsyncGenerator<Entry> {
  const to = `${prefix.slice(0, -1)}${String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)}`;
  for (let from = prefix; ;) {
    const { entries, more } = await client.range({ from, to }, { limit: PAGE, timeoutMs: 30_000 });
    yield* entries;
    const last = entries.at(-1);
    if (!more || last === undefined) return;
    from = `${last.key}\0`;
  }
}
