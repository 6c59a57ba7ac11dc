import { expect, test } from "vitest";
import { focused, type Plan, runSeed, violationReport } from "../src/index.ts";
import { settle } from "./settle.ts";

test("a restore passes over a snapshot of a copy of its cluster", async () => {
  const adjust = (plan: Plan) => focused(plan, { workload: { bankClients: 0 } });
  const run = await runSeed({ seed: 1798421351240, adjust, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

/** Seeds that found a bug of the product or of the simulator. */
test.each([
  // A member did not learn that it had been removed, because it was down and the others had been
  // replaced.
  { seed: 1795950559994, faultsMs: 40_000 },
  { seed: 1795952216274, faultsMs: 40_000 },
  // A heartbeat took half a minute while the cluster was formed, and delayed all messages after it.
  { seed: 1795931228769, faultsMs: 1_000 },
  // All members in the cluster files were removed and wiped, and formed a second cluster.
  { seed: 1795952721018, faultsMs: 40_000 },
  // A member got an older build while it was disconnected and the cluster version rose. It received
  // entries that it cannot read.
  { seed: 1798044208154, faultsMs: 60_000 },
  // A response that was seconds old made the leader count a member as connected, so it replaced a
  // voter (I28).
  { seed: 1798355429300, faultsMs: 40_000 },
  // A grant of a permission timed out, reached a node 16 s after it was sent, and replaced a later
  // grant (I30).
  { seed: 1798355427547, faultsMs: 40_000 },
])("seed $seed violates no invariant", async ({ seed, faultsMs }) => {
  // A backup or a bank would change the order of the events that led to the bug.
  const adjust = (plan: Plan) =>
    focused(plan, { backup: { isOn: false }, workload: { bankClients: 0 } });
  const run = await runSeed({ seed, faultsMs, adjust, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

test("a light writer is not rejected while a member with a tiny log installs its snapshot", async () => {
  const run = await runSeed({ seed: 1798821472465, hasKeyspaces: true, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

test("a client on a slow link renews the lease of its lock in time", async () => {
  const run = await runSeed({ seed: 1798825704034, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

test("a new client gets a lock although each write takes more than a second", async () => {
  const run = await runSeed({ seed: 1798825703649, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

test("after a recovery, the growth waits for a keyspace whose only node restarts", async () => {
  const run = await runSeed({
    seed: 1798882457155,
    hasOperator: true,
    hasValueFiles: true,
    settle,
  });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

test("a move waits for a write that a lagging replica has accepted", async () => {
  const run = await runSeed({ seed: 1798882457150, hasKeyspaces: true, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

test("a forwarded role change completes although the forwarding node is killed", async () => {
  const adjust = (plan: Plan) => focused(plan, { workload: { leaseClients: 3, thinkMs: 500 } });
  const run = await runSeed({ seed: 192, faultsMs: 20_000, adjust, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

test("a distant voter that receives less than the clients write catches up afterwards", async () => {
  const adjust = (plan: Plan): Plan => ({
    ...focused(plan, { standbys: 0 }),
    raft: {
      ...plan.raft,
      inFlightMessagesMax: 1,
      snapshotTimeoutMs: 5_000,
      electionTimeoutMs: 1_000,
      heartbeatMs: 150,
      pauseThresholdMs: 250,
    },
    network: { ...plan.network, latencyMs: 1, distanceMs: 50 },
  });
  const run = await runSeed({ seed: 1799025840173, faultsMs: 1_000, adjust, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});

test("a single voter with a standby is not asked to transfer leadership", async () => {
  const adjust = (plan: Plan): Plan => focused(plan, { nodes: 1, standbys: 1, spares: 0 });
  const run = await runSeed({ seed: 58, faultsMs: 1_000, adjust, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});
