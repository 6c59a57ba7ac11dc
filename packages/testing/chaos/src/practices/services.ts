import { setTimeout as pause } from "node:timers/promises";
import { eventually, startCluster } from "@holdfast/testkit";
import type { Shown } from "../practice.ts";

const TTL_SECONDS = 2;
const INSTANCES = ["billing-1", "billing-2", "billing-3"];
const PREFIX = "services/billing/";
/**
 * A lease may have been renewed just before the failure, and the leader needs some time to end it.
 */
const WITHIN_MS = TTL_SECONDS * 1000 + 1500;
const LIMIT_MS = 30_000;
const LEADS_MS = 500;

/**
 * Instances of a service register themselves and elect a leader among them. The leading instance
 * fails and does not revoke its leases: its registration ends, and another instance leads.
 */
export async function showServices(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  await using observer = await cluster.connect({ callTimeoutMs: LIMIT_MS });
  const clients = await Promise.all(INSTANCES.map(() => cluster.connect()));
  try {
    const campaigns = clients.map(async (client, at) => {
      const name = INSTANCES[at] ?? "";
      const lease = await client.lease({ ttlSeconds: TTL_SECONDS });
      await client.put(`${PREFIX}${name}`, "here", { lease: lease.id });
      return client.campaign("billing-leader", name, { ttlSeconds: TTL_SECONDS });
    });
    // The other instances still wait when this process closes their clients.
    for (const campaign of campaigns) campaign.catch(() => undefined);
    const first = await leading(observer, undefined);
    await eventually(async () => (await registered(observer)) === INSTANCES.length, {
      within: LIMIT_MS,
      what: "all instances are registered",
    });
    await pause(LEADS_MS);

    print(`${first} fails`);
    const failedAt = performance.now();
    // Otherwise `close` would resign, which a failed process cannot do.
    (await campaigns[INSTANCES.indexOf(first)])?.abandon();
    await clients[INSTANCES.indexOf(first)]?.close();
    const next = await leading(observer, first);
    const ledAfterMs = performance.now() - failedAt;
    await eventually(async () => (await registered(observer)) === INSTANCES.length - 1, {
      within: LIMIT_MS,
      what: `the registration of ${first} has lapsed`,
    });
    const goneAfterMs = performance.now() - failedAt;
    return {
      did: `three instances of a service register with leases of ${TTL_SECONDS} s; the leading one fails`,
      found: `${next} is the leader, and both other instances remain registered`,
      isCorrect: true,
      budgets: [
        { what: "next leader", ms: ledAfterMs, limitMs: WITHIN_MS },
        { what: "registration expiry", ms: goneAfterMs, limitMs: WITHIN_MS },
      ],
      outcomes: [],
    };
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

type Client = Awaited<ReturnType<Awaited<ReturnType<typeof startCluster>>["connect"]>>;

/** Waits for a leader of the service other than `except`, and returns its name. */
async function leading(client: Client, except: string | undefined): Promise<string> {
  return eventually(
    async () => {
      const name = (await client.leader("billing-leader"))?.text();
      return name === except ? undefined : name;
    },
    { within: LIMIT_MS, what: "another instance is the leader" },
  );
}

async function registered(client: Client): Promise<number> {
  return (await client.range({ prefix: PREFIX })).entries.length;
}
