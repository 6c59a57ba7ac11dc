import type { Outcome } from "./client-log.ts";
import { LIBRARIES, STREAMS } from "./libraries.ts";

/** How many more puts than on etcd may fail by chance. */
const NOISE_PUTS = 2;
const STANDARD_DEVIATIONS = 3;

export interface Pair {
  readonly holdfast: Outcome;
  readonly etcd: Outcome;
}

/** Pairs each client of Holdfast with the client of etcd that it must match. */
export function pairsOf(outcomes: readonly Outcome[]): readonly Pair[] {
  return outcomes
    .filter(({ store }) => store === "holdfast")
    .map((holdfast) => {
      const baseline = libraryOf(holdfast)?.baseline ?? holdfast.library;
      const etcd = outcomes.find(
        ({ store, library, endpoints }) =>
          store === "etcd" && library === baseline && endpoints === holdfast.endpoints,
      );
      if (etcd === undefined) throw new Error(`${baseline} did not run on etcd`);
      return { holdfast, etcd };
    });
}

/** Describes each way in which a client fared worse on Holdfast than on etcd. */
export function regressionsOf(pair: Pair): readonly string[] {
  const { holdfast } = pair;
  const client = `${holdfast.library}, ${holdfast.endpoints === "one" ? "one endpoint" : "all endpoints"}`;
  return [...putRegressions(pair), ...streamRegressions(pair)].map((text) => `${client}, ${text}`);
}

export function putRegressions({ holdfast, etcd }: Pair): readonly string[] {
  const allowed = etcd.failedPuts.length + NOISE_PUTS + balancerNoise(etcd);
  if (holdfast.failedPuts.length <= allowed) return [];
  return [`puts: Holdfast: ${describePuts(holdfast)}; etcd: ${describePuts(etcd)}`];
}

export function streamRegressions({ holdfast, etcd }: Pair): readonly string[] {
  return [
    ...STREAMS.filter((stream) => stream in holdfast.lost && !(stream in etcd.lost)).map(
      (stream) => `${stream}: Holdfast: ${holdfast.lost[stream]}; etcd: survived`,
    ),
    ...holdfast.disorder,
  ];
}

/**
 * A random balancer sends each put to the faulty node with a probability of 1/3. If the stores
 * behave alike, both counts of failures are binomial, with a variance of 2/3 of their mean.
 */
function balancerNoise(etcd: Outcome): number {
  if (etcd.endpoints === "one" || !libraryOf(etcd)?.isRandom) return 0;
  return STANDARD_DEVIATIONS * Math.sqrt(2 * (2 / 3) * etcd.failedPuts.length);
}

function libraryOf({ library }: Outcome) {
  return LIBRARIES.find(({ name }) => name === library);
}

function describePuts({ puts, failedPuts }: Outcome): string {
  const errors = [...new Set(failedPuts)].map(
    (error) => `${failedPuts.filter((one) => one === error).length} × ${error}`,
  );
  return `${failedPuts.length} of ${puts} failed${errors.length === 0 ? "" : ` (${errors.join(", ")})`}`;
}
