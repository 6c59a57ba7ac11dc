import { distinctNodes, type SeenNode } from "./cluster-state.ts";
import type { Series } from "./load-chart.tsx";
import type { LoadSample } from "./node-report.ts";

/** The load of the cluster, for the charts. */
export interface LoadSeries {
  readonly seconds: readonly number[];
  readonly writes: readonly Series[];
  readonly reads: readonly Series[];
  readonly latency: readonly Series[];
  readonly loopDelay: readonly Series[];
}

/** Nodes have their own palette, so that no color means both a node and an operation. */
const NODE_COLOURS = ["series-3", "series-4", "series-6", "series-5", "series-7"];
/** The charts wait this long for the load of a node. */
const LATE_SECONDS = 3;

/**
 * Adds up the load of all nodes in each of the last seconds. A second is empty if no node has
 * reported it.
 */
export function loadSeries(members: readonly SeenNode[], range: number): LoadSeries {
  const nodes = distinctNodes({ nodes: members });
  const up = nodes.filter(({ isUp }) => isUp);
  const ends = (up.length > 0 ? up : nodes).map(({ load }) => load.at(-1)?.[0] ?? 0);
  const latest = Math.max(0, ...ends);
  // Not all nodes have reported the latest seconds yet. Without them, the sums would be too low.
  const last = Math.max(latest - LATE_SECONDS, Math.min(latest, ...ends));
  const first = Math.max(
    last - range,
    Math.min(last, ...nodes.map(({ load }) => load[0]?.[0] ?? last)),
  );
  const seconds = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  const samples = nodes.map(({ load }) => bySecond(load, first, seconds.length));
  const combined = (combine: (present: readonly LoadSample[]) => number | null) =>
    seconds.map((_, at) => {
      const present = samples.map((ofNode) => ofNode[at]).filter((sample) => sample !== undefined);
      return present.length === 0 ? null : combine(present);
    });
  const sum = (column: number) =>
    combined((present) => present.reduce((total, sample) => total + (sample[column] ?? 0), 0));
  const average = (count: number, ms: number) =>
    combined((present) => {
      const total = present.reduce((all, sample) => all + (sample[count] ?? 0), 0);
      const totalMs = present.reduce((all, s) => all + (s[count] ?? 0) * (s[ms] ?? 0), 0);
      return total === 0 ? null : totalMs / total;
    });
  return {
    seconds,
    reads: [{ label: "all nodes", colour: "series-2", values: sum(1), isArea: true }],
    writes: [{ label: "all nodes", colour: "series-1", values: sum(2), isArea: true }],
    latency: [
      {
        label: "slowest",
        colour: "muted",
        // An idle second has no latency, rather than one of zero.
        values: combined((all) =>
          all.some((s) => s[1] + s[2] > 0) ? Math.max(...all.map((s) => s[5])) : null,
        ),
      },
      { label: "reads", colour: "series-2", values: average(1, 3) },
      { label: "writes", colour: "series-1", values: average(2, 4) },
    ],
    loopDelay: nodes.map(({ name }, at) => ({
      label: name,
      colour: NODE_COLOURS[at % NODE_COLOURS.length] as string,
      values: seconds.map((_, second) => samples[at]?.[second]?.[6] ?? null),
    })),
  };
}

function bySecond(
  load: readonly LoadSample[],
  first: number,
  count: number,
): readonly (LoadSample | undefined)[] {
  const found = new Array<LoadSample | undefined>(count);
  for (const sample of load) if (sample[0] >= first) found[sample[0] - first] = sample;
  return found;
}
