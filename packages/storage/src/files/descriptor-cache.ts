import type { StoreFile } from "../files.ts";

/**
 * Bounds the descriptors of files whose number grows with the data. It closes the least recently
 * used file, which is reopened on its next use.
 */
export class DescriptorCache {
  readonly #idleMax: number;
  /** Open files without a running call or an unsynced write, least recently used first. */
  readonly #idle = new Set<CachedFile>();

  constructor(idleMax: number) {
    this.#idleMax = idleMax;
  }

  /** Takes ownership of `file`. */
  wrap(file: EvictableFile, reopen: () => EvictableFile): StoreFile {
    const cached = new CachedFile(this, file, reopen);
    this.markIdle(cached);
    return cached;
  }

  markBusy(file: CachedFile): void {
    this.#idle.delete(file);
  }

  markIdle(file: CachedFile): void {
    this.#idle.add(file);
    for (const oldest of this.#idle) {
      if (this.#idle.size <= this.#idleMax) return;
      this.#idle.delete(oldest);
      oldest.evict();
    }
  }
}

/** Eviction is synchronous, because a run of synchronous reads would outpace the thread pool. */
type EvictableFile = StoreFile & { closeSync(): void };

class CachedFile implements StoreFile {
  readonly name: string;
  readonly #cache: DescriptorCache;
  readonly #reopen: () => EvictableFile;
  #file: EvictableFile | undefined;
  #calls = 0;
  /** A file stays open until its fsync, because another descriptor may miss a writeback error. */
  #isDirty = false;
  #isClosed = false;

  constructor(cache: DescriptorCache, file: EvictableFile, reopen: () => EvictableFile) {
    this.name = file.name;
    this.#cache = cache;
    this.#file = file;
    this.#reopen = reopen;
  }

  size(): Promise<number> {
    return this.#use((file) => file.size());
  }

  readAt(offset: number, length: number): Promise<Uint8Array> {
    return this.#use((file) => file.readAt(offset, length));
  }

  readAtSync(offset: number, length: number, scratch?: Uint8Array): Uint8Array {
    const file = this.#acquire();
    try {
      return file.readAtSync(offset, length, scratch);
    } finally {
      this.#release();
    }
  }

  writeAt(offset: number, bytes: Uint8Array): Promise<void> {
    this.#isDirty = true;
    return this.#use((file) => file.writeAt(offset, bytes));
  }

  truncate(size: number): Promise<void> {
    return this.#use((file) => file.truncate(size));
  }

  sync(): Promise<void> {
    this.#isDirty = false;
    return this.#use((file) => file.sync());
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#cache.markBusy(this);
    await this.#file?.close();
  }

  evict(): void {
    const file = this.#file;
    this.#file = undefined;
    file?.closeSync();
  }

  async #use<Result>(call: (file: StoreFile) => Promise<Result>): Promise<Result> {
    return await call(this.#acquire()).finally(() => this.#release());
  }

  #acquire(): StoreFile {
    if (this.#isClosed) throw new Error(`${this.name} is closed`);
    this.#file ??= this.#reopen();
    this.#calls++;
    this.#cache.markBusy(this);
    return this.#file;
  }

  #release(): void {
    if (--this.#calls === 0 && !this.#isDirty && !this.#isClosed) this.#cache.markIdle(this);
  }
}
