import {
  type ByteString,
  fromByteString,
  HoldfastError,
  Semaphore,
  toByteString,
} from "@holdfast/base";
import { NotPermittedError, OverloadedError, type ReplicaApi } from "@holdfast/replica";
import {
  type KeyRange,
  PREFIX_BYTES_MAX,
  type PrefixQuery,
  PrefixScan,
  type PrefixSizes,
  type RowLayout,
} from "@holdfast/state-machine";
import type { CallContext, ReplicaCalls } from "./call-context.ts";
import type { Executor } from "./executor/executor.ts";
import { rootProblem } from "./identity.ts";

/** Concurrent measurements of one replica. Other users cannot use up those of `root`. */
const MEASUREMENTS_MAX = 8;
/** Concurrent measurements of one user without the role `root`. A console runs two. */
const USER_MEASUREMENTS_MAX = 4;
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
  /** Some sizes come from a sample. */
  readonly isEstimated: boolean;
  /** No leader has confirmed that this replica is up to date. */
  readonly isStale: boolean;
}

class InvalidMeasurementError extends HoldfastError {
  readonly code = "INVALID_ARGUMENT";
  readonly outcome = "not-applied";
}

/** Measures the keys of this member by prefix, for `holdfast kv du` and the console. */
export class PrefixSizeService {
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;
  readonly #executor: Executor;
  readonly #layout: RowLayout;
  /** Measurements take turns by page, so several cost other clients no more than one. */
  readonly #turns = new Semaphore(1);
  /** The user of each running measurement; `undefined` for `root`, or without authentication. */
  readonly #running: (string | undefined)[] = [];

  constructor(replica: ReplicaApi, calls: ReplicaCalls, executor: Executor, layout: RowLayout) {
    this.#replica = replica;
    this.#calls = calls;
    this.#executor = executor;
    this.#layout = layout;
  }

  /**
   * Runs until it is done or the caller leaves; the server's request timeout does not apply.
   *
   * @throws {NotPermittedError} if the user may read no key with the prefix, or loses a permission.
   * @throws {OverloadedError} if too many measurements are running, or admission rejects it.
   */
  async measure(request: MeasureRequest, context: CallContext): Promise<MeasuredPrefixes> {
    const query = queryOf(request);
    const user = rootProblem(this.#replica.auth, context.identity) && context.identity?.name;
    this.#checkRoomFor(user);
    this.#running.push(user);
    try {
      // Only the start is admitted: admission would take a long scan for a sign of overload.
      // Catching up makes the caller's earlier writes and new permissions count.
      const isStale = !(await this.#executor.run({ kind: "catch-up" }, context));
      return { ...(await this.#measure(query, context)), isStale };
    } finally {
      this.#running.splice(this.#running.indexOf(user), 1);
    }
  }

  #checkRoomFor(user: string | undefined): void {
    const own = this.#running.filter((one) => one === user).length;
    if (user !== undefined && own >= USER_MEASUREMENTS_MAX) {
      throw new OverloadedError(
        `this node is already running ${own} measurements for your user; retry when one has ended`,
      );
    }
    if ((user === undefined ? own : this.#running.length) >= MEASUREMENTS_MAX) {
      throw new OverloadedError(
        `this node is already running ${MEASUREMENTS_MAX} measurements; retry later, or ask another node`,
      );
    }
  }

  async #measure(
    query: PrefixQuery,
    context: CallContext,
  ): Promise<Omit<MeasuredPrefixes, "isStale">> {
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
