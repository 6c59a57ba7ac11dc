// node test/performance/sdk-load.mjs ENDPOINTS
//
// Loads a cluster through the SDK from this one process. Like the Go program in
// test/performance/overload/clients with `-runs=-`, it reads a run and its seconds from each line
// of standard input, and reports each run as one line of JSON.
import { createInterface } from "node:readline";
import { connect } from "@holdfast/client";

const KEYS = 10_000;
/** As in the Go program. */
const DEADLINE_MS = 10_000;
const VALUE = "v".repeat(256);

const [endpoints = ""] = process.argv.slice(2);
const client = await connect(endpoints.split(","), { callTimeoutMs: DEADLINE_MS });

const REQUESTS = {
  put: (key) => client.put(key, VALUE),
  get: (key) => client.get(key),
  mixed: (key) => REQUESTS[Math.random() < 0.5 ? "put" : "get"](key),
};

async function load(run, forSeconds) {
  const [kind, inFlight] = run.split(":");
  const request = REQUESTS[kind];
  const latencies = [];
  let failed = 0;
  const start = performance.now();
  const end = start + forSeconds * 1000;
  const repeat = async () => {
    for (let sentAt = start; sentAt < end;) {
      const key = `load/${String(Math.floor(Math.random() * KEYS)).padStart(8, "0")}`;
      try {
        await request(key);
        const now = performance.now();
        latencies.push(now - sentAt);
        sentAt = now;
      } catch (error) {
        failed++;
        if (failed === 1) process.stderr.write(`SDK, ${run}: the first failure: ${error}\n`);
        sentAt = performance.now();
      }
    }
  };
  await Promise.all(Array.from({ length: Number(inFlight) }, repeat));
  const tookMs = performance.now() - start;
  latencies.sort((a, b) => a - b);
  return {
    seconds: tookMs / 1000,
    answered: (latencies.length * 1000) / tookMs,
    failed,
    p50Ms: latencies[Math.floor(latencies.length / 2)] ?? 0,
  };
}

for await (const line of createInterface({ input: process.stdin })) {
  const [run, seconds] = line.split(" ");
  process.stdout.write(`${JSON.stringify(await load(run, Number(seconds)))}\n`);
}
await client.close();
