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
  /** The part of its processor time that the load program used. */
  readonly cpuShare: number;
}

const FIRST_RATE = 1_000;
const GROWTH = 1.5;
/** If the cluster answers a smaller share of the requests, the rate is too high for it. */
const ANSWERED_SHARE = 0.9;

/**
 * Increases the rate of requests until some are not answered. Returns the highest number of answers
 * per second.
 */
export async function findPeak(
  offer: (rate: number) => Promise<LoadReport>,
  from: number = FIRST_RATE,
): Promise<number> {
  let peak = 0;
  for (let rate = from; ; rate = Math.round(rate * GROWTH)) {
    const { offered, answered } = await offer(rate);
    peak = Math.max(peak, answered);
    if (answered < ANSWERED_SHARE * offered) return peak;
  }
}
