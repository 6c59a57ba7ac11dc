// The same calls for each store, through its usual Node client. `take` lowers a stock by one unless
// it is empty, and writes an order. `list` counts the keys with a prefix as it reads them. `putAll`
// writes keys in one transaction, and returns its revision.
import { execFile } from "node:child_process";
import { on } from "node:events";
import { mkdtemp } from "node:fs/promises";
import { createRequire } from "node:module";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import { command, gateway } from "./etcd-interfaces.mjs";
import { bullQueue, holdfastQueue, jetStreamQueue } from "./job-queues.mjs";

const ATTEMPTS_MAX = 100;
/** The keys in one response of etcd's list. */
const PAGE_KEYS = 10_000;
const TTL_SECONDS = 3600;

/** Compare-and-swap with random backoff, as a careful application does it. */
async function untilSwapped(attempt) {
  for (let attempts = 1; !(await attempt()); attempts++) {
    if (attempts === ATTEMPTS_MAX) throw new Error("too many conflicts");
    await pause(Math.random() * Math.min(250, 2 ** attempts));
  }
}

const libraryIn = (directory, name) => createRequire(`${directory}/`)(name);
/** A large value is a number with trailing spaces. */
const plus = (entry, amount) => `${Number(entry.text()) + amount}`.padEnd(entry.value.length);

async function countOf(items) {
  let count = 0;
  for await (const _ of items) count++;
  return count;
}

/** Runs a process that only loads a library. */
const load = (path) => promisify(execFile)(process.execPath, ["--require", path, "--eval", ""]);
const bundleIn = (directory, name) => `${directory}/packages/holdfast/bundle/${name}.js`;
const sdkIn = (directory, name = "index") => libraryIn(directory, bundleIn(directory, name));

/** The calls of a connected or an embedded store. */
function callsOf(store, directory) {
  const { z } = libraryIn(import.meta.dirname, "zod");
  const Visitor = z.object({ name: z.string(), visits: z.number() });
  const visitors = store.collection("keys.", Visitor);
  const take = (key, order) =>
    store.transaction(async (tx) => {
      const stock = await tx.get(key);
      if (Number(stock.text()) === 0) return;
      tx.put(key, plus(stock, -1));
      tx.put(order, "1");
    });
  const takeBounded = (key, order) =>
    store.transaction((tx) => {
      tx.add(key, -1, { min: 0 });
      tx.put(order, "1");
    });
  return {
    put: (key, value) => store.put(key, value),
    async putAll(keys, value) {
      try {
        return (await store.txn({ then: keys.map((key) => ({ kind: "put", key, value })) }))
          .revision;
      } catch (error) {
        // The SDK has sent it again, and the cluster keeps no result of this size.
        if (error.outcome !== "applied") throw error;
      }
    },
    putWithTtl: (key, value) => store.put(key, value, { ttlSeconds: TTL_SECONDS }),
    get: async (key) => (await store.get(key)).text(),
    add: () => store.add("counter", 1),
    update: (key) =>
      visitors.update(key.slice("keys.".length), (one) => ({ ...one, visits: one.visits ^ 1 })),
    lease: async () => (await store.lease({ ttlSeconds: TTL_SECONDS })).revoke(),
    withLock: (name, run) => store.withLock(name, run),
    list: (prefix) => countOf(store.list({ prefix })),
    collection: (prefix) => countOf(store.collection(prefix, Visitor).list()),
    async mirror(prefix) {
      await using mirror = await store.mirror({ prefix });
      return mirror.size;
    },
    queue: (name) => holdfastQueue(store, name),
    watch: (key) => store.watch(key),
    async replay(prefix, from, expected) {
      let count = 0;
      for await (const _ of store.watch({ prefix }, { from })) if (++count === expected) break;
      return count;
    },
    delete: async (prefix) => (await store.delete({ prefix })).deleted,
    take,
    takeBounded,
    transfer: (from, to) =>
      store.transaction(async (tx) => {
        const [payer, payee] = await Promise.all([tx.get(from), tx.get(to)]);
        tx.put(from, plus(payer, -1));
        tx.put(to, plus(payee, 1));
      }),
    close: () => store.close(),
    load: () => load(bundleIn(directory, "index")),
    startCluster: async () => (await sdkIn(directory, "testing").startCluster({ nodes: 3 })).stop(),
  };
}

