import { longestGapMs } from "@holdfast/chaos";
import { eventually, LOOPBACK_HOST, type NodeProcess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { CheckedLoad, latestTerm } from "./checked-load.ts";
import { sharedClocks } from "./shared-clocks.ts";
import type { ShiftedClock } from "./shifted-clock.ts";

const HOUR_S = 3600;
/** Each jump is longer than any timeout of a node, and than the idle timeout of a session. */
const JUMPS_S: readonly number[] = [2 * HOUR_S, -HOUR_S, 0];
/** The number of quick jumps back and forth after that. */
const QUICK_JUMPS = 10;
/** Far less than any jump. Other tests on this machine cause some delay. */
const GAP_MS_MAX = 2000;
/** The date of a response has a resolution of one second. */
const SLACK_S = 30;

const clocks = sharedClocks();
const cluster = sharedCluster(() => {
  const all = clocks()?.all;
  return all === undefined ? undefined : { hosts: all.map((clock) => clock.on(LOOPBACK_HOST)) };
});

/** Returns the clock of a node. */
function clockOf(node: NodeProcess): ShiftedClock {
  const found = clocks();
  if (found === undefined) throw new Error("there are no clocks");
  return found.of(node);
}

/** Sets a node's clock, and waits until the date in the node's HTTP responses shows it. */
async function jump(node: NodeProcess, seconds: number): Promise<void> {
  await clockOf(node).shift(seconds);
  await eventually(
    async () => {
      const { headers } = await fetch(`http://${node.client}/health`);
      const fastS = (Date.parse(headers.get("date") ?? "") - Date.now()) / 1000;
      if (Math.abs(fastS - seconds) > SLACK_S) throw new Error(`it is ${fastS} s fast`);
      return true;
    },
    { within: 5000, what: `the clock of ${node.id} is ${seconds} s fast` },
  );
}

/** Changes a node's clock several times while clients write. */
async function disturb(node: NodeProcess, load: CheckedLoad): Promise<void> {
  for (const seconds of JUMPS_S) {
    await jump(node, seconds);
    await load.writes.untilMore(10);
  }
  for (let jumps = 1; jumps <= QUICK_JUMPS; jumps++) {
    await clockOf(node).shift(jumps % 2 === 0 ? HOUR_S : -HOUR_S);
    await load.writes.untilMore(2);
  }
}

test("jumps of the system clock, on the leader or a follower, cause no election and no failed write", async () => {
  await using load = await CheckedLoad.begin("jumps", cluster());
  const leader = await cluster().leader();
  const [follower] = cluster().others(leader);
  if (follower === undefined) throw new Error("there is no follower");
  const before = await latestTerm(cluster());
  const since = performance.now();

  await disturb(leader, load);
  await disturb(follower, load);

  const gapMs = longestGapMs(load.writes, since, performance.now());
  show("clock jumps", { gapMs });
  expect(gapMs).toBeLessThan(GAP_MS_MAX);
  expect(await latestTerm(cluster())).toBe(before);
  expect(await cluster().leader()).toBe(leader);
  expect(load.writes.failed).toEqual([]);
  await load.check({ atLeast: 150 });
});
