// Three instances of this program are a cluster, and exactly one of them runs the job.
// Start each in its own terminal: node app.mjs cluster.yaml n1
import { setTimeout } from "node:timers/promises";
import { open } from "holdfast";

const [config, node] = process.argv.slice(2);
console.log(`${node} waits for the other instances`);
const store = await open({ config, node });

// The application decides how to end. `close` passes the job on at once.
for (const signal of ["SIGINT", "SIGTERM"]) {
  process.once(signal, () => store.close().then(() => process.exit()));
}

// The member has stopped, for example for a rolling restart. The supervisor starts this program
// again.
store.member.on("failure", (error) => {
  console.error(error.message);
  process.exit(1);
});

while (true) {
  try {
    // If the leading instance dies, the next one leads after this time to live.
    const leadership = await store.campaign("job", node, { ttlSeconds: 3 });
    await runJob(leadership).finally(() => leadership.resign());
  } catch (error) {
    console.log(`${node} does not run the job: ${error.message}`);
    await setTimeout(1000);
  }
}

async function runJob(leadership) {
  console.log(`${node} runs the job`);
  while (!leadership.lost.aborted) {
    // A paused instance may not know yet that it has lost. The guard refuses its write.
    const { succeeded } = await store.txn({
      compare: [leadership.guard],
      then: [{ kind: "put", key: "last-run", value: node }],
    });
    if (!succeeded) return;
    await setTimeout(200);
  }
}