export const CLIENTS = {
  gateway,
  command,

  async holdfast({ directory, addresses, isDistant }) {
    return callsOf(await sdkIn(directory).connect(addresses, { discover: !isDistant }), directory);
  },

  async embedded({ directory, scratch }) {
    return callsOf(await sdkIn(directory).open({ data: await mkdtemp(`${scratch}/`) }), directory);
  },

  memory: async ({ directory }) => callsOf(await sdkIn(directory).open(), directory),

  async level({ directory, scratch }) {
    const store = new (libraryIn(directory, "level").Level)(await mkdtemp(`${scratch}/`));
    await store.open();
    const putOf = (key, value) => ({ type: "put", key, value });
    return {
      put: (key, value) => store.put(key, value, { sync: true }),
      putAll: (keys, value) => store.batch(keys.map((key) => putOf(key, value))),
      get: (key) => store.get(key),
      list: (prefix) => countOf(store.iterator({ gte: prefix, lt: `${prefix}~` })),
      close: () => store.close(),
      load: () => load(createRequire(`${directory}/`).resolve("level")),
    };
  },

  async etcd({ addresses: hosts, isRunning }) {
    const { Etcd3, Range } = libraryIn(import.meta.dirname, "etcd3");
    const store = new Etcd3({ hosts });
    if (!isRunning) await store.get("ready");
    return {
      put: (key, value) => store.put(key).value(value).exec(),
      async putAll(keys, value) {
        const success = keys.map((key) => ({
          request_put: { key: Buffer.from(key), value: Buffer.from(value) },
        }));
        return (await store.kv.txn({ success })).header.revision;
      },
      get: (key) => store.get(key).string(),
      async replay(prefix, from, expected) {
        const watcher = store.watch().prefix(prefix).startRevision(from).watcher();
        let count = 0;
        for await (const [{ events }] of on(watcher, "data")) {
          count += events.length;
          if (count >= expected) break;
        }
        await watcher.cancel();
        return count;
      },
      delete: async (prefix) => Number((await store.delete().prefix(prefix)).deleted),
      close: () => store.close(),
      // The library's `lock` fails if the lock is held. Its election waits in a queue.
      async withLock(name, run, isContended) {
        if (!isContended) return store.lock(name).do(run);
        const campaign = store.election(name).campaign("");
        await campaign.wait();
        await run();
        await campaign.resign();
      },
      async list(prefix) {
        const { start, end } = Range.prefix(prefix);
        const request = { key: start, range_end: end, limit: PAGE_KEYS };
        for (let count = 0; ;) {
          const { kvs, more, header } = await store.kv.range(request);
          count += kvs.length;
          if (!more) return count;
          request.key = Buffer.concat([kvs.at(-1).key, Buffer.of(0)]);
          request.revision ??= header.revision;
        }
      },
      take: (key, order) =>
        untilSwapped(async () => {
          const [{ value, mod_revision }] = (await store.get(key).exec()).kvs;
          const writes = [store.put(key).value(value - 1), store.put(order).value("1")];
          const unchanged = store.if(key, "Mod", "==", mod_revision);
          return (await unchanged.then(...writes).commit()).succeeded;
        }),
    };
  },

  async zookeeper({ directory, addresses }) {
    const store = libraryIn(directory, "node-zookeeper-client").createClient(addresses.join());
    await new Promise((resolve) => store.once("connected", resolve).connect());
    const call = (method, ...args) => promisify(store[method]).apply(store, args);
    const created = new Set();
    const read = (key) =>
      new Promise((resolve, reject) =>
        store.getData(`/${key}`, (error, data, stat) =>
          error ? reject(error) : resolve({ data, version: stat.version }),
        ),
      );
    return {
      put(key, value) {
        const method = created.has(key) ? "setData" : "create";
        created.add(key);
        return call(method, `/${key}`, Buffer.from(value));
      },
      get: async (key) => `${(await read(key)).data}`,
      take: (key, order) =>
        untilSwapped(async () => {
          const { data, version } = await read(key);
          const writes = store
            .transaction()
            .setData(`/${key}`, Buffer.from(`${data - 1}`), version)
            .create(`/${order}`, Buffer.from("1"));
          return new Promise((resolve) => writes.commit((error) => resolve(!error)));
        }),
    };
  },

  async nats({ directory, addresses: servers }) {
    const connection = await libraryIn(directory, "@nats-io/transport-node").connect({ servers });
    const buckets = new (libraryIn(directory, "@nats-io/kv").Kvm)(connection);
    const store = await buckets.create("bench", { replicas: 3 });
    return {
      put: (key, value) => store.put(key, value),
      get: async (key) => (await store.get(key)).string(),
      // It has no transactions, so it writes no order.
      take: (key) =>
        untilSwapped(async () => {
          const stock = await store.get(key);
          return store.update(key, `${stock.string() - 1}`, stock.revision).catch(() => false);
        }),
    };
  },

  bullmq({ directory, addresses: [primary] }) {
    return { queue: (name) => bullQueue(libraryIn(directory, "bullmq"), primary, name) };
  },

  async jetstream({ directory, addresses: servers }) {
    const library = libraryIn(directory, "@nats-io/jetstream");
    const connection = await libraryIn(directory, "@nats-io/transport-node").connect({ servers });
    // This fails until the cluster has a leader.
    await library.jetstreamManager(connection);
    return { queue: (name) => jetStreamQueue(library, connection, name) };
  },

  async valkey({ directory, addresses: [primary] }) {
    const store = new (libraryIn(directory, "ioredis").Redis)(primary, {
      enableAutoPipelining: true,
    });
    store.on("error", () => undefined);
    store.defineCommand("take", {
      numberOfKeys: 2,
      lua: "if tonumber(redis.call('get', KEYS[1])) > 0 then redis.call('decr', KEYS[1]) redis.call('set', KEYS[2], '1') end",
    });
    // The writes of one event-loop iteration share the wait for a replica's disk.
    let synced;
    const durable = (reply) => {
      synced ??= new Promise(setImmediate).then(() => {
        synced = undefined;
        return store.call("WAITAOF", 1, 1, 0);
      });
      return Promise.all([reply, synced]);
    };
    return {
      put: (key, value) => durable(store.set(key, value)),
      get: (key) => store.get(key),
      take: (key, order) => durable(store.take(key, order)),
    };
  },
};
