import { longestGapMs } from "@holdfast/chaos";
import { expect, test } from "vitest";
import { cut, type LinkFault, lossy } from "../support/private-network.ts";
import { requireTool } from "../support/require-tool.ts";
import { show } from "../support/show.ts";
import { CheckedLoad, caughtUp, latestTerm, leaders, untilPassed } from "./checked-load.ts";
import { type NetworkedCluster, networkedCluster, roles } from "./networked-cluster.ts";
import { ring } from "./partitions.ts";

/**
 * Links are alternately cut and restored for this long: shorter than an election timeout, longer
 * than the heartbeat interval.
 */
const FLAP_MS = 300;
const FLAPS = 6;
const LOSS = 0.3;
const LASTS_MS = 2500;
/** A fraction of the bandwidth that the load needs. */
const NARROW_KBIT = 64;
/** Less than an election takes. Smaller gaps come from other load on this machine. */
const GAP_MS_MAX = 1000;
/** If a heartbeat arrives in between, the followers wait for up to two election timeouts again. */
const ELECTION_GAP_MS_MAX = 5000;
/**
 * Nodes close broken connections within 1.5 s, connect within 1 s, and elect a leader within 2 s.
 */
const SERVED_WITHIN_MS = 6000;
const setup = networkedCluster();

/** Cuts and restores links several times. */
async function flap({ network }: NetworkedCluster, faults: readonly LinkFault[]): Promise<void> {
  for (let round = 0; round < FLAPS; round++) {
    await network.setFaults(faults);
    await untilPassed(FLAP_MS, performance.now());
    await network.heal();
    await untilPassed(FLAP_MS, performance.now());
  }
}

test("a follower whose links are cut and restored repeatedly causes no election, and writes continue", async () => {
  const { cluster, network } = setup();
  await using load = await CheckedLoad.begin("flapping follower", cluster);
  const { leader, follower, other } = await roles(cluster);
  const before = await latestTerm(cluster);
  const since = performance.now();

  await flap({ cluster, network }, cut(follower.id, leader.id, other.id));

  const healedAt = performance.now();
  const backMs = await caughtUp(cluster, follower, healedAt);
  const gapMs = longestGapMs(load.writes, since, performance.now());
  show("flapping follower", { gapMs, backMs });
  expect(gapMs).toBeLessThan(GAP_MS_MAX);
  expect(await latestTerm(cluster)).toBe(before);
  expect((await cluster.leader()).id).toBe(leader.id);
  await load.check({ atLeast: 300 });
});

test("a follower that loses 30 % of its packets causes no election, and writes continue", async () => {
  const { cluster, network } = setup();
  await using load = await CheckedLoad.begin("lossy follower", cluster);
  const { leader, follower, other } = await roles(cluster);
  const before = await latestTerm(cluster);

  await network.setFaults(lossy(LOSS, follower.id, leader.id, other.id));

  const since = performance.now();
  await untilPassed(LASTS_MS, since);
  const gapMs = longestGapMs(load.writes, since, performance.now());
  const healedAt = performance.now();
  await network.heal();
  const backMs = await caughtUp(cluster, follower, healedAt);
  show("lossy follower", { gapMs, backMs });
  expect(gapMs).toBeLessThan(GAP_MS_MAX);
  expect(await latestTerm(cluster)).toBe(before);
  await load.check({ atLeast: 300 });
});

test("a follower with too little bandwidth causes no election, and writes continue", async (context) => {
  requireTool("tbf", context);
  const { cluster, network } = setup();
  await using load = await CheckedLoad.begin("narrow follower", cluster);
  const { leader, follower } = await roles(cluster);
  const before = await latestTerm(cluster);

  await network.limitBandwidth(follower.id, NARROW_KBIT);

  const since = performance.now();
  await untilPassed(LASTS_MS, since);
  const gapMs = longestGapMs(load.writes, since, performance.now());
  const healedAt = performance.now();
  await network.heal();
  const backMs = await caughtUp(cluster, follower, healedAt);
  show("narrow follower", { gapMs, backMs });
  expect(gapMs).toBeLessThan(GAP_MS_MAX);
  expect(await latestTerm(cluster)).toBe(before);
  expect(await cluster.leader()).toBe(leader);
  await load.check({ atLeast: 300 });
});

// The tests share a cluster. This fault can get the leader marked as degraded a few seconds later,
// so it must follow the tests that expect the leader to stay.
test("a leader whose links are cut and restored repeatedly is replaced once, and writes continue", async () => {
  const { cluster, network } = setup();
  await using load = await CheckedLoad.begin("flapping leader", cluster);
  const { leader, follower, other } = await roles(cluster);
  const before = await latestTerm(cluster);
  const since = performance.now();

  await flap({ cluster, network }, cut(leader.id, follower.id, other.id));

  await load.writes.untilMore(50);
  const gapMs = longestGapMs(load.writes, since, performance.now());
  const terms = (await latestTerm(cluster)) - before;
  show("flapping leader", { gapMs, terms });
  expect(gapMs).toBeLessThan(ELECTION_GAP_MS_MAX);
  expect(terms).toBeLessThanOrEqual(2);
  await load.check({ atLeast: 300 });
});

test("three nodes that each hear only one other return no outdated value, and elect a leader soon after the fault", async () => {
  const { cluster, network } = setup();
  await using load = await CheckedLoad.begin("ring", cluster);
  const all = await roles(cluster);
  const before = await latestTerm(cluster);
  await network.setFaults(ring(all));
  const since = performance.now();
  await untilPassed(LASTS_MS, since);
  const leading = await leaders(cluster);

  await network.heal();

  const servedMs = await load.nextWriteMs(performance.now());
  const terms = (await latestTerm(cluster)) - before;
  show("ring", { servedMs, terms });
  expect(leading).toEqual([]);
  expect(servedMs).toBeLessThan(SERVED_WITHIN_MS);
  expect(terms).toBeLessThanOrEqual(2);
  await load.check({ atLeast: 150 });
});
