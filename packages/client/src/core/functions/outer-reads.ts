import type { Compare, RangeQuery, RangeResult } from "@holdfast/protocol/commands";
import { pointQuery } from "@holdfast/protocol/commands";
import type { ByteString, Revision } from "@holdfast/protocol/runtime";
import { invalidArgument } from "../base/request-error.ts";
import { isKey, type KeySpan, rangeOf } from "../calls/key-selector.ts";

/** If two revisions agree on these, a span has the same keys and values at both. */
export interface SpanState {
  readonly count: number;
  /** The highest among the keys; 0 if there are none. */
  readonly modRevision: Revision;
}

export interface OuterRead {
  readonly span: KeySpan;
  readonly revision: Revision;
  /** Missing if the response has not shown all keys. */
  readonly state: SpanState | undefined;
}

export type KnownRead = OuterRead & { readonly state: SpanState };
type Read = (query: RangeQuery) => Promise<RangeResult>;

/** What the transaction has written so far. */
interface OwnWrites {
  checkAppends(span: KeySpan): void;
  touches(span: KeySpan): boolean;
}

/** Ends the errors that such reads may have caused. */
export const OUTER_READS_HINT =
  ". Its reads through other handles than tx count too: make them through tx, or inside store.unfenced() if the result does not depend on them";

/** What a transaction function has read through other handles of its client than `tx`. */
export class OuterReads {
  readonly #writes: OwnWrites;
  readonly #reads: OuterRead[] = [];
  /** The lowest revision that the store has had in a response. */
  #since: Revision = Number.POSITIVE_INFINITY;

  constructor(writes: OwnWrites) {
    this.#writes = writes;
  }

  get all(): readonly OuterRead[] {
    return this.#reads;
  }

  /** The reads, unless the cluster must be asked for the state of one. */
  get known(): readonly KnownRead[] | undefined {
    return this.#reads.every((read) => read.state !== undefined)
      ? (this.#reads as KnownRead[])
      : undefined;
  }

  /** @throws RequestError `INVALID_ARGUMENT` if the read would miss a write of the transaction */
  check(span: KeySpan): void {
    this.#writes.checkAppends(span);
    if (!this.#writes.touches(span)) return;
    throw invalidArgument(
      "this read is inside a transaction function, but does not use its tx, so it would miss what the transaction has written; read through tx, tx.collection(collection) or tx.namespace(namespace)",
    );
  }

  /**
   * Whether a read at this revision asks for the past, and so has the same result in each attempt.
   * Later revisions may come from this attempt's own reads, as in the second page of a list.
   */
  isHistory(revision: Revision): boolean {
    return revision !== 0 && revision < this.#since;
  }

  /** @param latest the store's revision in the response */
  add(read: OuterRead, latest: Revision): void {
    this.#since = Math.min(this.#since, latest);
    if (this.isHistory(read.revision)) return;
    const last = this.#reads.at(-1);
    const joined = last && joinedPages(last, read);
    if (joined === undefined) this.#reads.push(read);
    else this.#reads[this.#reads.length - 1] = joined;
  }

  /** Returns the first key of a read whose result differs from that in an earlier attempt. */
  changedKey(earlier: OuterReads): ByteString | undefined {
    const before = new Map(earlier.#reads.map(({ span, state }) => [span.from, state]));
    return this.#reads.find(({ span, state }) => {
      const former = before.get(span.from);
      return state !== undefined && former !== undefined && !isSameState(state, former);
    })?.span.from;
  }

  /** Returns the reads with their states. */
  fetchStates(read: Read): Promise<readonly KnownRead[]> {
    return Promise.all(
      this.#reads.map(async ({ span, revision, state }) => ({
        span,
        revision,
        state: state ?? (await stateAt(span, revision, read)),
      })),
    );
  }

  /** Whether each read would have had the same result at this revision. */
  async agreeAt(revision: Revision, read: Read): Promise<boolean> {
    const agrees = async ({ span, revision: own, state }: OuterRead): Promise<boolean> => {
      if (own === revision) return true;
      const [seen, then] = await Promise.all([
        state ?? stateAt(span, own, read),
        stateAt(span, revision, read),
      ]);
      return isSameState(seen, then);
    };
    return (await Promise.all(this.#reads.map(agrees))).every(Boolean);
  }
}

function isSameState(one: SpanState, other: SpanState): boolean {
  return one.count === other.count && one.modRevision === other.modRevision;
}

/** A list counts as one range toward the limit on comparisons, however many pages it has. */
function joinedPages(one: OuterRead, other: OuterRead): OuterRead | undefined {
  const [lower, upper] = one.span.from < other.span.from ? [one, other] : [other, one];
  if (lower.revision !== upper.revision || lower.span.to !== upper.span.from) return undefined;
  if (lower.state === undefined || upper.state === undefined) return undefined;
  return {
    span: { from: lower.span.from, to: upper.span.to },
    revision: lower.revision,
    state: {
      count: lower.state.count + upper.state.count,
      modRevision: Math.max(lower.state.modRevision, upper.state.modRevision),
    },
  };
}

async function stateAt(span: KeySpan, revision: Revision, read: Read): Promise<SpanState> {
  const range = rangeOf(span);
  const newest = { sortTarget: "mod", sortOrder: "descend", limit: 1, keysOnly: true } as const;
  const { kvs, count } = await read({ ...pointQuery(range.key), ...range, ...newest, revision });
  return { count, modRevision: kvs[0]?.modRevision ?? 0 };
}

/** Returns comparisons that match as long as the reads would have the same results. */
export function unchangedReads(reads: readonly KnownRead[]): Compare[] {
  const distinct = new Map(
    reads.map((read) => {
      const { span, state } = read;
      return [JSON.stringify([span.from, span.to, state.count, state.modRevision]), read];
    }),
  );
  return [...distinct.values()].flatMap(({ span, state: { count, modRevision } }) =>
    isKey(span) ? unchangedKey(span, modRevision) : unchangedRange(span, count, modRevision),
  );
}

export function unchangedKey(span: KeySpan, modRevision: Revision): Compare {
  const { key, rangeEnd } = rangeOf(span);
  return { key, rangeEnd, target: "mod", result: "equal", operand: BigInt(modRevision) };
}

/** If no key is new or changed, the same count means that none was deleted. */
export function unchangedRange(span: KeySpan, count: number, revision: Revision): Compare[] {
  const range = rangeOf(span);
  return [
    { ...range, target: "count", result: "equal", operand: BigInt(count) },
    { ...range, target: "mod", result: "less", operand: BigInt(revision + 1) },
  ];
}
