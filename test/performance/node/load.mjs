// node test/performance/node/load.mjs CLIENT
//
// Reads a workload from each line of standard input, runs it, and prints the result.
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { CLIENTS } from "./clients.mjs";
import { WORKLOADS } from "./workloads.mjs";

const STARTS_WITHIN_MS = 60_000;

const store = JSON.parse(process.argv[2]);
/** The connected clients, by their kind and distance. */
const connected = new Map();

async function connect(kind, isDistant) {
  const addresses = isDistant ? store.distant : store.addresses;
  for (const startedAt = performance.now(); ; await pause(500)) {
    try {
      const isRunning = connected.get(`${kind} false`)?.length > 0;
      return await CLIENTS[kind]({ ...store, addresses, isDistant, isRunning });
    } catch (error) {
      if (performance.now() - startedAt > STARTS_WITHIN_MS) throw error;
    }
  }
}

async function clientsOf(kind, count, isDistant = false) {
  const clients = connected.getOrInsert(`${kind} ${isDistant}`, []);
  while (clients.length < count) clients.push(await connect(kind, isDistant));
  return clients;
}

async function run(workload) {
  const { call, via = store.kind, applications = 1, callers, isDistant, calls, seconds } = workload;
  const clients = await clientsOf(via, workload.clients ?? applications, isDistant);
  // The usual client writes the keys of a workload, unless they belong in another store.
  const [usual] = via === "memory" ? clients : await clientsOf(store.kind, 1);
  const setting = { usual, clients, first: clients[0], connect: () => connect(via) };
  const { once, measure, check } = await WORKLOADS[call](workload, setting);
  if (measure !== undefined) return { rate: await measure().finally(check), failed: 0, share: 1 };
  const counted = new Array(applications).fill(0);
  let [done, failed] = [0, 0];
  const startedAt = performance.now();
  const endsAt = startedAt + 1000 * seconds;
  const isOver = () => (calls > 0 ? done + failed >= calls : performance.now() >= endsAt);
  // A single call may take a large part of the turn, so a lone caller's last one counts too.
  const isAlone = callers === 1;
  const repeat = async (_, caller) => {
    while (!isOver()) {
      try {
        await once(clients[caller % applications], caller);
        done++;
        if (isAlone || !isOver()) counted[caller % applications]++;
      } catch (error) {
        if (failed++ === 0) process.stderr.write(`${call} of ${store.kind} failed: ${error}\n`);
      }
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
process.exit();
