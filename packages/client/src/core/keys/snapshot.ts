import {
  type KeyValue,
  pointQuery,
  type RangeQuery,
  type RangeResult,
} from "@holdfast/protocol/commands";
import { type Millis, type Revision, toByteString } from "@holdfast/protocol/runtime";
import { hasCode, RequestError, rejected } from "../base/request-error.ts";
import { same } from "../calls/call.ts";
import type { CallOptions, ListOptions } from "../calls/call-options.ts";
import { divide, type KeySpan, rangeOf } from "../calls/key-selector.ts";
import type { ReadResponse } from "../calls/operation-response.ts";
import type { AheadOptions } from "../connection/connection.ts";
import { isData } from "./claim-key.ts";
import type { PrefixedKeys } from "./prefixed-keys.ts";

/**
 * Keys of the first page. With the default limits, this many of the largest values fit into one
 * response.
 */
export const FIRST_PAGE_KEYS = 32;
const PAGE_KEYS_MAX = 2000;
/** The target page size, estimated from the previous page. */
const PAGE_BYTES: number = 1024 * 1024;

interface PageSettings extends Pick<ListOptions, "reverse" | "limit" | "keysOnly"> {
  /**
   * Reads one page while the caller works on the one before. It begins with the third page, because
   * many callers stop in the first.
   */
  readonly readsAhead?: boolean;
}

export type SnapshotSource = Pick<PrefixedKeys, "connection" | "read">;

/** Reads at a single revision in a single cluster. */
export class Snapshot {
  readonly #keys: SnapshotSource;
  readonly #options: () => CallOptions;
  #clusterChange: RequestError | undefined;
  #revision: Revision;
  #compaction: RequestError | undefined;

  /**
   * @param options returns the options of the next read
   * @param revision 0: that of the first response
   */
  constructor(keys: SnapshotSource, options: () => CallOptions, revision: Revision = 0) {
    this.#keys = keys;
    this.#options = options;
    this.#revision = revision;
    this.#clusterChange = keys.connection.lastClusterChange;
  }

  get revision(): Revision {
    return this.#revision;
  }

  /** Why the revision is gone: `COMPACTED` or `CLUSTER_CHANGED`. */
  get loss(): RequestError | undefined {
    if (this.#revision === 0) return undefined;
    const { lastClusterChange } = this.#keys.connection;
    return lastClusterChange === this.#clusterChange ? this.#compaction : lastClusterChange;
  }

  async read(query: RangeQuery, options: AheadOptions = this.#options()): Promise<ReadResponse> {
    const revision = this.#revision;
    const range = await this.#keys
      .read({ ...query, revision }, options, same)
      .catch((failure: unknown) => {
        if (hasCode(failure, "COMPACTED")) this.#compaction = compactedError(revision, failure);
        throw this.loss ?? failure;
      });
    if (this.loss !== undefined) throw this.loss;
    this.#revision ||= range.revision;
    this.#clusterChange = this.#keys.connection.lastClusterChange;
    // A concurrent read may have chosen another revision meanwhile.
    return revision > 0 || range.revision === this.#revision ? range : this.read(query);
  }

  /** @param isListed the other keys are omitted, and do not count towards the limit */
  async *pages(
    span: KeySpan,
    { reverse = false, limit = 0, keysOnly = false, readsAhead = false }: PageSettings,
    isListed: (kv: KeyValue) => boolean = isData,
  ): AsyncGenerator<readonly KeyValue[], void> {
    const settings = {
      sortOrder: reverse ? "descend" : "none",
      keysOnly,
      skipsCount: true,
    } as const;
    let left = limit || Number.POSITIVE_INFINITY;
    let rest = span;
    const nextQuery = (pageKeys: number): RangeQuery => {
      const { key, rangeEnd } = rangeOf(rest);
      return { ...pointQuery(key), rangeEnd, ...settings, limit: Math.min(left, pageKeys) };
    };
    let page = await this.#page(nextQuery(FIRST_PAGE_KEYS));
    for (let isFirst = true; ; isFirst = false) {
      const { kvs, more } = page;
      const last = kvs.at(-1);
      if (last === undefined) return;
      const listed = kvs.filter(isListed);
      left -= listed.length;
      if (!more || left <= 0) return yield listed;
      // Before the `yield`, because the caller may change the bytes.
      rest = divide(rest, toByteString(last.key), reverse).rest;
      const query = nextQuery(keysAfterPage(kvs));
      const takeAhead = readsAhead && !isFirst ? await this.#readAhead(query) : undefined;
      yield listed;
      page = await (takeAhead?.() ?? this.#page(query));
    }
  }

  /**
   * Starts a read, and returns the function that waits for it. The caller must notice only that it
   * is faster, so a failure counts only from the call of that function, as does the timeout.
   */
  async #readAhead(query: RangeQuery): Promise<() => Promise<RangeResult>> {
    const { connection } = this.#keys;
    const { clock } = connection.deps;
    const options = this.#options();
    let neededAt: Millis | undefined;
    const page = this.#page(query, { ...options, neededAt: () => neededAt });
    let hasFailed = false;
    page.catch(() => {
      hasFailed = true;
    });
    // A caller that awaits nothing but entries would keep the request from being sent.
    await connection.eventLoop.next();
    return () => {
      if (hasFailed || options.signal?.aborted === true || this.loss !== undefined)
        return this.#page(query);
      neededAt = clock.now();
      const endsAt = neededAt + (options.timeoutMs ?? connection.timeoutMs);
      // The read may have timed out in this iteration, before `hasFailed` shows it.
      return page.catch((failure: unknown) => {
        if (!hasCode(failure, "TIMEOUT") || clock.now() >= endsAt) throw failure;
        return this.#page(query);
      });
    };
  }

  async #page(query: RangeQuery, options?: AheadOptions): Promise<RangeResult> {
    try {
      return await this.read(query, options);
    } catch (error) {
      if (query.limit === 1 || !hasCode(error, "ANSWER_TOO_LARGE")) throw error;
      return this.#page({ ...query, limit: Math.ceil(query.limit / FIRST_PAGE_KEYS) }, options);
    }
  }
}

/** The number of keys for the page after this one, which must not be empty. */
export function keysAfterPage(kvs: readonly KeyValue[]): number {
  const bytes = kvs.reduce((sum, kv) => sum + kv.key.length + kv.value.length, 0);
  return Math.min(PAGE_KEYS_MAX, Math.ceil((PAGE_BYTES * kvs.length) / bytes));
}

function compactedError(revision: Revision, cause: unknown): RequestError {
  const message = `the cluster compacted revision ${revision} before all keys were read; restart the read; the history is limited by compaction.retention, the quota and disk space`;
  return new RequestError({ ...rejected("COMPACTED", message), cause });
}
