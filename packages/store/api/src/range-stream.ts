import { assert, type Revision, type Steps } from "@holdfast/base";
import type { KeyValue, RangeQuery, RangeResult, ReadRejection } from "@holdfast/protocol/commands";
import type { ReadPoint, ReplicaApi } from "@holdfast/replica";
import {
  REPLY_BYTES_MAX,
  ResponseBudget,
  ResponseTooLargeError,
  type RowLayout,
  rangePageSteps,
  rangeSteps,
} from "@holdfast/state-machine";
import type { ReadContext, ReplicaCalls } from "./call-context.ts";

/** The limits of one chunk of a streamed range. */
export const RANGE_STREAM_LIMITS: {
  readonly firstPairs: number;
  readonly pairsMax: number;
  readonly bytesMax: number;
} = Object.freeze({
  /** The number of pairs in the first chunk, which shows how large they are. */
  firstPairs: 10,
  /** The maximum number of pairs in a chunk. They are encoded in about a millisecond. */
  pairsMax: 1000,
  /** The size of a chunk: etcd's limit for a request. A larger pair gets a chunk of its own. */
  bytesMax: 1_572_864,
});

/** A part of a streamed range. Only the last one has an `end`. */
export interface RangeChunk {
  readonly kvs: readonly KeyValue[];
  readonly end: Pick<RangeResult, "revision" | "more" | "count"> | undefined;
}

export interface RangeStreamDeps {
  readonly replica: ReplicaApi;
  readonly calls: ReplicaCalls;
  readonly layout: RowLayout;
}

/** Why etcd's RangeStream rejects a range, with its message; `undefined` if it does not. */
export function rangeStreamRejection(query: RangeQuery): string | undefined {
  const { sortOrder, sortTarget } = query;
  if (sortOrder === "descend" || (sortOrder === "ascend" && sortTarget !== "key")) {
    return "RangeStream does not support custom sort orders";
  }
  return hasFilters(query) ? "RangeStream does not support revision filters" : undefined;
}

function hasFilters(query: RangeQuery): boolean {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = query;
  return [minModRevision, maxModRevision, minCreateRevision, maxCreateRevision].some(
    (bound) => bound !== 0,
  );
}

/** The part of a range that is not read yet. */
type Rest = Pick<RangeQuery, "key" | "rangeEnd">;

/**
 * Reads a range in chunks, all at one revision: the requested one, or that of the store at the
 * first chunk. Each chunk is a separate read, so a slow client holds no resources. But a compaction
 * of that revision ends the stream.
 */
export async function* rangeChunks(
  query: RangeQuery,
  context: ReadContext,
  deps: RangeStreamDeps,
): AsyncGenerator<RangeChunk | ReadRejection> {
  const pages = new Pages(query, context, deps);
  // A sort needs all pairs, so they must fit into one chunk.
  if (query.countOnly || query.sortTarget !== "key") {
    const whole = await (query.countOnly ? pages.count() : pages.all());
    yield isRejected(whole) ? whole : { kvs: whole.kvs, end: whole };
    return;
  }
  let sent = 0;
  for (let rest: Rest = query; ;) {
    const chunk = await chunkOf(rest, pages, sent);
    yield chunk;
    if (isRejected(chunk) || chunk.end !== undefined) return;
    sent += chunk.kvs.length;
    rest = restAfter(chunk.kvs.at(-1), query);
  }
}

async function chunkOf(
  rest: Rest,
  pages: Pages,
  sent: number,
): Promise<RangeChunk | ReadRejection> {
  const left = pages.limit - sent;
  const page = await pages.next(rest, left);
  if (isRejected(page)) return page;
  const { kvs, more } = page;
  if (more && kvs.length < left) return { kvs, end: undefined };
  const all = more || pages.skipsKeys ? await pages.count() : { count: sent + kvs.length };
  if (isRejected(all)) return all;
  return { kvs, end: { revision: pages.storeRevision, more, count: all.count } };
}

