import { test } from "vitest";
import { show } from "../support/show.ts";
import { faultRounds } from "./fault-rounds.ts";
import { faultyCluster } from "./faulty-cluster.ts";

const ROUNDS = 10;
const { FAULTS_SEED: given } = process.env;
const seed = given === undefined ? Date.now() % 1_000_000 : Number(given);
const setup = faultyCluster();

test(`${ROUNDS} rounds of random faults lose no write, and no read returns an outdated value`, async () => {
  show("rounds of everything", { seed, again: `FAULTS_SEED=${seed}` });
  await faultRounds(setup(), { rounds: ROUNDS, seed });
});
