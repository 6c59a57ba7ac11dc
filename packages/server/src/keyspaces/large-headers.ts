/** A link has room for this much in the headers of each of its calls, in bytes. */
const FREE_HEADER_BYTES = 2 * 1024;
/** What all calls of a link may have beyond that, in bytes. */
const LINK_EXCESS_BYTES_MAX = 32 * 1024 * 1024;
/** The same for the calls from one connection of a client. */
const CLIENT_EXCESS_BYTES_MAX = 4 * 1024 * 1024;

/**
 * Limits the large headers on a forwarding link. The client port counts equal headers once, but the
 * receiver of the link may keep a copy for each call, and refuses all calls when it is full.
 */
export class LargeHeaders {
  readonly #ofClients = new WeakMap<object, number>();
  #bytes = 0;

  /** Returns the function that releases the bytes; `undefined` if they do not fit. */
  reserve(client: object, headerBytes: number): (() => void) | undefined {
    const excess = Math.max(0, headerBytes - FREE_HEADER_BYTES);
    const ofClient = (): number => this.#ofClients.get(client) ?? 0;
    if (
      this.#bytes + excess > LINK_EXCESS_BYTES_MAX ||
      ofClient() + excess > CLIENT_EXCESS_BYTES_MAX
    )
      return undefined;
    const count = (bytes: number): void => {
      this.#bytes += bytes;
      this.#ofClients.set(client, ofClient() + bytes);
    };
    count(excess);
    return () => count(-excess);
  }
}
