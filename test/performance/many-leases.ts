import { type Cluster, eventually, type NodeProcess } from "@holdfast/testkit";
import { Etcd3 } from "etcd3";

/** The results of a test in which many leases expire at the same time. */
export interface LeasesReport {
  readonly leases: number;
  readonly ttlSeconds: number;
  /** The number of leases that still existed at the common renewal. */
  readonly alive: number;
  readonly renewalsMs: number;
  /** The number of leases that expired before their TTL was over. */
  readonly early: number;
  /** The p99 delay of each node's event loop, in ms. */
  readonly lateMs: readonly number[];
  readonly terms: readonly [number, number];
  readonly keysLeft: number;
}

/** A value of the counter, and when it arrived, in ms. */
interface Sample {
  readonly answeredMs: number;
  readonly expired: number;
}

const IN_FLIGHT = 256;
const PROBE_PUTS_MIN = 500;
const TTL_SECONDS_MIN = 3;

/**
 * Grants leases with a key each, renews all of them at the same time, and waits until they have
 * expired.
 */
export async function manyLeases(cluster: Cluster, leases: number): Promise<LeasesReport> {
  const leader = await cluster.leader();
  const client = new Etcd3({ hosts: leader.client });
  try {
    const termBefore = await metric(leader, "holdfast_raft_term");
    const ttlSeconds = Math.max(
      TTL_SECONDS_MIN,
      Math.ceil(await sufficientTtlSeconds(client, leases)),
    );
    const ids = await granted(client, leases, ttlSeconds);
    const renewedAt = performance.now();
    const alive = await renewed(client, ids);
    const renewalsMs = Math.round(performance.now() - renewedAt);
    const samples = await untilAllEnded(leader, renewedAt, 1_000 * ttlSeconds + 2 * leases);
    const early =
      samples.filter(({ answeredMs }) => answeredMs < 1_000 * ttlSeconds).at(-1)?.expired ?? 0;
    return {
      leases,
      ttlSeconds,
      alive,
      renewalsMs,
      early: Math.max(0, early - (leases - alive)),
      lateMs: await Promise.all(cluster.nodes.map((node) => lateMs(node))),
      terms: [termBefore, await metric(leader, "holdfast_raft_term")],
      keysLeft: await client.getAll().prefix("many/").count(),
    };
  } finally {
    client.close();
  }
}

/**
 * Returns a TTL that is long enough to grant all leases before the first one expires on
 * this machine.
 */
async function sufficientTtlSeconds(client: Etcd3, leases: number): Promise<number> {
  // The first puts of new processes are several times slower. Alone, they would give many leases
  // a TTL beyond the limit of the test.
  const puts = Math.max(PROBE_PUTS_MIN, leases / 5);
  const since = performance.now();
  const value = Buffer.from("v");
  await inParallel(puts, async () => {
    await client.kv.put({ key: Buffer.from("probe"), value });
  });
  // Each lease takes two calls. The result is twice the expected time.
  return ((performance.now() - since) / 1_000) * (leases / puts) * 4;
}

async function inParallel(count: number, work: (at: number) => Promise<void>): Promise<void> {
  let next = 0;
  const loop = async (): Promise<void> => {
    while (next < count) await work(next++);
  };
  await Promise.all(Array.from({ length: IN_FLIGHT }, loop));
}

async function granted(client: Etcd3, count: number, ttl: number): Promise<readonly string[]> {
  const ids: string[] = [];
  await inParallel(count, async (at) => {
    const { ID } = await client.leaseClient.leaseGrant({ TTL: ttl });
    await client.kv.put({ key: Buffer.from(`many/${at}`), value: Buffer.from("v"), lease: ID });
    ids.push(ID);
  });
  return ids;
}

/** Renews all leases on one stream. Returns how many existed. */
async function renewed(client: Etcd3, ids: readonly string[]): Promise<number> {
  const stream = await client.leaseClient.leaseKeepAlive();
  let responses = 0;
  let alive = 0;
  const all = new Promise<void>((resolve) => {
    stream.on("data", ({ TTL }) => {
      responses++;
      if (TTL !== "0") alive++;
      if (responses === ids.length) resolve();
    });
  });
  for (const ID of ids) stream.write({ ID });
  await all;
  stream.end();
  return alive;
}

async function untilAllEnded(
  leader: NodeProcess,
  since: number,
  withinMs: number,
): Promise<readonly Sample[]> {
  const samples: Sample[] = [];
  await eventually(
    async () => {
      const metrics = await leader.metrics();
      const answeredMs = performance.now() - since;
      const expired = metrics.get("etcd_debugging_server_lease_expired_total") ?? Number.NaN;
      samples.push({ answeredMs, expired });
      return metrics.get("holdfast_leases") === 0;
    },
    { within: withinMs + 20_000, what: "the end of all leases" },
  );
  return samples;
}

async function lateMs(node: NodeProcess): Promise<number> {
  return Math.round(
    1_000 * (await metric(node, 'holdfast_event_loop_delay_seconds{quantile="0.99"}')),
  );
}

async function metric(node: NodeProcess, name: string): Promise<number> {
  return (await node.metrics()).get(name) ?? Number.NaN;
}
