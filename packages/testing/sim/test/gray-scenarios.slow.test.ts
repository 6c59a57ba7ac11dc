import { WATCH_LIMITS } from "@holdfast/api";
import { describe, expect, test } from "vitest";
import { statusOf } from "../src/cluster-status.ts";
import { GRAY_FAULTS } from "../src/gray/gray-faults.ts";
import { focused, type Plan, runSeed, violationReport } from "../src/index.ts";
import { Scenario } from "./scenario.ts";
import { settle } from "./settle.ts";

test.each([
  ["loss", 3, 0],
  ["frozen-disk", 5, 0],
  ["cut-link", 3, 3],
])(
  "the cluster routes around %s on %i nodes with %i keyspaces",
  async (grayFault, nodes, keyspaces) => {
    const adjust = (plan: Plan) => ({ ...focused(plan, { grayFault, nodes }), keyspaces });
    const run = await runSeed({ seed: 1, hasGrayFailure: true, adjust, settle });

    expect(run.violation, violationReport(run)).toBeUndefined();
    expect([...run.marks.keys()]).toContain("routed around a gray failure");
  },
);

test.each([
  { recentEventsMax: WATCH_LIMITS.recentEventsMax, mark: "watch fed by a peer" },
  { recentEventsMax: 0, mark: "watch feed blocked by a compaction" },
])(
  "calls on a frozen disk survive frequent compactions: $mark",
  async ({ recentEventsMax, mark }) => {
    const workload = { compactMs: 1_000, bankClients: 3, thinkMs: 300 };
    const adjust = (plan: Plan) => ({
      ...focused(plan, { grayFault: "frozen-disk", nodes: 3, workload }),
      keyspaces: 0,
      watchLimits: { ...plan.watchLimits, recentEventsMax },
    });
    const run = await runSeed({ seed: 1, hasGrayFailure: true, adjust, settle });

    expect(run.violation, violationReport(run)).toBeUndefined();
    expect([...run.marks.keys()]).toContain(mark);
  },
);

test.each([3, 5])(
  "renewals that race with the log keep their guarantees on %i nodes",
  async (nodes) => {
    const adjust = (plan: Plan) => focused(plan, { grayFault: "lease-races", nodes });
    const run = await runSeed({ seed: nodes, hasGrayFailure: true, adjust, settle });

    expect(run.violation, violationReport(run)).toBeUndefined();
  },
);

describe("under light traffic", () => {
  async function start(changes: Partial<Plan> = {}) {
    const cluster = await Scenario.start({ deadAfterMs: 5_000, ...changes });
    const client = cluster.connect();
    const marked = new Set<string>();
    const termOf = () => Math.max(...cluster.machines.map((one) => statusOf(one)?.term ?? 0));
    /** Writes for this long, and returns the number of leader changes. */
    const run = async (seconds: number): Promise<number> => {
      const term = termOf();
      for (let step = 0; step < 4 * seconds; step++) {
        void client.put("key", "value");
        await cluster.run(250);
        for (const { process } of cluster.machines)
          for (const { name } of process?.node?.outliers.degraded ?? []) marked.add(name);
      }
      return termOf() - term;
    };
    await run(10);
    return { cluster, run, marked };
  }

  test("uniformly slow disks cause no verdict and no transfer", async () => {
    const { cluster, run, marked } = await start();
    for (const { disk } of cluster.machines) disk.slowDown(80, 60_000);

    expect(await run(80)).toBe(0);
    expect([...marked]).toEqual([]);
  });

  test("members that are 2, 30 and 150 ms apart are not degraded", async () => {
    const network = { latencyMs: 1, slowProbability: 0, lossProbability: 0, distanceMs: 75 };
    const { run, marked } = await start({ network });

    expect(await run(60)).toBeLessThanOrEqual(1);
    expect([...marked]).toEqual([]);
  });

  test("a leader that is too distant, but not degraded, moves once", async () => {
    const { cluster, run, marked } = await start();
    GRAY_FAULTS.delay.inject(cluster, cluster.leader, 0.3, 60_000);

    expect(await run(50)).toBe(1);
    expect([...marked]).toEqual([]);
  });

  test("transfers back off if the slowdown follows the leadership", async () => {
    const { cluster, run } = await start();
    let transfers = 0;
    for (let second = 0; second < 180; second++) {
      const leader = cluster.machines.find((one) => statusOf(one)?.role === "leader");
      leader?.disk.slowDown(100, 1_000);
      transfers += await run(1);
    }

    // At once, 31 s later, and another 62 s later.
    expect(transfers).toBe(3);
  });

  test("leadership returns to the leader zone only after its node has recovered", async () => {
    const { cluster, run } = await start({ hasLeaderZone: true });
    await run(20);
    const preferred = cluster.leader;
    preferred.disk.slowDown(100, 340_000);

    expect(await run(340)).toBe(1);
    await run(30);
    expect(cluster.leader.name).toBe(preferred.name);
  });
});
