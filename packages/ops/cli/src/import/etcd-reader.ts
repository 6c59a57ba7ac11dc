import { setTimeout as pause } from "node:timers/promises";
import { type HoldfastError, messageOf } from "@holdfast/base";
import {
  type AccessOptions,
  type EndpointCall,
  EtcdEndpoint,
  type KeySelector,
  NodeAccess,
  type RangeResponse,
  RequestError,
} from "@holdfast/client";
import { isEtcdError } from "@holdfast/client/etcd-texts";
import { SourceIncompleteError } from "./import-errors.ts";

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
/** Logins for one request. A token can end at any time, but a wrong password stays wrong. */
const LOG_INS_MAX: number = 3;
/** kine has no range without an end, but its keys are text. */
const AFTER_ALL_TEXT = Buffer.from("\u{10ffff}");
/** kine lists both its own record of compactions and that of Kubernetes under this key. */
const KINE_RECORD = "compact_rev_key";

/**
 * Reads keys and leases from a cluster with etcd's API. If a node fails, it continues with the next
 * one.
 */
export class EtcdReader implements Disposable {
  readonly #nodes: readonly EtcdEndpoint[];
  readonly #toError: (failure: RequestError) => HoldfastError;
  #at = 0;
  #hasAnswered = false;
  #isKine = false;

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

  /** Finds out whether the cluster is kine, which serves a part of etcd's API from a database. */
  async detectKine(): Promise<void> {
    this.#isKine = await this.#ask((node, call) =>
      node.timeToLive(0n, call).then(
        () => false,
        (failure: unknown) => {
          if (isEtcdError(messageOf(failure), "kine-no-ttl")) return true;
          throw failure;
        },
      ),
    );
  }

  /** Whether a key has data, and not the cluster's records of itself. */
  isData({ keyBytes }: { readonly keyBytes: Uint8Array }): boolean {
    return !this.#isKine || !Buffer.from(KINE_RECORD).equals(keyBytes);
  }

  /**
   * Yields all keys of a prefix in order, as they were at the revision of the first page.
   *
   * @throws SourceIncompleteError if the cluster has counted another number of keys
   */
  async *pages(prefix: string): AsyncGenerator<RangeResponse> {
    const to = this.#isKine && prefix === "" ? { to: AFTER_ALL_TEXT } : endOf(prefix);
    let page = await this.#page({ prefix }, { limit: FIRST_PAGE_KEYS, revision: 0 });
    const { revision, count } = page;
    let read = 0;
    for (;;) {
      read += page.entries.length;
      yield { ...page, entries: page.entries.filter((entry) => this.isData(entry)) };
      const last = page.entries.at(-1);
      if (!page.more || last === undefined || read > count) break;
      // kine sorts the record of Kubernetes by this longer name.
      const suffix = this.isData(last) || last.version === 0 ? "\0" : "_apiserver\0";
      const from = Buffer.concat([last.keyBytes, Buffer.from(suffix)]);
      page = await this.#page({ from, ...to }, { limit: nextLimit(page), revision });
    }
    if (read !== count) throw new SourceIncompleteError(count, read);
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
    // kine stores no leases. It returns the TTL as the id.
    if (this.#isKine) return Number(id);
    const lease = await this.#ask((node, call) => node.timeToLive(id, call));
    return lease?.grantedSeconds;
  }

  /** Returns `undefined` if the lease does not exist. */
  async remainingSeconds(id: bigint): Promise<number | undefined> {
    return (await this.#ask((node, call) => node.timeToLive(id, call)))?.remainingSeconds;
  }

  /** The only write, for discovery. The cluster may apply it twice. */
  async put(key: string, value: string): Promise<void> {
    await this.#ask((node, call) => node.put(key, value, call));
  }

  async leases(): Promise<readonly bigint[]> {
    if (this.#isKine) return [];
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
  ): Promise<RangeResponse> {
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
    let logins = 0;
    for (let attempt = 1; ; attempt++) {
      const node = this.#nodes[this.#at % this.#nodes.length] as EtcdEndpoint;
      try {
        const response = await request(node, { timeoutMs: REQUEST_MS });
        this.#hasAnswered = true;
        return response;
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        // The endpoint has dropped the rejected token, so the next attempt logs in again.
        if (error.code === "NOT_AUTHENTICATED" && this.#hasAnswered && logins++ < LOG_INS_MAX)
          continue;
        if (!this.#mayRetryCall(error, attempt)) throw this.#toError(error);
      }
      this.#at += 1;
      if (this.#hasAnswered) await pause(RETRY_MS);
    }
  }

  #mayRetryCall({ retryable, code, message }: RequestError, attempt: number): boolean {
    // The same page would be too large again.
    const isTooLarge = code === "RESOURCE_EXHAUSTED" && !isEtcdError(message, "too-many-requests");
    if (!retryable || isTooLarge) return false;
    return attempt < (this.#hasAnswered ? ATTEMPTS_MAX : this.#nodes.length);
  }
}

/** How many keys the next page may have, if they are as large as those of this page. */
function nextLimit({ entries }: RangeResponse): number {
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
