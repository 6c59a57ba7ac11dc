import type { Millis } from "@holdfast/base";
import { DEGRADED_CAUSES, type DegradedNode, type Outlier } from "./find-outliers.ts";

/** An outlier is marked as degraded after this long. */
export const CONFIRM_MS: Millis = 1_500;
/** A bad link waits longer, because it is often the first symptom of a bad node. */
const CONFIRM_LINK_MS: Millis = 4_000;
/** A degraded node must be no outlier for this long to recover. Each relapse doubles the time. */
export const RECOVERY_MS = { first: 10_000, max: 160_000 } as const;
/** Degrading again within this time after a recovery is a relapse. */
const RELAPSE_MS: Millis = 60_000;
const DISPLACE_FACTOR = 2;
/** Whose calls a fault delays. */
const HARM = { nobody: 0, ownClients: 1, allClients: 2 } as const;

interface Verdict {
  node: DegradedNode;
  severityMs: Millis;
  /** When the node was last an outlier, for any cause and for `node.cause`. */
  seenAt: Millis;
  causeSeenAt: Millis;
  readonly recoveryMs: Millis;
}

export interface ClusterNodes {
  readonly all: readonly string[];
  readonly voters: readonly string[];
  /** The nodes that lead a keyspace. */
  readonly leaders: readonly string[];
}

/**
 * Turns momentary outliers into stable verdicts, for at most a minority of nodes and of voters. If
 * there are more, those that harm clients most are degraded.
 */
export class Verdicts {
  #degraded: readonly DegradedNode[] = [];
  #outlierSince = new Map<string, Millis>();
  readonly #verdicts = new Map<string, Verdict>();

  /** Returns the degraded nodes. */
  update(outliers: readonly Outlier[], nodes: ClusterNodes, now: Millis): DegradedNode[] {
    const before = this.#outlierSince;
    this.#outlierSince = new Map(outliers.map(({ name }) => [name, before.get(name) ?? now]));
    for (const outlier of outliers) this.#record(outlier, now);
    for (const [name, { seenAt, recoveryMs }] of this.#verdicts) {
      if (!nodes.all.includes(name) || now - seenAt > recoveryMs + RELAPSE_MS)
        this.#verdicts.delete(name);
    }
    const degraded: DegradedNode[] = [];
    const harmOf = ({ node }: Verdict): number => harmTo(node, nodes.leaders);
    const isHarmful = (verdict: Verdict): number => Number(harmOf(verdict) > HARM.nobody);
    // Among harmful faults, a current outlier displaces a recovering node, one that harms fewer
    // clients, or one whose fault is much milder.
    const weightOf = ({ node, severityMs }: Verdict): number =>
      severityMs * (this.#degraded.some(({ name }) => name === node.name) ? DISPLACE_FACTOR : 1);
    const ranked = [...this.#verdicts.values()]
      .filter(({ seenAt, recoveryMs }) => now - seenAt < recoveryMs)
      .sort(
        (a, b) =>
          isHarmful(b) - isHarmful(a) ||
          b.seenAt - a.seenAt ||
          harmOf(b) - harmOf(a) ||
          weightOf(b) - weightOf(a) ||
          compareNodes(a.node, b.node),
      );
    for (const { node } of ranked) {
      const marked = [...degraded, node];
      if (isMinority(marked, nodes.all) && isMinority(marked, nodes.voters)) degraded.push(node);
    }
    this.#degraded = degraded.sort(compareNodes);
    return degraded;
  }

  /** The verdict on a process does not apply to its successor. */
  forget(name: string): void {
    this.#verdicts.delete(name);
  }

  #record({ severityMs, ...node }: Outlier, now: Millis): void {
    const verdict = this.#verdicts.get(node.name);
    if (verdict !== undefined && now - verdict.seenAt < verdict.recoveryMs) {
      verdict.seenAt = now;
      verdict.severityMs = severityMs;
      const isSymptom = compareNodes(node, verdict.node) > 0;
      if (isSymptom && now - verdict.causeSeenAt < RECOVERY_MS.first) return;
      verdict.node = node;
      verdict.causeSeenAt = now;
      return;
    }
    const forMs = now - (this.#outlierSince.get(node.name) ?? now);
    if (forMs < (node.cause === "link" ? CONFIRM_LINK_MS : CONFIRM_MS)) return;
    const recoveryMs = verdict
      ? Math.min(2 * verdict.recoveryMs, RECOVERY_MS.max)
      : RECOVERY_MS.first;
    this.#verdicts.set(node.name, { node, severityMs, seenAt: now, causeSeenAt: now, recoveryMs });
  }
}

/** Only a link to a leader carries writes. A slow leader delays them on all nodes. */
function harmTo({ name, peer }: DegradedNode, leaders: readonly string[]): number {
  if (peer === undefined) return leaders.includes(name) ? HARM.allClients : HARM.ownClients;
  return leaders.includes(name) || leaders.includes(peer) ? HARM.ownClients : HARM.nobody;
}

/** Orders by cause and then by name, so that all nodes choose the same minority. */
function compareNodes(a: DegradedNode, b: DegradedNode): number {
  const byCause = DEGRADED_CAUSES.indexOf(a.cause) - DEGRADED_CAUSES.indexOf(b.cause);
  return byCause || Number(a.name > b.name) - Number(a.name < b.name);
}

function isMinority(marked: readonly DegradedNode[], names: readonly string[]): boolean {
  return 2 * marked.filter(({ name }) => names.includes(name)).length < names.length;
}
