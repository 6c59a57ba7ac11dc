// A job whose writes happen once per tick, including ticks that an outage delayed.
// Start each instance in its own terminal: node app.mjs ../single-job/cluster.yaml n1
import { setTimeout } from "node:timers/promises";
import { open } from "holdfast";

const [config, node] = process.argv.slice(2);
const store = await open({ config, node, timeoutMs: Infinity });
process.once("SIGTERM", () => store.close());
store.member.on("failure", (error) => {
  throw error; // the supervisor restarts this program
});

// Each whole second. For a cron expression, let a library such as croner compute this time.
const tickAfter = (ms) => ms - (ms % 1000) + 1000;

await store.lead("cron", runTicks, { value: node, ttlSeconds: 3 });

async function runTicks({ signal, store }) {
  while (true) {
    const next = await store.transaction(async (tx) => {
      const tick = (await tx.get("next-tick"))?.json();
      if (tick > Date.now()) return tick;
      // The writes and the progress commit together, so no crash repeats or skips a tick.
      if (tick !== undefined) job(tx, tick);
      const next = tickAfter(tick ?? Date.now());
      tx.put("next-tick", `${next}`);
      return next;
    });
    // A timer ignores clock changes, and cannot wait for a month.
    await setTimeout(Math.min(60_000, Math.max(0, next - Date.now())), undefined, { signal });
  }
}

/** A transaction may run again. To call another service, add an item to a work queue here. */
function job(tx, tick) {
  tx.add(`runs/${tick}`, 1, { ttlSeconds: 3600 });
  tx.put("last-run", node);
}
