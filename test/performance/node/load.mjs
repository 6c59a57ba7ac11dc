// node test/performance/node/load.mjs CLIENT
//
// Reads a workload from each line of standard input, runs it, and prints the result.
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { CLIENTS } from "./clients.mjs";

const CALLERS = 64;
/** The puts in flight while the keys of a list are written. */
const FILLERS = 512;
const STOCK = 1_000_000_000;
const STARTS_WITHIN_MS = 60_000;
/** Some stores read from a replica that may lag. */
const CATCH_UP_MS = 200;

const { kind, directory, addresses, distant } = JSON.parse(process.argv[2]);
const clients = new Map();
const filled = new Set();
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

async function forAll(items, call, callers = CALLERS) {
  const rest = items.values();
  const work = async () => {
    for (const item of rest) await call(item);
  };
  await Promise.all(Array.from({ length: callers }, work));
}

function argumentsOf(call, keys) {
  if (call !== "transfer")
    return [keys[Math.floor(Math.random() * keys.length)], `order.${orders++}`];
  // The popularity of an account is about inversely proportional to its rank.
  const popular = () => keys[Math.floor(keys.length ** Math.random()) - 1];
  const [from, to] = [popular(), popular()];
  return from === to ? argumentsOf(call, keys) : [from, to];
}

/** Each returns the call to repeat, and may return a check of the calls' effects. */
const WORKLOADS = {
  async stock(first, { call, keys: count, valueBytes = 0 }) {
    const keys = Array.from({ length: count }, (_, at) => `stock.${at}`);
    await forAll(keys, (key) => first.put(key, `${STOCK}`.padEnd(valueBytes)));
    await pause(CATCH_UP_MS);
    const check = async (done, failed) => {
      await pause(CATCH_UP_MS);
      let taken = 0;
      await forAll(keys, async (key) => {
        const left = Number(await first.get(key));
        taken += STOCK - left;
      });
      const [min, max] = call === "transfer" ? [0, 0] : [done, done + failed];
      if (taken < min || taken > max)
        throw new Error(`${done} calls of ${kind} have taken ${taken}`);
    };
    return { once: (client) => client[call](...argumentsOf(call, keys)), check };
  },

  put: (_, { keys, valueBytes }) => ({
    once: (client) => client.put(`put.${orders++ % keys}`, "v".repeat(valueBytes)),
  }),

  withLock(_, { keys, callers = CALLERS }) {
    const held = new Set();
    let overlaps = 0;
    const hold = async (name) => {
      if (held.has(name)) overlaps++;
      held.add(name);
      await new Promise(setImmediate);
      held.delete(name);
    };
    return {
      once(client, caller) {
        const name = `locks/${keys}.${caller % keys}`;
        return client.withLock(name, () => hold(name), callers > keys);
      },
      check() {
        if (overlaps > 0) throw new Error(`a lock of ${kind} had two holders ${overlaps} times`);
      },
    };
  },

  async list(first, { keys: count, valueBytes }) {
    const prefix = `list.${count}.`;
    if (!filled.has(prefix)) {
      const keys = Array.from({ length: count }, (_, at) => prefix + at);
      await forAll(keys, (key) => first.put(key, "v".repeat(valueBytes)), FILLERS);
      filled.add(prefix);
    }
    let short = 0;
    return {
      async once(client) {
        if ((await client.list(prefix)) !== count) short++;
      },
      check() {
        if (short > 0) throw new Error(`${short} lists of ${kind} had the wrong length`);
      },
    };
  },
};

async function run(workload) {
  const { call, applications, callers = CALLERS, isDistant, seconds } = workload;
  if (!clients.has(isDistant)) clients.set(isDistant, []);
  const own = clients.get(isDistant);
  while (own.length < applications) own.push(await connect(isDistant));
  const { once, check } = await (WORKLOADS[call] ?? WORKLOADS.stock)(own[0], workload);
  const counted = new Array(applications).fill(0);
  let [done, failed] = [0, 0];
  const startedAt = performance.now();
  const endsAt = startedAt + 1000 * seconds;
  // A single call may take a large part of the turn, so a lone caller's last one counts too.
  const isAlone = callers === 1;
  const repeat = async (_, caller) => {
    while (performance.now() < endsAt) {
      await once(own[caller % applications], caller).then(
        () => {
          done++;
          if (isAlone || performance.now() < endsAt) counted[caller % applications]++;
        },
        () => failed++,
      );
    }
  };
  await Promise.all(Array.from({ length: callers }, repeat));
  const took = isAlone ? (performance.now() - startedAt) / 1000 : seconds;
  await check?.(done, failed);
  const total = counted.reduce((sum, calls) => sum + calls);
  return { rate: total / took, failed, share: (applications * Math.min(...counted)) / total };
}

for await (const line of createInterface({ input: process.stdin }))
  process.stdout.write(`${JSON.stringify(await run(JSON.parse(line)))}\n`);
