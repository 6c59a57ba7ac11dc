// node test/performance/gray/sdk-clients.mjs PLAN
//
// Sends open-loop load through the SDK until SIGTERM, and then prints all samples. See clients.ts.
import { randomBytes, randomInt } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { connect } from "@holdfast/client";

const { endpoint, rate, keys, valueBytes, deadlineMs, ttlSeconds } = JSON.parse(process.argv[2]);
/** Each watch picks a random node, so it takes several to have one on the sick node. */
const WATCHES = 16;
const keyOf = (number) => `sdk/${number % WATCHES}/${number}`;
const now = () => performance.timeOrigin + performance.now();

const client = await connect(endpoint, { callTimeoutMs: deadlineMs, timeoutMs: 30_000 });
const watches = Array.from({ length: WATCHES }, (_, at) => client.watch({ prefix: `sdk/${at}/` }));
await Promise.all(watches.map((watch) => watch.startRevision));
const lease = await client.lease({ ttlSeconds });

/** When the put of each revision began, and when its event arrived. */
const [written, arrived] = [new Map(), new Map()];
let watchError = "no event before the deadline";
let isStopped = false;

async function follow(watch) {
  for await (const change of watch) arrived.set(change.revision, now());
}

async function send(request) {
  const samples = [];
  for (let next = now(); !isStopped; await setTimeout(Math.max(0, next - now()))) {
    next -= (1000 * Math.log(1 - Math.random())) / (rate / 2);
    const at = now();
    samples.push(
      request(keyOf(randomInt(keys)), at).then(
        () => ({ at, ms: now() - at }),
        (error) => ({ at, ms: now() - at, error: error.message }),
      ),
    );
  }
  await setTimeout(deadlineMs);
  return Promise.all(samples);
}

Promise.all(watches.map(follow)).catch((error) => {
  watchError = error.message;
});
process.once("SIGTERM", () => {
  isStopped = true;
});
process.stdout.write("ready\n");
const [puts, gets] = await Promise.all([
  send(async (key, at) =>
    written.set((await client.put(key, randomBytes(valueBytes))).revision, at),
  ),
  send((key) => client.get(key)),
]);
const events = [...written].map(([revision, at]) => {
  const ms = arrived.get(revision) - at;
  return ms <= deadlineMs ? { at, ms } : { at, ms: ms || deadlineMs, error: watchError };
});
const sdk = { puts, gets, events, isLeaseLost: lease.lost.aborted };
process.stdout.write(JSON.stringify({ sdk }), () => process.exit());
