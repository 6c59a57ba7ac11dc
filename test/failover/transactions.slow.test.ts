import { checkLinearizable, explain } from "@holdfast/checker";
import { expect, test } from "vitest";
import { requireLegal } from "../support/history-checks.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";
import { transactionModel } from "./transaction-model.ts";
import { TransactionWorkload } from "./transaction-workload.ts";

const PATIENT = { timeoutMs: 5000 };
/**
 * Shorter than most elections, so that transactions sent to the killed leader have an unknown
 * outcome.
 */
const HASTY = { timeoutMs: 40, readsLocally: true };
const KILLS_MAX = 5;
const cluster = sharedCluster();

test("transactions over several keys are strictly serializable while the leader is killed and restarted", async () => {
  await using workload = new TransactionWorkload();
  await workload.add(cluster(), 5, PATIENT);
  await workload.add(cluster(), 3, HASTY);
  await workload.untilMore(40);
  let kills = 0;
  do {
    const leader = await cluster().leader();
    await leader.kill();
    await workload.untilMore(50);
    await leader.start();
    await workload.untilMore(30);
  } while (++kills < KILLS_MAX && workload.count(undefined) === 0);
  await workload.stop();
  await repair(cluster());
  await using client = await cluster().connect();
  await workload.readAll(client);

  const verdict = checkLinearizable(transactionModel, workload.history);
  requireLegal({ kind: verdict.kind, text: explain(verdict) }, workload.history);
  expect(workload.count(false)).toBeGreaterThan(5);
  expect(workload.count(undefined)).toBeGreaterThan(0);
});
