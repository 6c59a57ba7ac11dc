/** The output of `clients/main.go` for one run. Rates are per second. */
export interface LoadReport {
  /** The time to which the rates refer. */
  readonly seconds: number;
  readonly offered: number;
  readonly answered: number;
  readonly failed: number;
  readonly outcomes: Readonly<Record<string, number>>;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** The latency of each answered put, after `steady:0`. */
  readonly latenciesMs?: readonly number[];
  /** The part of its processor time that the load program used. */
  readonly cpuShare: number;
}

export interface RateReport extends LoadReport {
  /** The responses before the end of the run. Nodes serve a queued burst for seconds after it. */
  readonly sustained: number;
}

const FIRST_RATE = 1_000;
const GROWTH = 1.5;
/** If the cluster answers a smaller share of the requests, the rate is too high for it. */
const ANSWERED_SHARE = 0.9;

/**
 * Increases the rate of requests until some get no response. Returns the highest number of
 * answers per second.
 */
export async function findPeak(
  offer: (rate: number) => Promise<RateReport>,
  from: number = FIRST_RATE,
): Promise<number> {
  let peak = 0;
  for (let rate = from; ; rate = Math.round(rate * GROWTH)) {
    const { offered, answered, sustained } = await offer(rate);
    peak = Math.max(peak, sustained);
    if (answered < ANSWERED_SHARE * offered) return peak;
  }
}
