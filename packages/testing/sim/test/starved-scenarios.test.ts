import { expect, test } from "vitest";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

/** At 3% of a core, one iteration of a busy event loop takes this long. */
const STALL_MS = 2_500;

/** Starves a node under load. Resolves with the stalls after which it sent clients away. */
async function starve(cluster: Scenario, sick: Machine, stalls: number) {
  const router = sick.process?.node?.router;
  const client = cluster.connect();
  const seen = { keepAlives: [] as number[], calls: [] as number[] };
  let stall = 0;
  router?.onStarved(() => seen.keepAlives.push(stall));
  router?.onIsolated(() => seen.calls.push(stall));
  while (++stall <= stalls) {
    // Each iteration ends before the disk has completed its write.
    sick.disk.stall(cluster.timeline.now + STALL_MS + 2);
    cluster.pause(sick, STALL_MS);
    client.put("key", "value").catch(() => undefined);
    await cluster.run(STALL_MS + 1);
  }
  stall = 0;
  return seen;
}

test("a starved follower gives up its keep-alives at the first stall, and then its calls", async () => {
  const cluster = await Scenario.start();
  const [sick] = cluster.followers;
  await cluster.run(15_000);

  const seen = await starve(cluster, sick, 8);
  await cluster.run(2_000);

  expect(seen).toEqual({ keepAlives: [1], calls: [2] });
  expect(sick.process?.node?.router.isIsolated("default")).toBe(false);
});

test("a node that sheds calls before its verdict blames the CPU, not the network", async () => {
  const cluster = await Scenario.start();
  const [sick] = cluster.followers;
  await cluster.run(15_000);

  expect((await starve(cluster, sick, 2)).calls).toEqual([2]);

  expect(sick.process?.node?.degradedNodes).toMatchObject([{ name: sick.name, cause: "cpu" }]);
});

test("a single pause sheds no calls, and a later one moves the keep-alives again", async () => {
  const cluster = await Scenario.start();
  const [sick] = cluster.followers;

  for (let count = 0; count < 2; count++) {
    await cluster.run(15_000);
    const seen = await starve(cluster, sick, 1);
    await cluster.run(2_000);
    expect(seen).toEqual({ keepAlives: [1], calls: [] });
  }
});

test("a stall that begins while the node samples itself moves the keep-alives too", async () => {
  const cluster = await Scenario.start();
  const [{ process }] = cluster.followers;
  await cluster.run(15_000);
  const stalls = [STALL_MS];
  let moves = 0;
  process?.node?.router.onStarved(() => moves++);
  process?.node?.outliers.onReview(() => process.time.skip(stalls.pop() ?? 0));

  await cluster.run(15_000);

  expect({ stalls, moves }).toEqual({ stalls: [], moves: 1 });
});

test("a starved node without peers keeps its clients", async () => {
  const cluster = await Scenario.start({ nodes: 1 });

  expect(await starve(cluster, cluster.leader, 4)).toEqual({ keepAlives: [], calls: [] });
});
