import { KeyWorkload, recordHistory, UniqueWrites } from "@holdfast/chaos";
import type { HistoryRecorder } from "@holdfast/checker";
import type { NodeProcess } from "holdfast/testing";
import { beforeAll, describe, expect, test } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

/** The default value. The death of a process must be noticed sooner. */
const ELECTION_TIMEOUT_MS = 1000;
const cluster = sharedCluster();

interface Kill {
  readonly victim: NodeProcess;
  readonly writes: UniqueWrites;
  readonly history: HistoryRecorder;
  readonly killedAt: number;
  readonly lost: readonly string[];
  readonly leaderAfter: NodeProcess;
}

/** Kills a node with SIGKILL while SDK and etcd clients write through every node. */
async function killDuringWrites(prefix: string, victim: NodeProcess): Promise<Kill> {
  const history = recordHistory();
  await using writes = new UniqueWrites(prefix, { history });
  await using contended = new KeyWorkload(`contended of ${prefix}`, history);
  await writes.addSdk(cluster(), 4);
  await contended.addSdk(cluster(), 3);
  for (const node of cluster().nodes) {
    writes.addEtcd(node, 3);
    contended.addEtcd(node, 1);
  }
  await writes.untilMore(300);
  const killedAt = performance.now();
  await cluster().kill(victim);
  await writes.untilMore(300);
  await Promise.all([writes.stop(), contended.stop()]);
  const leaderAfter = await cluster().leader();
  await repair(cluster());
  await using client = await cluster().connect();
  await contended.stopAndReadKeys(client);
  return { victim, writes, history, killedAt, lost: await writes.lost(client), leaderAfter };
}

describe("kill -9 of the leader", () => {
  let kill: Kill;
  beforeAll(async () => {
    kill = await killDuringWrites("leader-killed/", await cluster().leader());
  });

  test("no acknowledged write is lost", () => {
    expect(kill.lost).toEqual([]);
  });

  test("the history is linearizable", () => {
    expectLinearizable(kill.history, { atLeast: 1200 });
  });

  test("another node becomes leader", () => {
    expect(kill.leaderAfter.id).not.toBe(kill.victim.id);
  });

  test("etcd clients of the followers and SDK clients see no error", () => {
    expect(kill.writes.failed.filter(({ node }) => node !== kill.victim.id)).toEqual([]);
  });

  test("the other nodes accept writes again within an election timeout", () => {
    const next = kill.writes.acknowledged.find(
      ({ node, startedAt }) =>
        startedAt >= kill.killedAt && node !== undefined && node !== kill.victim.id,
    );

    expect((next?.acknowledgedAt ?? Infinity) - kill.killedAt).toBeLessThan(ELECTION_TIMEOUT_MS);
  });
});

describe("kill -9 of a follower", () => {
  let leader: NodeProcess;
  let kill: Kill;
  beforeAll(async () => {
    leader = await cluster().leader();
    const [victim] = cluster().others(leader);
    if (victim === undefined) throw new Error("there is no follower");
    kill = await killDuringWrites("follower-killed/", victim);
  });

  test("no acknowledged write is lost", () => {
    expect(kill.lost).toEqual([]);
  });

  test("the history is linearizable", () => {
    expectLinearizable(kill.history, { atLeast: 1200 });
  });

  test("clients of the other nodes see no error", () => {
    expect(kill.writes.failed.filter(({ node }) => node !== kill.victim.id)).toEqual([]);
  });

  test("the leader does not change", () => {
    expect(kill.leaderAfter.id).toBe(leader.id);
  });
});
