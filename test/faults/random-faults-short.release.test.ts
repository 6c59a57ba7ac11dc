import { test } from "vitest";
import { faultRounds } from "./fault-rounds.ts";
import { faultyCluster } from "./faulty-cluster.ts";

const setup = faultyCluster();

// `test/faults/random-faults.release.test.ts` runs more rounds with a random seed.
test("two rounds of random faults lose no write, and no read returns an outdated value", async () => {
  await faultRounds(setup(), { rounds: 2, seed: 1 });
});
