// One of three instances delivers the webhooks in a queue. The test shows how to add them.
// Start each in its own terminal: node app.mjs ../single-job/cluster.yaml n1
import { open } from "holdfast";
import { work } from "./queue.mjs";

const [config, node] = process.argv.slice(2);
const store = await open({ config, node, timeoutMs: Infinity });
process.once("SIGTERM", () => store.close());
store.member.on("failure", (error) => {
  throw error; // the supervisor restarts this program
});

const webhooks = {
  async run({ id, payload }, signal) {
    const response = await fetch(payload.url, {
      method: "POST",
      headers: { "idempotency-key": id, "user-agent": node },
      body: payload.order,
      signal: AbortSignal.any([signal, AbortSignal.timeout(10_000)]),
    });
    await response.body?.cancel();
    if (!response.ok) throw new Error(`status ${response.status}`);
  },
  finish: ({ payload }, tx) => tx.add(`deliveries/${payload.order}`, 1),
};

await store.lead("worker", (holder) => work(holder, webhooks), { ttlSeconds: 3 });
