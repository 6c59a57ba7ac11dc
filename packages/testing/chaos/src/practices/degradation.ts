import { setTimeout as pause } from "node:timers/promises";
import { EtcdEndpoint } from "@holdfast/client";
import { eventually } from "@holdfast/testkit";
import { Experiment } from "../experiment.ts";
import { nodeFault } from "../faults/node-faults.ts";
import { describeOutcome, isCorrect, type Shown } from "../practice.ts";

const KEY = "price";
const READS = 20;
const READ_MS_MAX = 500;
const BACK_MS_MAX = 5000;
const WITHIN_MS = 30_000;
const OUTAGE_MS = 3000;

/**
 * Kills two of three nodes. The last one still answers serializable reads, and writes return
 * without an operator.
 */
export async function showDegradation(print: (line: string) => void): Promise<Shown> {
  await using experiment = await Experiment.start();
  const { cluster, writes } = experiment;
  const leader = await cluster.leader();
  const [survivor, second] = cluster.others(leader);
  if (survivor === undefined || second === undefined) throw new Error("there must be three nodes");
  using endpoint = new EtcdEndpoint(survivor.client);
  await endpoint.put(KEY, "42", { timeoutMs: WITHIN_MS });

  const readTimes: number[] = [];
  const readAlone = async (): Promise<void> => {
    for (let read = 0; read < READS; read++) {
      const startedAt = performance.now();
      const value = await endpoint.get(KEY, { serializable: true, timeoutMs: WITHIN_MS });
      if (value === undefined) throw new Error(`${survivor.id} has lost the key ${KEY}`);
      readTimes.push(performance.now() - startedAt);
      await pause(OUTAGE_MS / READS);
    }
  };
  await experiment.run([nodeFault("kill", leader, second)], readAlone, print);
  const startedAt = performance.now();
  await eventually(() => writes.acknowledged.some((write) => write.startedAt > startedAt), {
    within: WITHIN_MS,
    what: "a write after the nodes have restarted",
  });
  const backMs = performance.now() - startedAt;
  const outcome = await experiment.finish();
  return {
    did: "kill two of three nodes for three seconds, then restart them",
    found: `${READS} of ${READS} serializable reads served; ${describeOutcome(outcome)}`,
    isCorrect: isCorrect(outcome),
    budgets: [
      { what: "slowest read", ms: Math.max(...readTimes), limitMs: READ_MS_MAX },
      { what: "write recovery after restart", ms: backMs, limitMs: BACK_MS_MAX },
    ],
    outcomes: [outcome],
  };
}
