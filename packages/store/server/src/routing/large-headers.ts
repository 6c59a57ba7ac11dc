import { BytePool, type PoolOwner } from "@holdfast/base";

/** A link has room for this much in the headers of each of its calls, in bytes. */
const FREE_HEADER_BYTES = 2 * 1024;
/** What all calls of a link may have beyond that, in bytes. */
const LINK_EXCESS_BYTES_MAX = 32 * 1024 * 1024;
/** The same for the calls from one connection of a client. */
const CLIENT_EXCESS_BYTES_MAX = 4 * 1024 * 1024;

/**
 * Limits the large headers on a forwarding link. The client port counts equal headers once, but the
 * receiver of the link may keep a copy for each call, and rejects all calls when it is full.
 */
export class LargeHeaders {
  readonly #pool = new BytePool(LINK_EXCESS_BYTES_MAX);
  readonly #owners = new WeakMap<object, PoolOwner>();

  /** Returns the function that releases the bytes; `undefined` if they do not fit. */
  reserve(client: object, headerBytes: number): (() => void) | undefined {
    if (headerBytes <= FREE_HEADER_BYTES) return () => undefined;
    const owner = this.#owners.get(client) ?? { reservedBytesMax: CLIENT_EXCESS_BYTES_MAX };
    this.#owners.set(client, owner);
    return this.#pool.tryReserve(headerBytes - FREE_HEADER_BYTES, owner)?.release;
  }
}
