import { longestGapMs } from "@holdfast/chaos";
import { expect } from "vitest";
import { untilAllCaughtUp } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import {
  CheckedLoad,
  caughtUp,
  latestTerm,
  leaders,
  stepDownMs,
  untilPassed,
} from "./checked-load.ts";
import { type NetworkedCluster, roles } from "./networked-cluster.ts";
import { FOLLOWER_PARTITIONS, LEADER_PARTITIONS } from "./partitions.ts";

/**
 * The default value. A follower starts an election after one to two of these without a heartbeat.
 */
const ELECTION_TIMEOUT_MS = 1000;
/** Two election timeouts, one election, and some time for busy machines. */
const SERVED_WITHIN_MS = 3000;
/** A leader steps down after one election timeout without a majority. */
const STEPS_DOWN_WITHIN_MS = 2 * ELECTION_TIMEOUT_MS;
/**
 * Nodes close broken connections within 1.5 s and connect within 1 s. The rest is for busy
 * machines.
 */
const BACK_WITHIN_MS = 10_000;
/** One election, and another one if two followers start elections at the same time. */
const TERMS_MAX = 2;
/** More than two election timeouts, so that a follower without a leader starts an election. */
const FOLLOWER_LASTS_MS = 2200;
/** Less than an election takes. Smaller gaps come from other load on this machine. */
const GAP_MS_MAX = ELECTION_TIMEOUT_MS;

/**
 * Partitions the leader while clients write. Checks that it steps down in time, that another node
 * leads in time, and that no read returns an outdated value.
 */
export async function partitionLeader(
  { cluster, network }: NetworkedCluster,
  kind: keyof typeof LEADER_PARTITIONS,
): Promise<void> {
  await using load = await CheckedLoad.begin(`leader ${kind}`, cluster);
  const all = await roles(cluster);
  const before = await latestTerm(cluster);

  await network.setFaults(LEADER_PARTITIONS[kind](all));

  const since = performance.now();
  const [servedMs, downMs] = await Promise.all([
    load.nextWriteMs(since, { except: all.leader }),
    stepDownMs(all.leader, since),
  ]);
  const leading = await leaders(cluster);
  await load.writes.untilMore(100);
  const healedAt = performance.now();
  await network.heal();
  const backMs = await caughtUp(cluster, all.leader, healedAt);
  await load.writes.untilMore(50);
  const terms = (await latestTerm(cluster)) - before;

  show(`leader ${kind}`, { servedMs, downMs, backMs, terms, sdkMs: load.slowestSdkWriteMs });
  expect(leading).toHaveLength(1);
  expect(leading).not.toContain(all.leader.id);
  expect(servedMs).toBeLessThan(SERVED_WITHIN_MS);
  expect(downMs).toBeLessThan(STEPS_DOWN_WITHIN_MS);
  expect(backMs).toBeLessThan(BACK_WITHIN_MS);
  expect(terms).toBeGreaterThan(0);
  expect(terms).toBeLessThanOrEqual(TERMS_MAX);
  expect((await cluster.leader()).id).toBe(leading[0]);
  expect(load.sdkFailures).toEqual([]);
  await load.check({ atLeast: 300 });
}

/**
 * Partitions a follower while clients write. Checks that there is no election, neither during the
 * partition nor after it.
 */
export async function partitionFollower(
  { cluster, network }: NetworkedCluster,
  kind: keyof typeof FOLLOWER_PARTITIONS,
): Promise<void> {
  await using load = await CheckedLoad.begin(`follower ${kind}`, cluster);
  const all = await roles(cluster);
  const before = await latestTerm(cluster);

  await network.setFaults(FOLLOWER_PARTITIONS[kind](all));

  const since = performance.now();
  await untilPassed(FOLLOWER_LASTS_MS, since);
  const healedAt = performance.now();
  await network.heal();
  const backMs = await caughtUp(cluster, all.follower, healedAt);
  await load.writes.untilMore(50);
  const gapMs = longestGapMs(load.writes, since, performance.now());

  show(`follower ${kind}`, { gapMs, backMs, sdkMs: load.slowestSdkWriteMs });
  expect(await latestTerm(cluster)).toBe(before);
  expect(await cluster.leader()).toBe(all.leader);
  expect(gapMs).toBeLessThan(GAP_MS_MAX);
  expect(backMs).toBeLessThan(BACK_WITHIN_MS);
  expect(load.sdkFailures).toEqual([]);
  await load.check({ atLeast: 300 });
}

/**
 * Like {@link partitionFollower}, but without writes. Then the follower's log is as long as the
 * others', so that only the check for a live leader prevents its election.
 */
export async function partitionIdleFollower(
  { cluster, network }: NetworkedCluster,
  kind: keyof typeof FOLLOWER_PARTITIONS,
): Promise<void> {
  await untilAllCaughtUp(cluster);
  const all = await roles(cluster);
  const before = await latestTerm(cluster);

  await network.setFaults(FOLLOWER_PARTITIONS[kind](all));

  await untilPassed(FOLLOWER_LASTS_MS, performance.now());
  const during = await latestTerm(cluster);
  await network.heal();
  await caughtUp(cluster, all.follower, performance.now());
  expect(await cluster.leader()).toBe(all.leader);
  expect([during, await latestTerm(cluster)]).toEqual([before, before]);
}
