// Three instances deliver the webhooks in a queue. The test shows how to add them.
// Start each in its own terminal: node app.mjs ../single-job/cluster.yaml n1
import { open } from "holdfast";

const [config, node] = process.argv.slice(2);
const store = await open({ config, node, timeoutMs: Infinity });
process.once("SIGTERM", () => store.close());
store.member.on("failure", (error) => {
  throw error; // the supervisor restarts this program
});

store.queue("webhooks").work(deliver, { concurrency: 32, timeoutMs: 10_000, ttlSeconds: 3 });

async function deliver({ id, payload, signal, finish }) {
  // A crash can repeat this request, but not the writes of `finish`.
  const headers = { "idempotency-key": id, "user-agent": node };
  const response = await fetch(payload.url, {
    method: "POST",
    headers,
    body: payload.order,
    signal,
  });
  await response.body?.cancel();
  if (!response.ok) throw new Error(`status ${response.status}`);
  await finish((tx) => tx.add(`deliveries/${payload.order}`, 1));
}
