import { eventually, startCluster } from "@holdfast/testkit";
import type { Shown } from "../practice.ts";

const SEEN_MS_MAX = 2000;
const LIMIT_MS = 30_000;

/** Kills a follower. The metrics of the other nodes must show it. */
export async function showMonitoring(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  const leader = await cluster.leader();
  const [victim, witness] = cluster.others(leader);
  if (victim === undefined || witness === undefined) throw new Error("there must be three nodes");
  const activePeers = async (): Promise<number> => {
    const metrics = await witness.metrics();
    const peers = [...metrics].filter(([name]) => name.startsWith("etcd_network_active_peers{"));
    return peers.reduce((sum, [, value]) => sum + value, 0);
  };
  await eventually(async () => (await activePeers()) === 2, {
    within: LIMIT_MS,
    what: `${witness.id} reports both peers as active`,
  });
  print(`kill ${victim.id}`);
  const killedAt = performance.now();
  await victim.kill();
  await eventually(async () => (await activePeers()) === 1, {
    within: LIMIT_MS,
    what: `the metrics of ${witness.id} show that a peer is down`,
  });
  const seenMs = performance.now() - killedAt;
  return {
    did: "kill a follower, and read another node's metrics",
    found: "the metrics show the dead node",
    isCorrect: true,
    budgets: [{ what: "until then", ms: seenMs, limitMs: SEEN_MS_MAX }],
    outcomes: [],
  };
}
