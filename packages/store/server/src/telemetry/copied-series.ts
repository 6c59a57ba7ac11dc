import { Counter, Gauge, type Metric, type Registry } from "@prometheus-io/client";
import type { DurationCounts } from "./duration-counts.ts";

/** A line of the histogram in the form of Prometheus's client. */
export interface HistogramValue {
  readonly metricName: string;
  readonly labels: Readonly<Record<string, string | number>>;
  readonly value: number;
}

/**
 * Registers series whose values are counted elsewhere and copied at each scrape, so that counting
 * costs only an increment.
 */
export class CopiedSeries {
  readonly #registry: Registry;

  constructor(registry: Registry) {
    this.#registry = registry;
  }

  histograms(name: string, help: string, read: () => readonly HistogramValue[]): void {
    const get = async () => ({ name, help, type: "histogram", aggregator: "sum", values: read() });
    this.#registry.registerMetric({ name, get } as unknown as Metric);
  }

  gauge(name: string, help: string, read: () => number): void {
    const gauge: Gauge = new Gauge({
      name,
      help,
      registers: [this.#registry],
      collect: () => gauge.set(read()),
    });
  }

  /** Adds a gauge with labels. A scrape shows only the series that `copy` sets. */
  gauges(
    name: string,
    help: string,
    labelNames: string[],
    copy: (gauge: Gauge<string>) => void,
  ): void {
    const gauge: Gauge<string> = new Gauge({
      name,
      help,
      labelNames,
      registers: [this.#registry],
      collect: () => {
        gauge.reset();
        copy(gauge);
      },
    });
  }

  counter(
    name: string,
    help: string,
    labelNames: string[],
    copy: (counter: Counter<string>) => void,
  ): void {
    const counter: Counter<string> = new Counter({
      name,
      help,
      labelNames,
      registers: [this.#registry],
      collect: () => {
        counter.reset();
        copy(counter);
      },
    });
  }

  /** Adds a counter without labels. */
  total(name: string, help: string, read: () => number): void {
    this.counter(name, help, [], (counter) => counter.inc(read()));
  }

  seconds(name: string, help: string, durations: DurationCounts): void {
    this.histograms(name, help, () => histogramValues(name, {}, durations));
  }
}

export function histogramValues(
  name: string,
  labels: Readonly<Record<string, string>>,
  { bounds, counts, seconds }: Omit<DurationCounts, "add">,
): readonly HistogramValue[] {
  let count = 0;
  const buckets = [...counts].map((inBucket, at) => {
    count += inBucket;
    const le = bounds[at] ?? "+Inf";
    return { metricName: `${name}_bucket`, labels: { ...labels, le }, value: count };
  });
  return [
    ...buckets,
    { metricName: `${name}_sum`, labels, value: seconds },
    { metricName: `${name}_count`, labels, value: count },
  ];
}
