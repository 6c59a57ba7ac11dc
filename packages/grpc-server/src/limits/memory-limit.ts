/** The memory that one connection or one request holds. */
export interface MemoryAccount {
  /** Reports the current size, in bytes. This may evict any account, also this one. */
  set(bytes: number): void;
  /** Call this when the owner holds no more memory. Later calls of `set` have no effect. */
  close(): void;
}

interface Holder {
  bytes: number;
  readonly evict: () => void;
}

/**
 * Limits the memory that all clients of a server hold together. Above the limit it evicts the
 * account that holds the most. If it refused the latest one instead, a few stalled clients could
 * block all others.
 */
export class MemoryLimit {
  readonly #bytesMax: number;
  readonly #holders = new Set<Holder>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** @param evict must free all memory of the account */
  open(evict: () => void): MemoryAccount {
    const holder: Holder = { bytes: 0, evict };
    this.#holders.add(holder);
    return {
      set: (bytes) => {
        if (bytes === holder.bytes || !this.#holders.has(holder)) return;
        this.#change(holder, bytes);
        while (this.#bytes > this.#bytesMax) this.#evictLargest(holder);
      },
      close: () => {
        this.#change(holder, 0);
        this.#holders.delete(holder);
      },
    };
  }

  #change(holder: Holder, bytes: number): void {
    this.#bytes += bytes - holder.bytes;
    holder.bytes = bytes;
  }

  #evictLargest(candidate: Holder): void {
    let largest = candidate;
    for (const holder of this.#holders) if (holder.bytes > largest.bytes) largest = holder;
    this.#change(largest, 0);
    largest.evict();
  }
}
