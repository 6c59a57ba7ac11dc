import { expect, test } from "vitest";
import type { SeenNode } from "./cluster-state.ts";
import { loadSeries } from "./load-series.ts";
import type { LoadSample, ReportedMember } from "./node-report.ts";

function nodeWith(load: readonly LoadSample[]): SeenNode {
  const unknown = { member: undefined, report: undefined, respondedAt: 0, responseMs: 0 };
  return { name: "n", url: "", isUp: true, ...unknown, load };
}

test("adds up the nodes, and weights the latency by the operations", () => {
  const nodes = [
    nodeWith([[100, 1, 2, 10, 20, 30, 5, 1]]),
    nodeWith([[100, 3, 0, 2, 0, 40, 6, 1]]),
  ];

  const { seconds, reads, writes, latency, loopDelay } = loadSeries(nodes, 300);

  expect(seconds).toEqual([100]);
  expect([...reads, ...writes, ...latency, ...loopDelay].map(({ values }) => values)).toEqual([
    [4],
    [2],
    [40],
    [4],
    [20],
    [5],
    [6],
  ]);
});

test("a second without a report is a gap, and the latest second waits for all nodes", () => {
  const idle = [0, 0, 0, 0, 0, 0, 0] as const;
  const one = nodeWith([
    [100, ...idle],
    [103, ...idle],
    [104, ...idle],
  ]);
  const other = nodeWith([[103, ...idle]]);

  const { seconds, writes } = loadSeries([one, other], 300);

  expect(seconds).toEqual([100, 101, 102, 103]);
  expect(writes[0]?.values).toEqual([0, null, null, 0]);
});

test("an idle second has no latency, and no node shares a color with an operation", () => {
  const nodes = Array.from({ length: 7 }, () => nodeWith([[100, 0, 0, 0, 0, 0, 1, 0]]));

  const { latency, loopDelay } = loadSeries(nodes, 300);

  expect(latency.flatMap(({ values }) => values)).toEqual([null, null, null]);
  for (const { colour } of latency)
    expect(loopDelay.map((node) => node.colour)).not.toContain(colour);
});

test("a wiped node counts once while it is two members", () => {
  const member = (id: number, replaces?: number): SeenNode => ({
    ...nodeWith([[100, 0, 7, 0, 0, 0, 1, 1]]),
    member: { id, replaces } as ReportedMember,
  });

  const { writes, loopDelay } = loadSeries([member(3), member(4, 3)], 300);

  expect(writes[0]?.values).toEqual([7]);
  expect(loopDelay).toHaveLength(1);
});
