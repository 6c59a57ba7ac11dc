import { isDeepStrictEqual } from "node:util";
import { below, SeededRandom } from "@holdfast/base";
import { drawRequest } from "./requests/draw-request.ts";
import { StoreState } from "./requests/store-state.ts";
import { comparable } from "./responses/comparable.ts";
import { type Exchange, excuseOf } from "./responses/known-differences.ts";
import { type Comparable, plainOf } from "./responses/plain-value.ts";
import type { StorePair } from "./stores/store-pair.ts";

const LAST_REQUESTS = 12;

export interface RequestComparison {
  readonly seed: number;
  readonly requests: number;
  /**
   * The comparison stops after this many differences.
   *
   * @default 1
   */
  readonly differencesMax?: number;
}

/** Different responses that no known difference explains. */
export interface Difference {
  /** The number of the request; the first one is 1. */
  readonly at: number;
  readonly node: number;
  readonly asked: Comparable;
  readonly etcd: Comparable;
  readonly holdfast: Comparable;
  /** The last requests before this one, the latest last. */
  readonly before: readonly Comparable[];
}

export interface ComparisonReport {
  readonly differences: readonly Difference[];
  readonly requests: number;
  readonly revision: number;
  /** The number of etcd's responses for each status code. */
  readonly codes: ReadonlyMap<string, number>;
  /** The number of known differences, by their name. */
  readonly excused: ReadonlyMap<string, number>;
}

/**
 * Sends the same random requests to two new clusters and compares the responses.
 *
 * Both clusters get each request at the same time, on nodes with the same index.
 */
export async function compareRequests(
  pair: StorePair,
  { seed, requests, differencesMax = 1 }: RequestComparison,
): Promise<ComparisonReport> {
  const random = new SeededRandom(seed);
  const differences: Difference[] = [];
  const codes = new Map<string, number>();
  const excused = new Map<string, number>();
  const before: Comparable[] = [];
  const state = new StoreState(pair.nodes);
  let at = 0;
  while (at < requests && differences.length < differencesMax) {
    const asked = drawRequest(random, state);
    if (pair.isKeyspace && asked.method.startsWith("Member")) continue;
    at += 1;
    const node = below(random, pair.nodes);
    const [etcd, holdfast] = await Promise.all([
      pair.etcd.call(asked, node),
      pair.holdfast.call(asked, node),
    ]);
    if (etcd.code === "UNAVAILABLE") throw new EtcdEndedError({ at, asked, etcd });
    const exchange = { asked, etcd, holdfast };
    count(codes, etcd.code);
    const compared = [comparable(etcd, asked), comparable(holdfast, asked)] as const;
    if (!isDeepStrictEqual(...compared)) {
      const excuse = excuseOf(exchange);
      if (excuse !== undefined) count(excused, excuse.where);
      else differences.push(differenceOf(exchange, { at, node, before: [...before], compared }));
    }
    state.record(asked, etcd);
    before.push({ [asked.method]: plainOf(asked.request), node, answer: compared[0] });
    if (before.length > LAST_REQUESTS) before.shift();
  }
  return { differences, requests: at, revision: state.revision, codes, excused };
}

/**
 * etcd has stopped, so there are no responses to compare. The generator avoids most such requests.
 */
class EtcdEndedError extends Error {
  constructor({ at, asked, etcd }: Pick<Exchange, "asked" | "etcd"> & { readonly at: number }) {
    const request = JSON.stringify({ [asked.method]: plainOf(asked.request) });
    super(
      `etcd does not answer request ${at}: ${etcd.details}. Nothing more can be compared: use another --seed.\n${request}`,
    );
  }
}

function differenceOf(
  { asked }: Exchange,
  found: Pick<Difference, "at" | "node" | "before"> & {
    readonly compared: readonly [Comparable, Comparable];
  },
): Difference {
  const { at, node, before } = found;
  const [etcd, holdfast] = found.compared;
  return { at, node, before, etcd, holdfast, asked: { [asked.method]: plainOf(asked.request) } };
}

function count(counts: Map<string, number>, what: string): void {
  counts.set(what, (counts.get(what) ?? 0) + 1);
}
