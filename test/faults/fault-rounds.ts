import { SeededRandom } from "@holdfast/base";
import { UniqueWrites } from "@holdfast/chaos";
import { eventually } from "@holdfast/testkit";
import { expect } from "vitest";
import { show } from "../support/show.ts";
import { CheckedLoad, latestTerm } from "./checked-load.ts";
import { drawFaults } from "./faults.ts";
import type { FaultyCluster } from "./faulty-cluster.ts";
import { roles } from "./networked-cluster.ts";

/** A fault lasts until clients have made this many writes, but within these limits. */
const WRITES = 200;
const LASTS_MS = { min: 1000, max: 2500 } as const;
/**
 * The cluster closes broken connections within 1.5 s and connects within 1 s, an election takes 2
 * s, and a client waits 2 s for a node.
 */
const SERVED_WITHIN_MS = 8000;
/**
 * The maximum number of elections in a round. The leader may be lost when the fault begins and when
 * it ends, and votes may be split.
 */
const TERMS_MAX = 5;
/** The load from clients that stay connected through all rounds. */
const STAYING = { clients: 2, perSecond: 20 } as const;

/**
 * Runs rounds in which one or two random faults occur while clients write. Checks the results after
 * each round. Some clients stay connected through all rounds; their writes are checked at the end.
 */
export async function faultRounds(
  setup: FaultyCluster,
  { rounds, seed }: { readonly rounds: number; readonly seed: number },
): Promise<void> {
  const random = new SeededRandom(seed);
  const { cluster } = setup;
  await using staying = new UniqueWrites("staying/", { perSecond: STAYING.perSecond });
  for (let client = 0; client < STAYING.clients; client++) await staying.addSdk(cluster, 1);
  for (let round = 1; round <= rounds; round++) {
    await faultRound(setup, { random, round, seed });
  }
  await staying.stop();
  await using client = await cluster.connect();
  expect(await staying.lost(client)).toEqual([]);
}

async function faultRound(
  setup: FaultyCluster,
  {
    random,
    round,
    seed,
  }: { readonly random: SeededRandom; readonly round: number; readonly seed: number },
): Promise<void> {
  const { cluster } = setup;
  const faults = drawFaults(random);
  const what = `round ${round} of seed ${seed}: ${faults.map((fault) => fault.what).join(" and ")}`;
  await using load = await CheckedLoad.begin(`round ${round}`, cluster);
  const all = await roles(cluster);
  const before = await latestTerm(cluster);
  const since = performance.now();
  const goal = load.writes.acknowledged.length + WRITES;

  const chosen = faults.map((fault) => ({ ...fault, begin: () => fault.begin(setup, all) }));
  const written = await load.experiment.run(chosen, async () => {
    await eventually(
      () => {
        const pastMs = performance.now() - since;
        const isDone = load.writes.acknowledged.length >= goal;
        return pastMs >= LASTS_MS.max || (isDone && pastMs >= LASTS_MS.min);
      },
      { within: 2 * LASTS_MS.max + SERVED_WITHIN_MS, what },
    );
    return load.writes.acknowledged.length + WRITES - goal;
  });
  // A wiped node can only rejoin after the end of the link faults.
  for (const { recovered } of faults) await recovered?.(setup, all);

  const servedMs = await load.nextWriteMs(performance.now());
  const terms = (await latestTerm(cluster)) - before;
  show(what, { written, servedMs: Math.round(servedMs), terms });
  expect(servedMs, what).toBeLessThan(SERVED_WITHIN_MS);
  expect(terms, what).toBeLessThanOrEqual(TERMS_MAX);
  await load.check({ atLeast: 100 });
}
