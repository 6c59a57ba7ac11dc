import { type ChunkPool, SLAB_BYTES } from "./chunk-pool.ts";
import type { RecordId } from "./row-table.ts";

/**
 * Values of these sizes may move to slabs, in bytes. Most are blocks of events, which are written
 * once and rarely read soon.
 */
export const SLAB_VALUE_BYTES = { min: 16_384, max: 327_680 } as const;

/**
 * The values of a generation that are too large for their records.
 *
 * A value keeps its own buffer until the generation has a slab's worth of them. Further values are
 * copied to slabs of the pool, so that their buffers become garbage while they are young, and cause
 * no full garbage collection (decision 49).
 */
export class LargeValues {
  readonly #pool: ChunkPool;
  /** Buffers that readers may keep. */
  readonly #own = new Map<RecordId, Uint8Array>();
  /** Views of slabs, which later generations overwrite. */
  readonly #inSlabs = new Map<RecordId, Uint8Array>();
  readonly #slabs: Uint8Array[] = [];
  /** The unused end of the last slab. */
  #room: Uint8Array = new Uint8Array(0);

  /** The memory of the values, including whole slabs. */
  bytes = 0;

  constructor(pool: ChunkPool) {
    this.#pool = pool;
  }

  /** `value` must not change afterwards. */
  set(record: RecordId, value: Uint8Array): void {
    const { length } = value;
    const fits = length >= SLAB_VALUE_BYTES.min && length <= SLAB_VALUE_BYTES.max;
    if (fits && this.#pool.hasSlabs && this.bytes >= SLAB_BYTES)
      this.#inSlabs.set(record, this.#copyToSlab(value));
    else this.#keep(record, value);
  }

  /** Returns bytes that never change. Only the first read of a value in a slab copies it. */
  get(record: RecordId): Uint8Array | undefined {
    const inSlab = this.#inSlabs.get(record);
    if (inSlab !== undefined) {
      this.#inSlabs.delete(record);
      this.#keep(record, inSlab.slice());
    }
    return this.#own.get(record);
  }

  /** Like {@link get}, but the bytes are valid only until the release. */
  view(record: RecordId): Uint8Array | undefined {
    return this.#inSlabs.get(record) ?? this.#own.get(record);
  }

  delete(record: RecordId): void {
    this.bytes -= this.#own.get(record)?.length ?? 0;
    this.#own.delete(record);
    this.#inSlabs.delete(record);
  }

  /** Returns the slabs to the pool. */
  release(): void {
    this.#inSlabs.clear();
    for (const slab of this.#slabs.splice(0)) this.#pool.giveSlab(slab);
  }

  #keep(record: RecordId, value: Uint8Array): void {
    this.#own.set(record, value);
    this.bytes += value.length;
  }

  #copyToSlab(value: Uint8Array): Uint8Array {
    if (this.#room.length < value.length) {
      this.#room = this.#pool.takeSlab();
      this.#slabs.push(this.#room);
      this.bytes += SLAB_BYTES;
    }
    const copy = this.#room.subarray(0, value.length);
    copy.set(value);
    this.#room = this.#room.subarray(value.length);
    return copy;
  }
}
