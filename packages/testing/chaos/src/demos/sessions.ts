import { startCluster } from "@holdfast/testkit";
import { count, type Shown } from "../practice.ts";
import { killLeadersDuring } from "./faults-meanwhile.ts";
import { exchangeMessages } from "./text-messages.ts";

const SESSIONS = 5000;
const TTL_SECONDS = 10;
const CLIENTS = 5;
const BATCH = 500;
/** Longer than a lease lives without renewals. */
const RUNS_MS = 12_000;
const LIMIT_MS = 60_000;

/**
 * Thousands of registered phones keep their sessions alive while leaders die, and some send text
 * messages. No session may end early, and no message may be lost or recorded twice.
 */
export async function sessions(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  const clients = await Promise.all(
    Array.from({ length: CLIENTS }, () => cluster.connect({ callTimeoutMs: LIMIT_MS })),
  );
  try {
    const leases = [];
    for (let from = 0; from < SESSIONS; from += BATCH) {
      const batch = Array.from({ length: BATCH }, async (_, at) => {
        const client = clients[(from + at) % CLIENTS];
        if (client === undefined) throw new Error("there are no clients");
        const lease = await client.lease({ ttlSeconds: TTL_SECONDS });
        await client.put(`phones/${from + at}`, "registered", { lease: lease.id });
        return lease;
      });
      leases.push(...(await Promise.all(batch)));
    }
    print(`${count(SESSIONS)} phones are registered`);
    const texting = exchangeMessages(clients, RUNS_MS);
    const { result: messages, killed } = await killLeadersDuring(cluster, texting, print);

    const ended = leases.filter(({ lost }) => lost.aborted).length;
    const [reader] = clients;
    const phones = (await reader?.range({ prefix: "phones/" }))?.entries.length ?? 0;
    return {
      did: `${count(SESSIONS)} phones keep their sessions of ${TTL_SECONDS} s alive, and some send messages through a queue, while ${killed} leaders are killed`,
      found: `${count(phones)} phones are still registered; ${count(ended)} sessions expired; ${messages.found}`,
      isCorrect: killed > 0 && phones === SESSIONS && ended === 0 && messages.isCorrect,
      budgets: [],
      outcomes: [],
    };
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}
