// A job whose writes happen once per tick, including ticks that an outage delayed.
// Start each instance in its own terminal: node app.mjs ../single-job/cluster.yaml n1
import { open } from "holdfast";

const [config, node] = process.argv.slice(2);
const store = await open({ config, node, timeoutMs: Infinity });
process.once("SIGTERM", () => store.close());
store.member.on("failure", (error) => {
  throw error; // the supervisor restarts this program
});

// Each tick adds the next as it finishes, so no crash repeats or skips one. A dead tick would end
// the chain, so give work that can fail to another queue, with `tx.queue`.
const ticks = store.queue("ticks");
ticks.work((job) => job.finish((tx) => run(tx, job.payload)), { attemptsMax: 1e6, ttlSeconds: 3 });
await store.transaction(async (tx) => (await tx.get("next-tick")) ?? schedule(tx, Date.now()));

function run(tx, tick) {
  tx.add(`runs/${tick}`, 1, { ttlSeconds: 3600 });
  schedule(tx, tick);
}

function schedule(tx, after) {
  // Each whole second. For a cron expression, let a library such as croner compute this time.
  const tick = after - (after % 1000) + 1000;
  tx.put("next-tick", `${tick}`);
  tx.queue(ticks).add(tick, { delayMs: Math.max(0, tick - Date.now()) });
}
