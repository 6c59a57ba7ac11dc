// Each workload prepares a turn, which is not timed. It returns the call to repeat, and may return
// a check of the calls' effects. One that times itself returns `measure` in place of the call.
import { setTimeout as pause } from "node:timers/promises";
import { JOB_WORKLOADS } from "./job-workloads.mjs";

const CALLERS = 64;
const STOCK = 1_000_000_000;
/** Some stores read from a replica that may lag. */
const CATCH_UP_MS = 200;
/**
 * A first list waits this long for the background work of its writes, which the peers have done.
 */
const SETTLE_MS = 3000;
/** Fewer than the default limit of 128 operations. */
const PUTS_PER_TRANSACTION = 100;
const TRANSACTIONS_IN_FLIGHT = 16;
/**
 * This many unread keys follow each prefix. Otherwise the next prefix would begin in a page of
 * Holdfast's key index that caches its values, and even its first list would come from memory.
 */
const GAP_KEYS = 2500;
/** 100 bytes that a collection accepts too. */
const VALUE = JSON.stringify({ name: "v".repeat(78), visits: 1 });

/** The latest keys that each client has written, by their number. */
const filled = new Map();
let serial = 0;

async function forAll(items, call, callers = CALLERS) {
  const rest = items.values();
  const work = async () => {
    for (const item of rest) await call(item);
  };
  await Promise.all(Array.from({ length: callers }, work));
}

/** Writes keys under a new prefix. `from` is a revision before the first of them. */
async function fill(client, count) {
  const name = `keys.${`${serial++}`.padStart(12, "0")}`;
  const prefix = `${name}.`;
  const from = await client.putAll([`before.${prefix}`], VALUE);
  const keysOf = (start, length) => Array.from({ length }, (_, at) => start + at);
  const parts = Map.groupBy([...keysOf(prefix, count), ...keysOf(`${name}~`, GAP_KEYS)], (_, at) =>
    Math.floor(at / PUTS_PER_TRANSACTION),
  );
  await forAll(parts, (keys) => client.putAll(keys, VALUE), TRANSACTIONS_IN_FLIGHT);
  return { prefix, from, count };
}

/** Reuses the keys of an earlier turn, unless the workload needs unread ones. */
async function existingKeys({ keys: count, isFirst }, client) {
  const own = filled.getOrInsert(client, new Map());
  if (isFirst || !own.has(count)) own.set(count, await fill(client, count));
  if (isFirst) await pause(SETTLE_MS);
  return own.get(count);
}

function checkCount(call, actual, expected) {
  if (actual !== expected) throw new Error(`${call} found ${actual} of ${expected} keys`);
}

function argumentsOf(call, keys) {
  if (call !== "transfer")
    return [keys[Math.floor(Math.random() * keys.length)], `order.${serial++}`];
  // The popularity of an account is about inversely proportional to its rank.
  const popular = () => keys[Math.floor(keys.length ** Math.random()) - 1];
  const [from, to] = [popular(), popular()];
  return from === to ? argumentsOf(call, keys) : [from, to];
}

async function onStock({ call, keys: count, valueBytes = 0 }, { usual }) {
  const keys = Array.from({ length: count }, (_, at) => `stock.${at}`);
  const stock = () => forAll(keys, (key) => usual.put(key, `${STOCK}`.padEnd(valueBytes)));
  // Twice, because ZooKeeper's library takes the version of a new key for "any version".
  await stock().then(stock);
  await pause(CATCH_UP_MS);
  const check = async (done, failed) => {
    await pause(CATCH_UP_MS);
    let taken = 0;
    await forAll(keys, async (key) => {
      const left = Number(await usual.get(key));
      taken += STOCK - left;
    });
    const [min, max] = call === "transfer" ? [0, 0] : [done, done + failed];
    if (taken < min || taken > max) throw new Error(`${done} calls of ${call} have taken ${taken}`);
  };
  return { once: (client) => client[call](...argumentsOf(call, keys)), check };
}

/** Writes one key after the other. It prepares nothing, so that a cold store stays cold. */
function onAnyKey({ call, keys }) {
  return { once: (client) => client[call](`${call}.${serial++ % keys}`, VALUE) };
}

async function onExistingKey(workload, { usual }) {
  const { prefix, count } = await existingKeys(workload, usual);
  return { once: (client) => client[workload.call](`${prefix}${serial++ % count}`) };
}

/** The call reads a whole prefix, and returns the number of its keys. */
async function onPrefix(workload, { usual }) {
  const { call } = workload;
  const { prefix, from, count } = await existingKeys(workload, usual);
  return {
    once: async (client) => checkCount(call, await client[call](prefix, from, count), count),
  };
}

/** The call needs no keys. */
function onNothing({ call }) {
  return { once: (client) => client[call]() };
}

export const WORKLOADS = {
  ...JOB_WORKLOADS,
  take: onStock,
  takeBounded: onStock,
  transfer: onStock,
  put: onAnyKey,
  putWithTtl: onAnyKey,
  get: onExistingKey,
  update: onExistingKey,
  list: onPrefix,
  mirror: onPrefix,
  collection: onPrefix,
  replay: onPrefix,
  add: onNothing,
  lease: onNothing,
  load: onNothing,
  startCluster: onNothing,

  async export(workload, { usual }) {
    const { prefix } = await existingKeys(workload, usual);
    return { once: (client) => client.export(prefix) };
  },

  async import(workload, { usual, first }) {
    const { prefix, count } = await existingKeys(workload, usual);
    const [file, into] = [await first.export(prefix), `imported.${serial++}.`];
    return {
      once: (client) => client.import(file, prefix, into),
      check: async () => checkCount("import", await usual.delete(into), count),
    };
  },

  async delete({ keys }, { usual }) {
    const { prefix } = await fill(usual, keys);
    return { once: async (client) => checkCount("delete", await client.delete(prefix), keys) };
  },

  reconnect: (_, { connect }) => ({
    async once() {
      const client = await connect();
      await client.put("connected", VALUE);
      await client.close();
    },
  }),

  /** Each caller writes its own key, and waits for the event. */
  async notify({ callers }, { usual }) {
    const watches = Array.from({ length: callers }, (_, at) => usual.watch(`notify.${at}`));
    const once = (client, caller) =>
      Promise.all([client.put(`notify.${caller}`, VALUE), watches[caller].next()]);
    await Promise.all(watches.map((_, caller) => once(usual, caller)));
    return { once, check: () => watches.forEach((watch) => void watch.close()) };
  },

  withLock({ keys, callers }) {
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
        if (overlaps > 0) throw new Error(`a lock had two holders ${overlaps} times`);
      },
    };
  },
};
