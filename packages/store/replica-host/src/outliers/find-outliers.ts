import type { Millis } from "@holdfast/base";
import type { Vitals } from "@holdfast/keyspaces";

/** Root causes first: a starved process also reports slow fsyncs and round trips. */
export const DEGRADED_CAUSES = ["cpu", "disk", "network", "link", "apply"] as const;

/** A node that is much slower than its peers, or is cut off from one of them. */
export interface DegradedNode {
  readonly name: string;
  readonly cause: (typeof DEGRADED_CAUSES)[number];
  /** The evidence, for operators. */
  readonly detail: string;
  /** For the cause `link`: the node at the other end. */
  readonly peer?: string;
}

export interface Outlier extends DegradedNode {
  /** The latency that makes it an outlier. Infinite for a cut link. */
  readonly severityMs: Millis;
}

/** The latest vitals of each node by its name, with the time since they arrived. */
export type ClusterVitals = ReadonlyMap<string, Vitals & { readonly ageMs: Millis }>;

/** An outlier is this many times slower than its peers. */
export const OUTLIER_RATIO = 4;
/** The same before the lag allowance, which can hide jitter that all links share. */
const RAW_OUTLIER_RATIO = 2.5;
/** Latencies below these values are noise, whatever the ratio. */
export const NOISE_MS = { stallMs: 40, fsyncMs: 15, applyMs: 2_000, excessMs: 40 } as const;
/** A disk this slow is an outlier even if the peers have too few writes for a comparison. */
export const STALLED_DISK_MS: Millis = 2_000;
/** A node is known to run if any node has heard from it within this time. */
const ALIVE_MS: Millis = 1_000;
/** An I/O completion waits for about this many event-loop iterations. */
const LAG_FACTOR = 2;

interface Link {
  readonly ends: readonly [string, string];
  /** Infinite for a cut link. */
  readonly excessMs: Millis;
  /** The excess that event-loop lag at its ends does not explain. */
  readonly networkMs: Millis;
}

/**
 * Compares each node with its peers (decision 86). Returns the outliers of this moment, one entry
 * for each; `Verdicts` adds hysteresis. A node that nobody hears is down, not an outlier.
 *
 * @param degraded A bad link is attributed to the end that is already degraded.
 */
export function findOutliers(
  cluster: ClusterVitals,
  degraded: readonly string[] = [],
): readonly Outlier[] {
  const links = linksOf(cluster);
  const found = new Map<string, Outlier>();
  const add = (outlier: Outlier | undefined): void => {
    if (outlier !== undefined && !found.has(outlier.name)) found.set(outlier.name, outlier);
  };
  for (const name of cluster.keys()) add(starved(name, cluster) ?? slowDisk(name, cluster));
  for (const name of new Set(links.flatMap(({ ends }) => ends))) add(slowNetwork(name, links));
  const unexplained = links.filter(({ ends }) => !ends.some((end) => found.has(end)));
  const leader = [...cluster.values()].find((vitals) => vitals.leader !== undefined)?.leader;
  const bad = unexplained.flatMap((link) => badLink(link, unexplained, degraded, leader) ?? []);
  for (const outlier of bad) if (outlier.peer === leader) add(outlier);
  for (const name of cluster.keys()) add(slowApply(name, cluster));
  // A link between followers comes last, so that it hides no other fault of its node.
  for (const outlier of bad) add(outlier);
  return [...found.values()];
}

/** The round-trip time from a voter to its nearest quorum; infinite if it is unknown. */
export function quorumRttMs(
  name: string,
  voters: readonly string[],
  cluster: ClusterVitals,
): Millis {
  const rtts = (cluster.get(name)?.links ?? [])
    .flatMap(({ peer, rttMs }) => (voters.includes(peer) ? (rttMs ?? []) : []))
    .sort(ascending);
  return rtts[(voters.length >> 1) - 1] ?? Number.POSITIVE_INFINITY;
}

/** The part of a latency that the event-loop lag of these nodes explains. */
export function lagAllowanceMs(
  names: readonly string[],
  cluster: ClusterVitals,
  lag: "lagMs" | "peakLagMs" = "lagMs",
): Millis {
  return LAG_FACTOR * names.reduce((sum, name) => sum + (cluster.get(name)?.[lag] ?? 0), 0);
}

/** A CPU shortage that all nodes share hits the busiest one hardest, so the peers' lag counts. */
function starved(name: string, cluster: ClusterVitals): Outlier | undefined {
  const found = compare(name, "stallMs", cluster);
  if (!found || found.ownMs < OUTLIER_RATIO * (peerMedian(name, "peakLagMs", cluster) ?? 0))
    return undefined;
  const detail = `its event loop is stalling for ${found.evidence}`;
  return { name, cause: "cpu", detail, severityMs: found.ownMs };
}

function slowDisk(name: string, cluster: ClusterVitals): Outlier | undefined {
  const severityMs = cluster.get(name)?.fsyncMs ?? 0;
  const found = compare(name, "fsyncMs", cluster, lagAllowanceMs([name], cluster));
  if (found)
    return { name, cause: "disk", detail: `WAL fsync is taking ${found.evidence}`, severityMs };
  if (severityMs < STALLED_DISK_MS || peerMedian(name, "fsyncMs", cluster) !== undefined)
    return undefined;
  const detail = `WAL fsync has stalled for ${format(severityMs)}`;
  return { name, cause: "disk", detail, severityMs };
}

