import { setTimeout as pause } from "node:timers/promises";
import type { HoldfastError } from "@holdfast/base";
import {
  type AccessOptions,
  type EndpointCall,
  EtcdEndpoint,
  type KeySelector,
  NodeAccess,
  type RangeAnswer,
  RequestError,
} from "@holdfast/client";

/** Approximate size of a page of keys and values. */
const PAGE_BYTES: number = 4 * 1024 * 1024;
/** Maximum number of keys in a page. */
const PAGE_KEYS_MAX: number = 1000;
/**
 * The number of keys in the first page, whose size is unknown. Even with the largest values it fits
 * in a message of 64 MiB.
 */
const FIRST_PAGE_KEYS: number = 32;
const REQUEST_MS = 30_000;
/**
 * Attempts of a request after a node has answered once. Before that, each node is asked once,
 * because the addresses may be wrong.
 */
const ATTEMPTS_MAX: number = 30;
const RETRY_MS = 500;
/** Log-ins for one request. A token can end at any time, but a wrong password stays wrong. */
const LOG_INS_MAX: number = 3;

/**
 * Reads keys and leases from a cluster with etcd's API. If a node fails, it continues with the next
 * one.
 */
export class EtcdReader implements Disposable {
  readonly #nodes: readonly EtcdEndpoint[];
  readonly #toError: (failure: RequestError) => HoldfastError;
  #at = 0;
  #hasAnswered = false;

  /** `toError` converts the final error of a request. */
  constructor(
    addresses: readonly string[],
    access: AccessOptions = {},
    toError: (failure: RequestError) => HoldfastError = (failure) => failure,
  ) {
    const shared = new NodeAccess(access);
    this.#nodes = addresses.map((address) => new EtcdEndpoint(address, shared));
    this.#toError = toError;
  }

  /** Yields all keys of a prefix in order, as they were at the revision of the first page. */
  async *pages(prefix: string): AsyncGenerator<RangeAnswer> {
    let keys: KeySelector = { prefix };
    const to = endOf(prefix);
    let revision = 0;
    let limit = FIRST_PAGE_KEYS;
    for (;;) {
      const page = await this.#page(keys, { limit, revision });
      yield page;
      const last = page.entries.at(-1);
      if (!page.more || last === undefined) return;
      revision ||= page.revision;
      keys = { from: Buffer.concat([last.keyBytes, Buffer.alloc(1)]), ...to };
      limit = nextLimit(page);
    }
  }

  /**
   * Returns the present revision. It reads one key of the prefix, because the user may have no
   * other permission.
   */
  async revision(prefix: string): Promise<number> {
    return (await this.#ask((node, call) => node.read(prefix || "\0", call))).revision;
  }

  /** Returns `undefined` if the lease does not exist. */
  async timeToLive(id: bigint): Promise<number | undefined> {
    const lease = await this.#ask((node, call) => node.timeToLive(id, call));
    return lease?.grantedSeconds;
  }

  /** The only write, for discovery. The cluster may apply it twice. */
  async put(key: string, value: string): Promise<void> {
    await this.#ask((node, call) => node.put(key, value, call));
  }

  leases(): Promise<readonly bigint[]> {
    return this.#ask((node, call) => node.leases(call));
  }

  /**
   * Returns the present lease of a key; 0n if it has none, `undefined` if the key does not exist.
   */
  async leaseOf(key: Uint8Array): Promise<bigint | undefined> {
    return (await this.#ask((node, call) => node.read(key, call))).entry?.lease;
  }

  [Symbol.dispose](): void {
    for (const node of this.#nodes) node.close();
  }

  /** Reads fewer keys if they do not fit in a message. */
  async #page(
    keys: KeySelector,
    { limit, revision }: { readonly limit: number; readonly revision: number },
  ): Promise<RangeAnswer> {
    for (let fewer = limit; ; fewer = Math.ceil(fewer / 8)) {
      try {
        return await this.#ask((node, call) => node.range(keys, { limit: fewer, revision }, call));
      } catch (failure) {
        const { cause } = failure as Error;
        const isTooLarge = [failure, cause].some(
          (error) => error instanceof RequestError && error.code === "RESOURCE_EXHAUSTED",
        );
        if (!isTooLarge || fewer === 1) throw failure;
      }
    }
  }

  async #ask<Answer>(
    request: (node: EtcdEndpoint, call: EndpointCall) => Promise<Answer>,
  ): Promise<Answer> {
    let logIns = 0;
    for (let attempt = 1; ; attempt++) {
      const node = this.#nodes[this.#at % this.#nodes.length] as EtcdEndpoint;
      try {
        const answer = await request(node, { timeoutMs: REQUEST_MS });
        this.#hasAnswered = true;
        return answer;
      } catch (failure) {
        if (!(failure instanceof RequestError)) throw failure;
        // The endpoint has dropped the refused token, so the next attempt logs in again.
        if (failure.code === "NOT_AUTHENTICATED" && this.#hasAnswered && logIns++ < LOG_INS_MAX)
          continue;
        if (!this.#mayRepeat(failure, attempt)) throw this.#toError(failure);
      }
      this.#at += 1;
      if (this.#hasAnswered) await pause(RETRY_MS);
    }
  }

  #mayRepeat({ retryable, code, message }: RequestError, attempt: number): boolean {
    // The same page would be too large again.
    const isTooLarge = code === "RESOURCE_EXHAUSTED" && !message.endsWith("too many requests");
    if (!retryable || isTooLarge) return false;
    return attempt < (this.#hasAnswered ? ATTEMPTS_MAX : this.#nodes.length);
  }
}

/** How many keys the next page may have, if they are as large as those of this page. */
function nextLimit({ entries }: RangeAnswer): number {
  const bytes = entries.reduce(
    (sum, { keyBytes, value }) => sum + keyBytes.length + value.length,
    0,
  );
  const fitting = Math.floor((PAGE_BYTES * entries.length) / Math.max(1, bytes));
  return Math.min(PAGE_KEYS_MAX, Math.max(1, fitting));
}

/** The first key after all keys with this prefix, as part of a selector; empty if there is none. */
function endOf(prefix: string): { readonly to?: Uint8Array } {
  const bytes = Buffer.from(prefix);
  // UTF-8 has no byte 0xff, so the last byte can be raised.
  const last = bytes.length - 1;
  if (last < 0) return {};
  bytes[last] = (bytes[last] ?? 0) + 1;
  return { to: bytes };
}
