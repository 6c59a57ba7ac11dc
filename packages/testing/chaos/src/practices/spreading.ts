import { connectAdmin } from "@holdfast/client";
import { eventually, startCluster } from "@holdfast/testkit";
import { isEven, type Separation, Tenants, untilBalanced } from "../load/tenants.ts";
import { type Budget, count, type Shown } from "../practice.ts";

const TENANTS = 6;
const PER_SECOND = 10;
/** Twice as many nodes must have room for this many times the writes. */
const GAIN_MIN = 1.5;
const WRITE_MS_MAX = 3000;
const WITHIN_MS = 60_000;

/**
 * Doubles the nodes while tenants write. Afterwards each node must store a smaller part of the
 * writes.
 */
export async function showSpreadReplicas(
  print: (line: string) => void,
  separation: Separation = "keyspaces",
): Promise<Shown> {
  await using cluster = await startCluster();
  await using tenants = new Tenants(cluster, separation);
  await tenants.addWriting(TENANTS, PER_SECOND);
  using admin = connectAdmin(cluster.endpoints);
  while (cluster.nodes.length < 6) {
    const node = await cluster.addNode();
    print(`add ${node.id}`);
    await admin.change(
      { kind: "add", name: node.id, peerAddress: node.peer },
      { timeoutMs: WITHIN_MS },
    );
    await node.start();
    await eventually(
      async () =>
        (await admin.members({ timeoutMs: WITHIN_MS })).every(
          (one) => one.isStarted && !one.isLearner && !one.becomesVoter,
        ),
      { within: WITHIN_MS, what: `the vote of ${node.id}` },
    );
  }
  const since = performance.now();
  await untilBalanced(cluster);
  const ms = performance.now() - since;
  const { replicas } = await tenants.perNode();
  const share = Math.max(...replicas) / TENANTS;
  const { found, isCorrect } = await tenants.finish();
  return {
    did: `scale from three to six nodes while ${TENANTS} tenants write`,
    found: `the busiest node stores ${count(100 * share)}% of the tenants; ${found}`,
    isCorrect: isCorrect && isEven(replicas) && share <= 1 / GAIN_MIN,
    budgets: [
      { what: "even spread of the replicas", ms, limitMs: WITHIN_MS },
      slowestWrite(tenants),
    ],
    outcomes: [],
  };
}

/**
 * Restarts a node while tenants write. It loses its leaderships, and must get an equal part again.
 */
export async function showSpreadLeaders(
  print: (line: string) => void,
  separation: Separation = "keyspaces",
): Promise<Shown> {
  await using cluster = await startCluster();
  await using tenants = new Tenants(cluster, separation);
  await tenants.addWriting(TENANTS, PER_SECOND);
  print("kill and restart n1");
  await cluster.restart("n1");
  const since = performance.now();
  await untilBalanced(cluster);
  const ms = performance.now() - since;
  const { leaders } = await tenants.perNode();
  const { found, isCorrect } = await tenants.finish();
  return {
    did: `restart a node while ${TENANTS} tenants write`,
    found: `tenants led per node: ${leaders.join(", ")}; ${found}`,
    isCorrect: isCorrect && isEven(leaders) && !leaders.includes(0),
    budgets: [
      { what: "even spread of the leaders", ms, limitMs: WITHIN_MS },
      slowestWrite(tenants),
    ],
    outcomes: [],
  };
}

function slowestWrite(tenants: Tenants): Budget {
  return {
    what: "slowest tenant write",
    ms: Math.max(...tenants.durations()),
    limitMs: WRITE_MS_MAX,
  };
}
