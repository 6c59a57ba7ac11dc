import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { ClusterState } from "../cluster-state.ts";
import { timeOfDay } from "../format.ts";
import type { LoadSample } from "../node-report.ts";
import { whenCreated, whenCreatedExactly } from "./revision-time.ts";

/** One node, with these revisions at the end of the seconds 100, 101 and so on. */
function clusterWith(revisions: readonly number[]): ClusterState {
  const load = revisions.map((revision, at): LoadSample => [100 + at, 0, 0, 0, 0, 0, 0, revision]);
  const unknown = { member: undefined, report: undefined, respondedAt: 0, responseMs: 0 };
  return { nodes: [{ name: "n1", url: "", isUp: true, ...unknown, load }] };
}

beforeEach(() => void vi.useFakeTimers({ now: 200_000 }));
afterEach(() => void vi.useRealTimers());

test("tells the second in which a revision was created", () => {
  const cluster = clusterWith([3, 3, 4]);

  expect(whenCreated(4, cluster)).toMatchInlineSnapshot(`"1 min ago"`);
  expect(whenCreatedExactly(4, cluster)).toContain(timeOfDay(101_000));
});

test("tells no exact time for revisions that no node has seen arrive", () => {
  const cluster = clusterWith([3, 3, 4]);

  expect(whenCreatedExactly(2, cluster)?.replace(timeOfDay(100_000), "TIME")).toMatchInlineSnapshot(
    `"before TIME"`,
  );
  expect(whenCreatedExactly(5, cluster)).toMatchInlineSnapshot(`"just now"`);
});

test("tells no time without a node that is up to date", () => {
  expect(whenCreated(5, { nodes: [] })).toBeUndefined();
  expect(whenCreated(5, clusterWith([3, 4, 0]))).toBeUndefined();
});
