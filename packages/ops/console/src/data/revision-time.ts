import type { ClusterState } from "../cluster-state.ts";
import { AGO_MS_MAX, ago, timeOfDay } from "../format.ts";

/** Says when a revision was created, such as `5 min ago`; `undefined` if no node knows. */
export function whenCreated(revision: number, cluster: ClusterState): string | undefined {
  return describeTime(revision, cluster, ago);
}

/** Says when a revision was created, with the time of day, such as `at 14:03:59 (5 min ago)`. */
export function whenCreatedExactly(revision: number, cluster: ClusterState): string | undefined {
  return describeTime(revision, cluster, (ms) =>
    // After an hour, `ago` returns the time or the date itself.
    Date.now() - ms < AGO_MS_MAX ? `at ${timeOfDay(ms)} (${ago(ms)})` : ago(ms),
  );
}

/**
 * The store does not record times, but each node remembers its revision at the end of each second
 * of the last hour.
 */
function describeTime(
  revision: number,
  { nodes }: ClusterState,
  format: (ms: number) => string,
): string | undefined {
  const seconds: number[] = [];
  let oldest = Number.POSITIVE_INFINITY;
  for (const { load } of nodes) {
    const at = load.findIndex((sample) => sample[7] >= revision);
    const [second = 0] = load[at] ?? [];
    // A node that has just started does not know when its revisions were created.
    if (at > 0 && (load[at - 1]?.[7] ?? 0) > 0) seconds.push(second - 1);
    else if (at >= 0) oldest = Math.min(oldest, second);
  }
  if (seconds.length > 0) return format(Math.min(...seconds) * 1_000);
  if (Number.isFinite(oldest)) return `before ${timeOfDay(oldest * 1_000)}`;
  // The revision is newer than the last second of a node that is up to date.
  return nodes.some(({ isUp, load }) => isUp && load.at(-1)?.[7]) ? "just now" : undefined;
}
