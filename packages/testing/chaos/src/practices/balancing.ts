import { setTimeout as pause } from "node:timers/promises";
import { connectAdmin, type Holdfast } from "@holdfast/client";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { count, type Shown } from "../practice.ts";

const READERS = 4;
const MEASURED_MS = 4000;
/** The slow node stands still for half of each period. */
const PERIOD_MS = 100;
const ADAPTED_MS = 5000;
const SLOW_SHARE_MAX = 0.7;
const MOVED_MS_MAX = 15_000;
const WITHIN_MS = 60_000;

/** Slows a node down and adds another one, while a client reads from all of them. */
export async function showBalancing(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  const leader = await cluster.leader();
  const [slow, normal] = cluster.others(leader);
  if (slow === undefined || normal === undefined) throw new Error("there must be three nodes");
  await using client = await cluster.connect();
  await client.put("price", "42");
  const connectedAt = performance.now();
  const reading = new AbortController();
  const readers = Array.from({ length: READERS }, () => read(client, reading.signal));
  try {
    await eventually(() => client.endpoint === leader.client, {
      within: WITHIN_MS,
      what: "the client's connection to the leader",
    });
    const movedMs = performance.now() - connectedAt;
    print(`the client sends its writes to the leader, ${leader.id}`);

    print(`slow down ${slow.id}`);
    const recover = slowDown(slow);
    await pause(ADAPTED_MS);
    const before = client.resilience;
    await pause(MEASURED_MS);
    const after = client.resilience;
    recover();
    const readsOf = ({ client: address }: NodeProcess): number => {
      const at = ({ nodes }: typeof after) => nodes.find((node) => node.address === address);
      return (at(after)?.reads ?? 0) - (at(before)?.reads ?? 0);
    };
    const share = readsOf(slow) / readsOf(normal);

    const added = await cluster.addNode();
    print(`add ${added.id}`);
    using admin = connectAdmin(cluster.endpoints);
    const change = { kind: "add", name: added.id, peerAddress: added.peer } as const;
    await admin.change(change, { timeoutMs: WITHIN_MS });
    await added.start();
    await eventually(async () => (await added.status({ timeoutMs: 1000 })).kind === "up", {
      within: WITHIN_MS,
    });
    const joinedAt = performance.now();
    await eventually(
      () => client.resilience.nodes.some((node) => node.address === added.client && node.reads > 0),
      { within: WITHIN_MS, what: `reads at ${added.id}` },
    );
    return {
      did: "slow a node down, then add another one, while a client reads from all nodes",
      found: `the slow node received ${count(100 * share)}% as many reads as another node`,
      isCorrect: share <= SLOW_SHARE_MAX,
      budgets: [
        { what: "connection to the leader", ms: movedMs, limitMs: MOVED_MS_MAX },
        { what: "reads at the new node", ms: performance.now() - joinedAt, limitMs: 10_000 },
      ],
      outcomes: [],
    };
  } finally {
    reading.abort();
    await Promise.all(readers);
  }
}

async function read(client: Holdfast, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) await client.get("price", { serializable: true });
}

/** Pauses the process again and again, until the returned function is called. */
function slowDown(node: NodeProcess): () => void {
  let isPaused = false;
  const timer = setInterval(() => {
    isPaused = !isPaused;
    if (isPaused) node.pause();
    else node.resume();
  }, PERIOD_MS / 2);
  return () => {
    clearInterval(timer);
    node.resume();
  };
}
