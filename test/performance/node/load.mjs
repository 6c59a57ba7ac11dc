// node test/performance/node/load.mjs CLIENT
//
// Reads a workload from each line of standard input, runs it with 64 callers, and prints the
// result.
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { CLIENTS } from "./clients.mjs";

const CALLERS = 64;
const STOCK = 1_000_000_000;
const STARTS_WITHIN_MS = 60_000;
/** Some stores read from a replica that may lag. */
const CATCH_UP_MS = 200;

const { kind, directory, addresses, distant } = JSON.parse(process.argv[2]);
const clients = new Map();
let orders = 0;

async function connect(isDistant) {
  for (const startedAt = performance.now(); ; await pause(500)) {
    try {
      return await CLIENTS[kind](directory, isDistant ? distant : addresses, isDistant);
    } catch (error) {
      if (performance.now() - startedAt > STARTS_WITHIN_MS) throw error;
    }
  }
}

async function forAll(items, call) {
  const rest = items.values();
  const work = async () => {
    for (const item of rest) await call(item);
  };
  await Promise.all(Array.from({ length: CALLERS }, work));
}

function argumentsOf(call, keys) {
  if (call !== "transfer")
    return [keys[Math.floor(Math.random() * keys.length)], `order.${orders++}`];
  // The popularity of an account is about inversely proportional to its rank.
  const popular = () => keys[Math.floor(keys.length ** Math.random()) - 1];
  const [from, to] = [popular(), popular()];
  return from === to ? argumentsOf(call, keys) : [from, to];
}

async function run({ call, applications, keys: count, valueBytes = 0, isDistant, seconds }) {
  if (!clients.has(isDistant))
    clients.set(isDistant, await Promise.all([1, 2, 3, 4].map(() => connect(isDistant))));
  const [first] = clients.get(isDistant);
  const keys = Array.from({ length: count }, (_, at) => `stock.${at}`);
  await forAll(keys, (key) => first.put(key, `${STOCK}`.padEnd(valueBytes)));
  await pause(CATCH_UP_MS);
  const inTime = new Array(applications).fill(0);
  let [done, failed] = [0, 0];
  const endsAt = performance.now() + 1000 * seconds;
  const repeat = async (_, caller) => {
    const client = clients.get(isDistant)[caller % applications];
    while (performance.now() < endsAt) {
      await client[call](...argumentsOf(call, keys)).then(
        () => {
          done++;
          if (performance.now() < endsAt) inTime[caller % applications]++;
        },
        () => failed++,
      );
    }
  };
  await Promise.all(Array.from({ length: CALLERS }, repeat));
  await pause(CATCH_UP_MS);
  let taken = 0;
  await forAll(keys, async (key) => {
    const left = Number(await first.get(key));
    taken += STOCK - left;
  });
  const [min, max] = call === "transfer" ? [0, 0] : [done, done + failed];
  if (taken < min || taken > max) throw new Error(`${done} calls of ${kind} have taken ${taken}`);
  const total = inTime.reduce((sum, calls) => sum + calls);
  return { rate: total / seconds, failed, share: (applications * Math.min(...inTime)) / total };
}

for await (const line of createInterface({ input: process.stdin }))
  process.stdout.write(`${JSON.stringify(await run(JSON.parse(line)))}\n`);