function slowApply(name: string, cluster: ClusterVitals): Outlier | undefined {
  const found = compare(name, "applyMs", cluster);
  if (found === undefined) return undefined;
  const detail = `its apply lag is ${found.evidence}`;
  return { name, cause: "apply", detail, severityMs: found.ownMs };
}

type Signal = "stallMs" | "fsyncMs" | "applyMs";

/** Describes the difference if the node is an outlier in this signal. */
function compare(name: string, signal: Signal, cluster: ClusterVitals, allowanceMs = 0) {
  const ownMs = cluster.get(name)?.[signal] ?? 0;
  if (ownMs - allowanceMs < NOISE_MS[signal]) return undefined;
  const peersMs = peerMedian(name, signal, cluster);
  if (peersMs === undefined || ownMs - allowanceMs < OUTLIER_RATIO * peersMs) return undefined;
  return { ownMs, evidence: `${format(ownMs)}, versus ${format(peersMs)} on its peers` };
}

/** The upper median, so that a slow majority has no outlier. */
export function peerMedian(
  name: string,
  signal: Signal | "peakLagMs",
  cluster: ClusterVitals,
): Millis | undefined {
  const values = [...cluster].flatMap(([peer, vitals]) =>
    peer === name ? [] : (vitals[signal] ?? []),
  );
  return values.sort(ascending)[values.length >> 1];
}

/** A node's network is at fault if most of its links are bad, while the other links are not. */
function slowNetwork(name: string, links: readonly Link[]): Outlier | undefined {
  const own = links.filter(({ ends }) => ends.includes(name));
  const ownMedian = medianLink(own);
  if (own.length < 2 || !ownMedian || ownMedian.networkMs < NOISE_MS.excessMs) return undefined;
  const othersMedian = medianLink(links.filter((link) => !own.includes(link)));
  if (!othersMedian || ownMedian.networkMs <= OUTLIER_RATIO * othersMedian.networkMs)
    return undefined;
  if (ownMedian.excessMs < RAW_OUTLIER_RATIO * othersMedian.excessMs) return undefined;
  const detail = Number.isFinite(ownMedian.excessMs)
    ? `latency or packet loss is adding ${format(ownMedian.excessMs)} to its round trips, versus ${format(othersMedian.excessMs)} between its peers`
    : "it cannot reach most of its peers";
  return { name, cause: "network", detail, severityMs: ownMedian.networkMs };
}

function medianLink(links: readonly Link[]): Link | undefined {
  return links.toSorted((a, b) => ascending(a.networkMs, b.networkMs))[(links.length - 1) >> 1];
}

/** Either end may be at fault. Blaming the follower avoids a leadership transfer. */
function badLink(
  link: Link,
  links: readonly Link[],
  degraded: readonly string[],
  leader: string | undefined,
): Outlier | undefined {
  if (link.networkMs < NOISE_MS.excessMs) return undefined;
  const [first, second] = link.ends;
  const name =
    link.ends.find((end) => degraded.includes(end)) ?? (second === leader ? first : second);
  const peer = name === first ? second : first;
  if (!Number.isFinite(link.excessMs))
    return {
      name,
      cause: "link",
      peer,
      detail: `its link to ${peer} is down, but both nodes are up`,
      severityMs: link.networkMs,
    };
  // A single link is weaker evidence than most links of a node, so it needs twice the ratio.
  const others = links
    .filter((other) => other !== link && Number.isFinite(other.excessMs))
    .map(({ excessMs }) => excessMs);
  if (others.length === 0 || link.networkMs < 2 * OUTLIER_RATIO * Math.max(...others))
    return undefined;
  const detail = `latency or packet loss is adding ${format(link.excessMs)} to its round trips to ${peer}`;
  return { name, cause: "link", peer, detail, severityMs: link.networkMs };
}

function aliveNodes(cluster: ClusterVitals): ReadonlySet<string> {
  const alive = new Set<string>();
  for (const [name, { ageMs, links }] of cluster) {
    if (ageMs < ALIVE_MS) alive.add(name);
    for (const { peer, silentMs } of links) if (ageMs + silentMs < ALIVE_MS) alive.add(peer);
  }
  return alive;
}

/** Merges what both ends report about each link. The worse report counts. */
function linksOf(cluster: ClusterVitals): readonly Link[] {
  const alive = aliveNodes(cluster);
  const merged = new Map<string, Link>();
  const add = (from: string, to: string, excessMs: Millis, delayMs = 0): void => {
    const ends = from < to ? ([from, to] as const) : ([to, from] as const);
    const key = ends.join(" ");
    if (excessMs <= (merged.get(key)?.excessMs ?? -1)) return;
    const networkMs = Math.max(
      0,
      delayMs - lagAllowanceMs(ends, cluster),
      excessMs - lagAllowanceMs(ends, cluster, "peakLagMs"),
    );
    merged.set(key, { ends, excessMs, networkMs });
  };
  for (const [name, { links, unreachable }] of cluster) {
    for (const { peer, excessMs, delayMs } of links)
      if (excessMs !== undefined) add(name, peer, excessMs, delayMs);
    for (const peer of unreachable)
      if (alive.has(name) && alive.has(peer)) add(name, peer, Number.POSITIVE_INFINITY);
  }
  return [...merged.values()];
}

/** Unlike a subtraction, this also orders two infinite values. */
function ascending(a: number, b: number): number {
  return Number(a > b) - Number(a < b);
}

function format(ms: Millis): string {
  return ms < 1_000 ? `${Math.round(ms)} ms` : `${(ms / 1_000).toFixed(1)} s`;
}
