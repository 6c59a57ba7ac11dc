import { clusterSafety, countOf, lastCopies } from "@holdfast/base";
import type { ReportedKeyspace } from "./node-report.ts";

/** The health of a keyspace, unless an alarm matters more. */
export type Condition = ReportedKeyspace["health"] | "alarm";

/** The worst first. */
export const CONDITIONS = {
  unavailable: { state: "bad", words: "without a leader" },
  alarm: { state: "bad", words: "with an alarm" },
  degraded: { state: "warning", words: "degraded" },
  moving: { state: "good", words: "moving" },
  creating: { state: "good", words: "being created" },
  healthy: { state: "good", words: "healthy" },
} as const;

export function conditionOf({ health, alarms }: ReportedKeyspace): Condition {
  return alarms.length > 0 && health !== "unavailable" ? "alarm" : health;
}

/** Sums up all keyspaces, such as `12 keyspaces: 1 degraded, 11 healthy.` */
export function keyspacesSummary(keyspaces: readonly ReportedKeyspace[]): {
  readonly state: "good" | "warning" | "bad";
  readonly sentence: string;
  /** This many nodes may fail before a keyspace loses its quorum. */
  readonly spareNodes: number;
} {
  const found = Object.entries(CONDITIONS).flatMap(([condition, { state, words }]) => {
    const { length } = keyspaces.filter((each) => conditionOf(each) === condition);
    return length === 0 ? [] : { state, text: `${length} ${words}` };
  });
  const counts = found.map(({ text }) => text).join(", ");
  const serving = keyspaces.filter(({ health }) => health !== "creating");
  const safety = clusterSafety(serving);
  const copies = lastCopies(safety)
    .map((sentence) => ` ${sentence}.`)
    .join("");
  return {
    spareNodes: safety.spareNodes,
    state: found[0]?.state ?? "good",
    sentence: `${countOf(keyspaces.length, "keyspace")}: ${counts}.${copies}`,
  };
}

/** Returns the nodes that a keyspace leaves, and the wanted ones that do not vote yet. */
export function moveOf({ nodes, standbys, members }: ReportedKeyspace): {
  readonly from: readonly string[];
  readonly to: readonly string[];
} {
  const settled = members.filter(({ role }) => role !== "learner" && role !== "joining");
  return {
    from: members
      .map(({ node }) => node)
      .filter((node) => !nodes.includes(node) && !standbys?.includes(node)),
    to: nodes.filter((wanted) => !settled.some(({ node }) => node === wanted)),
  };
}
