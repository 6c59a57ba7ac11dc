import { setTimeout as pause } from "node:timers/promises";
import { connect, EtcdEndpoint, RequestError } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { percentile } from "../percentiles.ts";
import { count, type Shown } from "../practice.ts";

const FLOOD_MS = 12_000;
/**
 * The delay of the followers' disks. It is long enough that the leader must reject writes on any
 * machine.
 */
const DISK_MS = 500;
const FLOOD_IN_FLIGHT = 100;
/** The pause before a rejected client tries again, as the node demands. */
const REJECTED_PAUSE_MS = 500;
const READ_PAUSE_MS = 50;
/** The lease ends during the flood unless it is renewed. */
const TTL_SECONDS = 10;
const P99_MS_MAX = 500;
const LIMIT_MS = 10_000;

/**
 * Floods the leader with background writes while the disks of the others are slow. Critical reads
 * and the renewals of a lease must not suffer.
 */
export async function showOverload(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster({ enableFaults: true });
  const leader = await cluster.leader();
  await using client = await connect(leader.client, {
    callTimeoutMs: LIMIT_MS,
    priority: "critical",
  });
  await client.put("price", "42");
  const lease = await client.lease({ ttlSeconds: TTL_SECONDS });
  print(`slow follower disks; background writes flood ${leader.id}`);
  const followers = cluster.others(leader);
  await Promise.all(followers.map((node) => node.injectFaults({ disk: { delayMs: DISK_MS } })));
  const endsAt = performance.now() + FLOOD_MS;
  const flooding = flood(leader.client, endsAt);
  const times: number[] = [];
  let failures = 0;
  while (performance.now() < endsAt) {
    const since = performance.now();
    try {
      await client.get("price");
      times.push(performance.now() - since);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      failures += 1;
    }
    await pause(READ_PAUSE_MS);
  }
  const isAlive = !lease.lost.aborted;
  const { answered, rejected } = await flooding;
  return {
    did: `flood a slow cluster with background writes from ${count(FLOOD_IN_FLIGHT)} clients`,
    found: `${count(answered)} writes served, ${count(rejected)} rejected; ${failures} of ${times.length + failures} critical reads failed; a lease of ${TTL_SECONDS} s ${isAlive ? "lived" : "ended"}`,
    isCorrect: failures === 0 && isAlive && rejected > 0,
    budgets: [{ what: "critical read p99", ms: percentile(times, 99), limitMs: P99_MS_MAX }],
    outcomes: [],
  };
}

/**
 * Sends writes from many clients until `endsAt`. The endpoint does not retry, so each rejection is
 * counted.
 */
async function flood(address: string, endsAt: number) {
  using endpoint = new EtcdEndpoint(address);
  const result = { answered: 0, rejected: 0 };
  const write = async (at: number): Promise<void> => {
    while (performance.now() < endsAt) {
      try {
        await endpoint.put(`noise/${at}`, "x", { timeoutMs: LIMIT_MS, priority: "background" });
        result.answered += 1;
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        result.rejected += 1;
        await pause(REJECTED_PAUSE_MS);
      }
    }
  };
  await Promise.all(Array.from({ length: FLOOD_IN_FLIGHT }, (_, at) => write(at)));
  return result;
}
