import { describe, expect, test } from "vitest";
import type { Plan } from "../src/index.ts";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

const FOR_MS = 600_000;
const STEP_MS = 250;

/** A cluster whose client writes once every `writeEveryMs`. */
async function start(writeEveryMs: number, changes: Partial<Plan> = {}) {
  const cluster = await Scenario.start({ deadAfterMs: FOR_MS, ...changes });
  const client = cluster.connect();
  const verdicts = (): string[] => {
    const all = cluster.machines.flatMap(({ process }) => process?.node?.outliers.degraded ?? []);
    return [...new Set(all.map(({ name, cause }) => `${name} ${cause}`))];
  };
  let now = 0;
  /** Returns all verdicts of this time. */
  const run = async (ms: number): Promise<string[]> => {
    const seen = new Set<string>();
    for (const end = now + ms; now < end; now += STEP_MS) {
      if (now % writeEveryMs === 0) client.put("key", "value").catch(() => undefined);
      if (now % 2_500 === 0) cluster.hub.timeOutBrokenLinks();
      await cluster.run(STEP_MS);
      for (const verdict of verdicts()) seen.add(verdict);
    }
    return [...seen];
  };
  const cut = (a: Machine, b: Machine): void => {
    cluster.network.cut(a.slot, b.slot, cluster.timeline.now + FOR_MS);
    cluster.network.cut(b.slot, a.slot, cluster.timeline.now + FOR_MS);
  };
  await run(24_000);
  const standby = cluster.machines.find((one) => !cluster.voters.includes(one)) as Machine;
  return { cluster, run, verdicts, cut, standby };
}

describe("with two faults", () => {
  test.for([0, 1] as const)(
    "a slow leader moves although a standby cannot reach follower %i",
    async (at) => {
      const { cluster, run, verdicts, cut, standby } = await start(STEP_MS, { standbys: 1 });
      const { leader, followers } = cluster;
      cut(standby, followers[at]);
      await run(15_000);

      leader.disk.slowDown(200, FOR_MS);
      await run(8_000);

      expect(cluster.leader.name).toBe(followers[1 - at]?.name);
      await run(30_000);
      expect(verdicts()).toEqual([`${leader.name} disk`]);
    },
  );

  test("a slow leader moves although a standby's disk is frozen", async () => {
    const { cluster, run, standby } = await start(STEP_MS, { standbys: 1 });
    const { leader } = cluster;
    standby.disk.stall(cluster.timeline.now + FOR_MS);
    await run(15_000);

    leader.disk.slowDown(200, FOR_MS);
    await run(8_000);

    expect(cluster.leader.name).not.toBe(leader.name);
  });

  test("a slow follower is degraded although the standby cannot reach the other one", async () => {
    const { cluster, run, verdicts, cut, standby } = await start(STEP_MS, { standbys: 1 });
    const [slow, other] = cluster.followers;
    cut(standby, other);
    await run(15_000);

    slow.disk.slowDown(200, FOR_MS);
    await run(8_000);

    expect(verdicts()).toEqual([`${slow.name} disk`]);
  });

  test("a slow leader stays if its successor would lose the third voter", async () => {
    const { cluster, run, cut } = await start(STEP_MS);
    const { leader, followers } = cluster;
    cut(followers[0], followers[1]);
    await run(15_000);

    leader.disk.slowDown(200, FOR_MS);

    expect(await run(30_000)).toContain(`${leader.name} disk`);
    expect(cluster.leader.name).toBe(leader.name);
  });
});

describe("in a nearly idle cluster", () => {
  test.for([
    { everyMs: 8_000, afterWriteMs: 250 },
    { everyMs: 8_000, afterWriteMs: 7_750 },
    { everyMs: 3_000, afterWriteMs: 250 },
  ])(
    "a slow leader moves within 15 s, stays degraded, and recovers (%j)",
    async ({ everyMs, afterWriteMs }) => {
      const { cluster, run, verdicts } = await start(everyMs);
      await run(afterWriteMs);
      const { leader } = cluster;

      leader.disk.slowDown(400, 75_000);
      await run(15_000);

      expect(cluster.leader.name).not.toBe(leader.name);
      for (let second = 15; second < 75; second++) {
        expect(verdicts()).toEqual([`${leader.name} disk`]);
        await run(1_000);
      }
      await run(20_000);
      expect(verdicts()).toEqual([]);
    },
  );

  test("one write finds a slow disk, and its node recovers without another", async () => {
    const { cluster, run, verdicts } = await start(FOR_MS);
    const [slow] = cluster.followers;
    slow.disk.slowDown(400, 60_000);
    await cluster.call(cluster.connect().put("key", "value"));

    await run(59_000);
    expect(verdicts()).toEqual([`${slow.name} disk`]);
    await run(21_000);
    expect(verdicts()).toEqual([]);
  });

  test.for([400, 1_500])("single fsyncs of %i ms cause no verdict", async (slowMs) => {
    const { cluster, run } = await start(8_000);

    for (let write = 0; write < 8; write++) {
      cluster.leader.disk.slowDown(slowMs, STEP_MS);
      expect(await run(8_000)).toEqual([]);
    }
  });

  test.for([8_000, 24_000])(
    "uniformly slow disks cause no verdict and no lasting extra fsyncs, with a write every %i ms",
    async (everyMs) => {
      const { cluster, run } = await start(everyMs);
      for (const { disk } of cluster.machines) disk.slowDown(80, FOR_MS);
      const replica = cluster.leader.process?.node?.replicas.default;
      const frames = (): number => replica?.log.stats().frames ?? Number.NaN;
      expect(await run(48_000)).toEqual([]);
      const settled = frames();

      expect(await run(48_000)).toEqual([]);
      expect(frames() - settled).toBeLessThanOrEqual(48_000 / everyMs);
    },
  );
});
