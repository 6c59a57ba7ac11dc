import { crc32c, type LogIndex, type Term } from "@holdfast/base";

const HEADER_BYTES = 16;
/** Used for all entries, because a new buffer costs more than the hash of a small entry. */
const HEADER = new Uint8Array(HEADER_BYTES);
const HEADER_VIEW = new DataView(HEADER.buffer);
const NO_PAYLOAD: Uint8Array = new Uint8Array(0);

/**
 * Adds an entry to the hash of all applied entries: CRC-32C over its index and term (8 bytes each,
 * big-endian) and its payload, continued from `previous`. Members have equal hashes at equal
 * indices (decision 17).
 */
export function nextRollingHash(
  previous: number,
  entry: {
    readonly index: LogIndex;
    readonly term: Term;
    readonly payload: Uint8Array | undefined;
  },
): number {
  HEADER_VIEW.setBigUint64(0, BigInt(entry.index));
  HEADER_VIEW.setBigUint64(8, BigInt(entry.term));
  const payload = entry.payload ?? NO_PAYLOAD;
  return crc32c(payload, 0, payload.length, crc32c(HEADER, 0, HEADER_BYTES, previous));
}

/** Number of applied entries whose rolling hash is kept (decision 17). */
export const RECENT_HASHES = 10_000;

/**
 * A hash of the state after each of the last applied entries, so that members can be compared even
 * if one has applied more entries than the other.
 */
export class RecentHashes {
  /** Absent while all hashes equal the first, as the sums of a keyspace without queues do. */
  #hashes: Uint32Array | undefined;
  readonly #firstHash: number;
  #first: LogIndex;
  #last: LogIndex;

  /** Starts with the hash after entry `index`. */
  constructor(index: LogIndex, hash: number) {
    this.#first = index;
    this.#last = index;
    this.#firstHash = hash;
  }

  /** Adds the hash of the next entry and drops the oldest one. */
  add(hash: number): void {
    this.#last += 1;
    if (hash !== this.#firstHash)
      this.#hashes ??= new Uint32Array(RECENT_HASHES).fill(this.#firstHash);
    if (this.#hashes !== undefined) this.#hashes[this.#last % RECENT_HASHES] = hash;
    if (this.#last - this.#first >= RECENT_HASHES) this.#first += 1;
  }

  /** The hash after entry `index`; `undefined` if it is not kept. */
  at(index: LogIndex): number | undefined {
    if (index < this.#first || index > this.#last) return undefined;
    return this.#hashes?.[index % RECENT_HASHES] ?? this.#firstHash;
  }
}
