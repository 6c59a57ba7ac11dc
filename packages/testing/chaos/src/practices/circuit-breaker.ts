import { RequestError } from "@holdfast/client";
import { eventually, startCluster } from "@holdfast/testkit";
import { withFaults } from "../faults/fault.ts";
import { nodeFault } from "../faults/node-faults.ts";
import { count, type Shown } from "../practice.ts";

const CALLS = 500;
const REJECTED_MS_MAX = 50;
const RECOVERY_MS_MAX = 8000;
const WAIT_MS_MAX = 60_000;

/**
 * Kills two of three nodes. The client's calls soon fail immediately instead of waiting, until
 * there is a quorum again.
 */
export async function showCircuitBreaker(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  await using client = await cluster.connect();
  await client.put("price", "42");
  const leader = await cluster.leader();
  const [, second] = cluster.others(leader);
  if (second === undefined) throw new Error("there must be three nodes");
  const write = async (): Promise<RequestError | undefined> => {
    try {
      await client.put("price", "43");
      return undefined;
    } catch (error) {
      if (error instanceof RequestError) return error;
      throw error;
    }
  };
  let [slowestMs, unclear] = [0, 0];
  print(`kill ${leader.id} and ${second.id}`);
  await withFaults([nodeFault("kill", leader, second)], async () => {
    await eventually(
      async () => {
        await write();
        return client.resilience.cluster.breaker === "open";
      },
      { within: WAIT_MS_MAX, what: "the client's circuit breaker opens" },
    );

    print("the circuit breaker is open");
    for (let call = 0; call < CALLS; call++) {
      const startedAt = performance.now();
      const failure = await write();
      slowestMs = Math.max(slowestMs, performance.now() - startedAt);
      if (failure?.outcome !== "not-applied") unclear += 1;
    }
  });
  const startedAt = performance.now();
  await eventually(async () => (await write()) === undefined, {
    within: WAIT_MS_MAX,
    what: "writes succeed again",
  });
  const recoveryMs = performance.now() - startedAt;
  return {
    did: "kill two of three nodes, write until the client's circuit breaker opens, then restart the nodes",
    found: `${count(CALLS - unclear)} of ${count(CALLS)} writes failed immediately and did not take effect; writes succeed again`,
    isCorrect: unclear === 0,
    budgets: [
      { what: "slowest rejection", ms: slowestMs, limitMs: REJECTED_MS_MAX },
      { what: "write recovery after restart", ms: recoveryMs, limitMs: RECOVERY_MS_MAX },
    ],
    outcomes: [],
  };
}
