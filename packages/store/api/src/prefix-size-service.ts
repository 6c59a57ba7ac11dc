import {
  type ByteString,
  fromByteString,
  HoldfastError,
  Semaphore,
  toByteString,
} from "@holdfast/base";
import {
  NotPermittedError,
  OverloadedError,
  type ReplicaApi,
  untilUsersKnown,
} from "@holdfast/replica";
import {
  type KeyRange,
  PREFIX_BYTES_MAX,
  type PrefixQuery,
  PrefixScan,
  type PrefixSizes,
  type RowLayout,
} from "@holdfast/state-machine";
import type { CallContext, ReplicaCalls } from "./call-context.ts";

/** Concurrent measurements of one replica. */
const MEASUREMENTS_MAX = 8;
const DEPTH_MAX = 16;
const ENTRIES_MAX = 1000;
const ENTRIES_DEFAULT = 20;

/** 0 means the default. */
interface MeasureRequest {
  readonly prefix: Uint8Array;
  readonly depth: number;
  readonly limit: number;
}

export interface MeasuredPrefixes extends PrefixSizes {
  /** The user may read only some keys with the prefix. The others do not count. */
  readonly isPartial: boolean;
}

class InvalidMeasurementError extends HoldfastError {
  readonly code = "INVALID_ARGUMENT";
  readonly outcome = "not-applied";
}

/** Measures the keys of this member by prefix, for `holdfast kv du` and the console. */
export class PrefixSizeService {
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;
  readonly #layout: RowLayout;
  /** Measurements take turns by page, so several cost other clients no more than one. */
  readonly #turns = new Semaphore(1);
  #running = 0;

  constructor(replica: ReplicaApi, calls: ReplicaCalls, layout: RowLayout) {
    this.#replica = replica;
    this.#calls = calls;
    this.#layout = layout;
  }

  /**
   * Runs until it is done or the caller leaves; the server's request timeout does not apply.
   *
   * @throws {NotPermittedError} if the user may read no key with the prefix, or loses a permission.
   * @throws {OverloadedError} if too many measurements are running.
   */
  async measure(request: MeasureRequest, context: CallContext): Promise<MeasuredPrefixes> {
    const query = queryOf(request);
    if (this.#running >= MEASUREMENTS_MAX) {
      throw new OverloadedError(
        `this node is already measuring ${MEASUREMENTS_MAX} prefixes; retry later, or ask another node`,
      );
    }
    this.#running++;
    try {
      // With a leader, this also makes the caller's earlier writes count.
      await untilUsersKnown(this.#replica, this.#calls.call(context));
      return await this.#measure(query, context);
    } finally {
      this.#running--;
    }
  }

  async #measure(query: PrefixQuery, context: CallContext): Promise<MeasuredPrefixes> {
    const range = rangeOf(query.prefix);
    const { auth } = this.#replica;
    const user = auth?.isEnabled ? context.identity?.name : undefined;
    const parts = user === undefined ? [range] : (auth?.readableParts(user, range) ?? []);
    if (parts.length === 0) throw new NotPermittedError("permission-denied");
    const scan = new PrefixScan(this.#layout, query);
    for (const part of parts) {
      // The replica checks the permission again for each page.
      const keys = { key: fromByteString(part.from), rangeEnd: fromByteString(part.to ?? "\0") };
      for (const readPage of scan.pages(part)) {
        await this.#turns.run(() =>
          this.#replica.read(
            ({ compactRevision }) => readPage(compactRevision),
            this.#calls.read(context, false, keys),
          ),
        );
      }
    }
    return {
      ...scan.finish(),
      isPartial: parts[0]?.from !== range.from || parts[0].to !== range.to,
    };
  }
}

function queryOf({ prefix, depth, limit }: MeasureRequest): PrefixQuery {
  checkAtMost("the prefix length", prefix.length, PREFIX_BYTES_MAX - 1);
  checkAtMost("the depth", depth, DEPTH_MAX);
  checkAtMost("the limit", limit, ENTRIES_MAX);
  return { prefix: toByteString(prefix), depth: depth || 1, limit: limit || ENTRIES_DEFAULT };
}

function checkAtMost(what: string, given: number, max: number): void {
  if (given > max)
    throw new InvalidMeasurementError(`${what} must be at most ${max}, got ${given}`);
}

/** No key is empty, so the lowest one is a zero byte. */
function rangeOf(prefix: ByteString): KeyRange {
  let last = prefix.length - 1;
  while (prefix[last] === "\xff") last--;
  const next = String.fromCharCode(prefix.charCodeAt(last) + 1);
  return { from: prefix || "\0", to: last < 0 ? undefined : prefix.slice(0, last) + next };
}
