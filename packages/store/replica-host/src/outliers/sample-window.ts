import type { Millis } from "@holdfast/base";

export const BUCKET_MS: Millis = 1_000;
const BUCKETS = 5;
const SUSTAINED_BUCKETS = 3;

interface Bucket {
  readonly startedAt: Millis;
  count: number;
  min: number;
  mean: number;
  max: number;
}

/** The samples of a latency, in one-second buckets. Seconds without a sample take no bucket. */
export class SampleWindow {
  readonly #buckets: Bucket[] = [];
  readonly #expiryMs: Millis;

  constructor(expiryMs: Millis = 15_000) {
    this.#expiryMs = expiryMs;
  }

  add(value: number, now: Millis): void {
    const bucket = this.#buckets.at(-1);
    if (bucket === undefined || now - bucket.startedAt >= BUCKET_MS) {
      this.#buckets.push({ startedAt: now, count: 1, min: value, mean: value, max: value });
      if (this.#buckets.length > BUCKETS) this.#buckets.shift();
      return;
    }
    bucket.mean += (value - bucket.mean) / ++bucket.count;
    bucket.min = Math.min(bucket.min, value);
    bucket.max = Math.max(bucket.max, value);
  }

  /** The mean of the last bucket; `undefined` if it has expired. */
  latest(now: Millis): number | undefined {
    const bucket = this.#buckets.at(-1);
    return bucket && now - bucket.startedAt < this.#expiryMs ? bucket.mean : undefined;
  }

  /**
   * The value that three of the last five buckets reach, so a single spike does not affect it.
   * `undefined` if there are fewer than three recent buckets.
   */
  sustained(statistic: "min" | "mean" | "max", now: Millis): number | undefined {
    const values: number[] = [];
    for (const bucket of this.#buckets)
      if (now - bucket.startedAt < this.#expiryMs) values.push(bucket[statistic]);
    return values.sort((a, b) => b - a)[SUSTAINED_BUCKETS - 1];
  }
}
