import type { Clock, Logger, Millis, Random } from "@holdfast/base";
import type { OperationResult } from "@holdfast/protocol/commands";
import type { RequestDescription, RequestTimes } from "./measured-request.ts";
import { RequestSamples } from "./request-samples.ts";
import { SlowRequests } from "./slow-requests.ts";

/**
 * Upper bounds of the duration buckets, in seconds: 0.125 ms to 8.192 s. Each is twice the one
 * before.
 */
export const DURATION_BUCKETS: readonly number[] = Array.from(
  { length: 17 },
  (_, power) => 0.000_125 * 2 ** power,
);

/** The operations of clients since the last call of {@link RequestMeter.takeLoad}. */
interface RecentLoad {
  readonly reads: number;
  readonly writes: number;
  /** The average duration of a read, in ms; 0 if there was none. */
  readonly readMs: Millis;
  readonly writeMs: Millis;
  readonly slowestMs: Millis;
}

/** Counts the operations of one kind, with their durations. */
export class OperationCounts {
  /**
   * The number of operations for each of the {@link DURATION_BUCKETS}; the last one has those above
   * all bounds.
   */
  readonly buckets: Float64Array = new Float64Array(DURATION_BUCKETS.length + 1);
  #count = 0;
  #seconds = 0;
  #failed = 0;

  get count(): number {
    return this.#count;
  }

  /** The sum of all durations. */
  get seconds(): number {
    return this.#seconds;
  }

  get failed(): number {
    return this.#failed;
  }

  add(count: number, seconds: number, hasFailed: boolean): void {
    const power = Math.ceil(Math.log2(seconds / 0.000_125));
    const bucket = Math.min(Math.max(power, 0), DURATION_BUCKETS.length);
    this.buckets[bucket] = (this.buckets[bucket] ?? 0) + count;
    this.#count += count;
    this.#seconds += count * seconds;
    if (hasFailed) this.#failed += count;
  }
}

/** Records the spans of a request that has ended at the time `now`. */
export type TraceRequest = (
  times: RequestTimes,
  now: Millis,
  failure: string | undefined,
  describe: () => RequestDescription,
) => void;

/** Measures the requests of clients: of etcd's clients and of the SDK. */
export class RequestMeter {
  readonly reads: OperationCounts = new OperationCounts();
  /** Transactions count as writes. */
  readonly writes: OperationCounts = new OperationCounts();
  /** The transactions that could have written, but whose comparisons failed. */
  conflicts = 0;
  readonly samples: RequestSamples;
  readonly slow: SlowRequests;
  /** `undefined`: the node exports no traces. */
  trace: TraceRequest | undefined;
  /**
   * In a named keyspace: the meter that also counts its operations, but gets none of its samples.
   */
  ofNode: RequestMeter | undefined;
  readonly #clock: Clock;
  #slowestMs: Millis = 0;
  /** The totals at the last call of {@link takeLoad}. */
  #taken = { reads: 0, readSeconds: 0, writes: 0, writeSeconds: 0 };

  constructor(clock: Clock, random: Random, logger: Logger, slowRequestMs: Millis) {
    this.#clock = clock;
    this.samples = new RequestSamples(clock, random);
    this.slow = new SlowRequests(clock, logger, slowRequestMs);
  }

  /**
   * Call this when a request has ended.
   *
   * @param kind `undefined` for requests that neither read nor write keys.
   * @param count The number of operations.
   * @param failure Why the request failed.
   */
  ended(
    times: RequestTimes,
    kind: "read" | "write" | undefined,
    count: number,
    failure: string | undefined,
    describe: () => RequestDescription,
  ): void {
    const now = this.#clock.now();
    const ms = now - times.since;
    if (kind !== undefined) {
      this.#count(kind, count, ms, failure !== undefined);
      this.samples.requested(kind, count, now, describe);
    }
    if (ms >= this.slow.limitMs) {
      this.slow.ended(times, failure, describe);
      this.ofNode?.slow.countOfKeyspace();
    }
    this.trace?.(times, now, failure, describe);
  }

  countConflicts(results: readonly OperationResult[]): void {
    for (const result of results) if (result.kind === "txn" && !result.succeeded) this.conflicts++;
    this.ofNode?.countConflicts(results);
  }

  /** Counts a read for its client only, because its duration says nothing about the node. */
  backgroundReadEnded(describe: () => RequestDescription): void {
    this.samples.requested("read", 1, this.#clock.now(), describe);
  }

  #count(kind: "read" | "write", count: number, ms: Millis, hasFailed: boolean): void {
    (kind === "read" ? this.reads : this.writes).add(count, ms / 1000, hasFailed);
    if (ms > this.#slowestMs) this.#slowestMs = ms;
    if (this.ofNode !== undefined) this.ofNode.#count(kind, count, ms, hasFailed);
  }

  takeLoad(): RecentLoad {
    const before = this.#taken;
    const { reads, writes } = this;
    this.#taken = {
      reads: reads.count,
      readSeconds: reads.seconds,
      writes: writes.count,
      writeSeconds: writes.seconds,
    };
    const readCount = reads.count - before.reads;
    const writeCount = writes.count - before.writes;
    const slowestMs = this.#slowestMs;
    this.#slowestMs = 0;
    return {
      reads: readCount,
      writes: writeCount,
      readMs: ((reads.seconds - before.readSeconds) * 1000) / Math.max(1, readCount),
      writeMs: ((writes.seconds - before.writeSeconds) * 1000) / Math.max(1, writeCount),
      slowestMs,
    };
  }
}
