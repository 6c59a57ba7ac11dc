import type { ClusterEvent } from "@holdfast/health";
import type { SeenNode } from "../cluster-state.ts";

/** A node at an earlier moment. */
export interface PastNode {
  readonly name: string;
  readonly role: string;
  /** The revision of its data; `undefined` if nobody has recorded it. */
  readonly revision: number | undefined;
}

export interface PastCluster {
  /** `undefined` if no node led. */
  readonly leader: string | undefined;
  readonly term: number;
  /** `undefined` if nobody has recorded it. */
  readonly writesPerSecond: number | undefined;
  readonly nodes: readonly PastNode[];
}

/** A node records its load each second, and later on a busy machine. */
const LATE_SECONDS = 3;
/** The events by which a node says that it runs, or no longer does. */
const OWN_SIGNS = /^(start|leader|election|stop|failure|crash)$/;
const ENDS = /^(stop|failure|crash)$/;

/**
 * Concludes from the events, the newest first, and from the load of the nodes how the cluster was
 * at the end of a second. The nodes forget their load when they restart, and keep the events.
 */
export function clusterAt(
  second: number,
  nodes: readonly SeenNode[],
  events: readonly ClusterEvent[],
): PastCluster {
  const isPast = ({ time }: ClusterEvent): boolean => Date.parse(time) < (second + 1) * 1_000;
  const past = events.filter(isPast);
  const samples = new Map(
    nodes.map(({ name, load }) => [
      name,
      load.findLast(([at]) => at <= second && at > second - LATE_SECONDS),
    ]),
  );
  const known = [...samples.values()].filter((sample) => sample !== undefined);
  const isRunning = (name: string): boolean => samples.get(name) !== undefined || wasUp(name, past);
  const election = past.find(({ kind }) => kind === "leader");
  const term = Math.max(
    0,
    ...past.filter(({ kind }) => kind === "election").map((one) => termOf(one) ?? 0),
  );
  const isReplaced = election === undefined || (termOf(election) ?? term) < term;
  const leader = isReplaced || !isRunning(election.node) ? undefined : election.node;
  const roleOf = (name: string): string => {
    if (!isRunning(name)) return "down";
    if (name === leader) return "leader";
    if (samples.get(name)?.[7] === 0) return "without leader";
    return nodes.find((node) => node.name === name)?.member?.isLearner ? "learner" : "follower";
  };
  return {
    leader,
    term,
    writesPerSecond:
      known.length === 0 ? undefined : known.reduce((sum, [, , writes]) => sum + writes, 0),
    nodes: membersAt(nodes, events.slice(0, events.length - past.length)).map((name) => ({
      name,
      role: roleOf(name),
      revision: samples.get(name)?.[7] || undefined,
    })),
  };
}

/** Takes back the membership changes since then, the newest first. */
function membersAt(nodes: readonly SeenNode[], since: readonly ClusterEvent[]): readonly string[] {
  const names = new Set(nodes.map(({ name }) => name));
  for (const { code, fields } of since) {
    if (code === "member-added") names.delete(String(fields?.["subject"]));
    if (code === "member-removed") names.add(String(fields?.["subject"]));
  }
  return [...names].sort();
}

/**
 * Whether the latest event about a node says that it runs: one of its own, or that another node has
 * lost the connection.
 */
function wasUp(name: string, past: readonly ClusterEvent[]): boolean {
  const sign = past.find(({ node, kind, fields }) =>
    node === name ? OWN_SIGNS.test(kind) : kind === "connection" && fields?.["peer"] === name,
  );
  if (sign === undefined) return false;
  return sign.node === name ? !ENDS.test(sign.kind) : sign.code === "member-connected";
}

/** `undefined` for an event of a node before 0.5.0. */
function termOf({ fields }: ClusterEvent): number | undefined {
  const term = fields?.["term"];
  return typeof term === "number" ? term : undefined;
}
