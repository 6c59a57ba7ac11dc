import type { ByteString, LogIndex, Row, RowScan, RowWriter } from "@holdfast/base";
import type { RowReads, StateStore } from "@holdfast/storage";
import type { RowSource } from "./run-steps.ts";
import type { WritePermit } from "./write-permit.ts";

/** Rows that are read before the entries that need them are applied. */
export interface Prefetch {
  /** Resolves when the rows are in memory. */
  readonly ready: Promise<void>;
  /** Discards the rows. Called when the entries are applied, or will not be applied now. */
  end(): void;
}

/**
 * The rows that the state machine reads and writes. While the engine is slow, the rows of the next
 * entries are read in advance, off the event loop (decision 4). A write discards the prefetched
 * row, so that a later read finds the new value in the store.
 */
export class PrefetchedRows implements RowWriter, RowSource {
  /** Reads in the thread pool make LevelDB compact its tables (decision 51). */
  readonly readsInSlices = true;
  permit: WritePermit | undefined;
  readonly #store: StateStore;
  readonly #reads: RowReads;
  readonly #fetches = new Set<Fetch>();
  #resume: () => void = () => undefined;
  #mayWait = true;
  /** Whether the writer is paused at a commit point, because the store is full. */
  #isAtCommitPoint = false;

  constructor(store: StateStore, permit?: WritePermit) {
    this.permit = permit;
    this.#store = store;
    this.#reads = store.applyReads();
    store.onSpace(() => {
      if (this.#isAtCommitPoint) this.permit?.release();
      this.#isAtCommitPoint = false;
      this.#resume();
    });
  }

  put(key: ByteString, value: Uint8Array): void {
    this.#discard(key);
    this.#store.put(key, value);
  }

  delete(key: ByteString): void {
    this.#discard(key);
    this.#store.delete(key);
  }

  publish(): void {
    this.#store.publish();
  }

  /** Marks the end of an entry, or of a part of it that may become durable without the rest. */
  markCommitPoint(appliedIndex: LogIndex): void {
    this.#store.markCommitPoint(appliedIndex);
    // A large write holds its memory until the store is back within its own limit.
    this.#isAtCommitPoint = this.#store.full;
    if (!this.#isAtCommitPoint) this.permit?.release();
  }

  /** Marks a commit point, and waits for space if the store is full. */
  commit(appliedIndex: LogIndex): Promise<void> | undefined {
    this.markCommitPoint(appliedIndex);
    return this.#store.full ? this.untilSpace() : undefined;
  }

  /** Resolves when the store has memory for more writes (decision 26), or when the member stops. */
  async untilSpace(): Promise<void> {
    if (!this.#mayWait) return;
    await new Promise<void>((resume) => {
      this.#resume = resume;
    });
  }

  /** Ends the current wait for space, and prevents later ones: the disk may stay full. */
  stopWaiting(): void {
    this.#mayWait = false;
    this.permit?.release();
    this.permit = undefined;
    this.#resume();
  }

  get readsNeedThreadPool(): boolean {
    return this.#store.readsNeedThreadPool;
  }

  get(key: ByteString): Uint8Array | undefined {
    const fetch = this.#fetchOf(key);
    return fetch === undefined ? this.#reads.peek(key) : fetch.rows.get(key);
  }

  isInMemory(key: ByteString): boolean {
    return this.#fetchOf(key) !== undefined || this.#reads.isInMemory(key);
  }

  async rows(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    const fetches = keys.map((key) => this.#fetchOf(key));
    // The state machine writes nothing while it waits for rows, so the fetched rows stay current.
    const others = await this.#reads.rows(keys.filter((_, at) => fetches[at] === undefined));
    let next = 0;
    return keys.map((key, at) => {
      const fetch = fetches[at];
      return fetch === undefined ? others[next++] : fetch.rows.get(key);
    });
  }

  scan(scan: RowScan): Promise<readonly Row[]> {
    return this.#reads.scan(scan);
  }

  /**
   * Reads the needed rows that are not in memory. Returns `undefined` while the engine is fast:
   * then a synchronous read costs less than a round trip to another thread.
   */
  prefetch(keys: Iterable<ByteString>): Prefetch | undefined {
    if (!this.readsNeedThreadPool) return undefined;
    const fetch = new Fetch();
    for (const key of keys) {
      if (this.#reads.isInMemory(key)) continue;
      const earlier = this.#fetchOf(key);
      if (earlier === undefined) fetch.pending.add(key);
      else fetch.rows.set(key, earlier.rows.get(key));
    }
    this.#fetches.add(fetch);
    return { ready: fetch.run(this.#reads), end: () => this.#fetches.delete(fetch) };
  }

  #fetchOf(key: ByteString): Fetch | undefined {
    if (this.#fetches.size === 0) return undefined;
    for (const fetch of this.#fetches) if (fetch.rows.has(key)) return fetch;
    return undefined;
  }

  #discard(key: ByteString): void {
    if (this.#fetches.size === 0) return;
    for (const fetch of this.#fetches) {
      fetch.rows.delete(key);
      fetch.pending.delete(key);
    }
  }
}

class Fetch {
  /** The fetched rows that were not written since. */
  readonly rows = new Map<ByteString, Uint8Array | undefined>();
  /**
   * Requested keys without a row yet. A write removes its key, because the read may return the old
   * row.
   */
  readonly pending = new Set<ByteString>();

  async run(reads: RowReads): Promise<void> {
    const keys = [...this.pending];
    const values = await reads.rows(keys);
    for (const [at, key] of keys.entries()) {
      if (this.pending.delete(key)) this.rows.set(key, values[at]);
    }
  }
}
