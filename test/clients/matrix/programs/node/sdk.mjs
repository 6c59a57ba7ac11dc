// The clients of the client matrix that use the SDK of the checkout in MATRIX_CHECKOUT.
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { LOCK_TTL_SECONDS, PUT_TIMEOUT_MS, runClients } from "./work.mjs";

const LEASE_POLL_MS = 1000;
/** Only one node is reachable at first, and the SDK may try the others before it. */
const CONNECT_TIMEOUT_MS = 60_000;
const { connect } = await import(
  join(process.env.MATRIX_CHECKOUT, "packages/holdfast/bundle/index.js")
);

await runClients(process.argv.slice(2), async (id, endpoints, ttlSeconds) => {
  const client = await connect(endpoints, { timeoutMs: CONNECT_TIMEOUT_MS });

  const watch = (key) => async (report) => {
    for await (const { entry } of client.watch(key, { from: 1 })) report("ok", entry.version);
    throw new Error("the iterator ended");
  };

  return {
    put: () => client.put(`puts/${id}`, "value", { timeoutMs: PUT_TIMEOUT_MS }),
    busy: watch("busy"),
    quiet: watch("quiet"),
    // The SDK does not report renewals, but the remaining TTL shows them.
    async lease(report) {
      const lease = await client.lease({ ttlSeconds });
      await client.put(`leases/${id}`, "value", { lease: lease.id });
      report("ok", lease.id);
      for (let previous = ttlSeconds; !lease.lost.aborted; await setTimeout(LEASE_POLL_MS)) {
        const remaining = await client.timeToLive(`leases/${id}`).catch(() => previous);
        if (remaining > previous || remaining >= ttlSeconds - 2) report("ok", lease.id);
        previous = remaining;
      }
      throw lease.lost.reason;
    },
    async lock(report) {
      await client.lock(`locks/${id}`, { ttlSeconds: LOCK_TTL_SECONDS });
      report("ok", 1);
    },
    async observer(report) {
      for await (const leader of client.observe("election")) report("ok", leader.version);
      throw new Error("the iterator ended");
    },
  };
});