/**
 * The reads of one stream. Only the first one may need the leader; the others use the same revision
 * on this node.
 */
class Pages {
  readonly #query: RangeQuery;
  readonly #context: ReadContext;
  readonly #deps: RangeStreamDeps;
  #pairs = RANGE_STREAM_LIMITS.firstPairs;
  #storeRevision: Revision | undefined;

  constructor(query: RangeQuery, context: ReadContext, deps: RangeStreamDeps) {
    this.#query = query;
    this.#context = context;
    this.#deps = deps;
  }

  get limit(): number {
    return this.#query.limit > 0 ? this.#query.limit : Number.POSITIVE_INFINITY;
  }

  get skipsKeys(): boolean {
    return hasFilters(this.#query);
  }

  /** The store's revision at the first read. */
  get storeRevision(): Revision {
    return this.#storeRevision ?? 0;
  }

  async next(
    { key, rangeEnd }: Rest,
    left: number,
  ): Promise<Omit<RangeResult, "count"> | ReadRejection> {
    while (true) {
      const limit = Math.min(this.#pairs, left);
      // A single pair may be larger than a chunk.
      const budget = new ResponseBudget(
        limit === 1 ? REPLY_BYTES_MAX : RANGE_STREAM_LIMITS.bytesMax,
      );
      try {
        const page = await this.#read((query, point) =>
          rangePageSteps({ ...query, key, rangeEnd, limit }, point, this.#deps.layout, budget),
        );
        if (!isRejected(page)) this.#adapt(page.kvs);
        return page;
      } catch (error) {
        if (!(error instanceof ResponseTooLargeError) || limit === 1) throw error;
        this.#pairs = Math.ceil(limit / 2);
      }
    }
  }

  all(): Promise<RangeResult | ReadRejection> {
    const budget = new ResponseBudget(RANGE_STREAM_LIMITS.bytesMax);
    return this.#read((query, point) => rangeSteps(query, point, this.#deps.layout, budget));
  }

  /** Counts the keys of the whole range. */
  count(): Promise<RangeResult | ReadRejection> {
    return this.#read((query, point) =>
      rangeSteps({ ...query, limit: 0, countOnly: true }, point, this.#deps.layout),
    );
  }

  async #read<Found extends { readonly revision: Revision }>(
    steps: (query: RangeQuery, point: ReadPoint) => Steps<Found | ReadRejection>,
  ): Promise<Found | ReadRejection> {
    const { calls } = this.#deps;
    const isFirst = this.#storeRevision === undefined;
    const pinned = this.#query.revision > 0 ? this.#query.revision : (this.#storeRevision ?? 0);
    const call = isFirst
      ? calls.read(this.#context, !this.#context.serializable, this.#query)
      : calls.read({ ...this.#context, ...WITHOUT_DEADLINE }, false, this.#query);
    const found = await calls.readKeys(
      (point) => steps({ ...this.#query, revision: pinned }, point),
      call,
    );
    if (!isRejected(found)) this.#storeRevision ??= found.revision;
    return found;
  }

  /** Doubles the number of pairs while chunks have less than half of their maximum size. */
  #adapt(kvs: readonly KeyValue[]): void {
    const bytes = kvs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
    if (kvs.length < this.#pairs || bytes > RANGE_STREAM_LIMITS.bytesMax / 2) return;
    this.#pairs = Math.min(2 * this.#pairs, RANGE_STREAM_LIMITS.pairsMax);
  }
}

const WITHOUT_DEADLINE = { timeoutMs: Number.POSITIVE_INFINITY, requireLeader: false };

function isRejected(found: object): found is ReadRejection {
  return "kind" in found;
}

function restAfter(last: KeyValue | undefined, query: RangeQuery): Rest {
  assert(last !== undefined, "a range with more pairs has returned one");
  const { key } = last;
  if (query.sortOrder === "descend") return { key: query.key, rangeEnd: key };
  const next = new Uint8Array(key.length + 1);
  next.set(key);
  return { key: next, rangeEnd: query.rangeEnd };
}
