/**
 * Counts durations for a histogram. A histogram of Prometheus's client would build a key from its
 * labels for each one.
 */
export class DurationCounts {
  /** The upper bounds of the buckets, in seconds. */
  readonly bounds: readonly number[];
  /** The number of durations in each bucket; the last one has those above all bounds. */
  readonly counts: Float64Array;
  /** The sum of all durations. */
  seconds = 0;

  constructor(bounds: readonly number[]) {
    this.bounds = bounds;
    this.counts = new Float64Array(bounds.length + 1);
  }

  add(seconds: number): void {
    const { bounds } = this;
    let bucket = 0;
    while (bucket < bounds.length && seconds > (bounds[bucket] as number)) bucket++;
    (this.counts[bucket] as number)++;
    this.seconds += seconds;
  }
}
