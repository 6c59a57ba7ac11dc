// The application of the chart's tests. It runs in a pod, so that it meets the services and the DNS
// cache. GET /write/KEYSPACE starts a client, and GET /report/ or /stop/ returns their results.
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { setTimeout as pause } from "node:timers/promises";

const { connect } = createRequire("/usr/local/lib/")("holdfast");
const SERVICE = "holdfast:2379";
const PATIENT = { timeoutMs: 50_000, callTimeoutMs: 50_000 };
const PAUSE_MS = 200;

const loads = [];

async function withStore(keyspace, work) {
  const store = await connect(SERVICE, { ...PATIENT, keyspace });
  return work(store).finally(() => store.close());
}

async function write(store, load) {
  for (let count = 0; !load.isStopped; count++) {
    const key = `load/${count}`;
    try {
      load.revision = (await store.put(key, key)).revision;
      load.keys.push(key);
      if (Date.now() - load.writtenAt > load.longestGapMs) {
        load.longestGapMs = Date.now() - load.writtenAt;
        load.gapFrom = new Date(load.writtenAt).toISOString();
      }
      load.writtenAt = Date.now();
    } catch (error) {
      load.failed.push(`${new Date().toISOString()} ${error.message}`);
    }
    await pause(PAUSE_MS);
  }
  await store.close();
}

const routes = {
  async write(keyspace) {
    if (keyspace !== "default")
      await withStore("default", (store) => store.keyspaces.create(keyspace));
    const store = await connect(SERVICE, { keyspace, timeoutMs: PATIENT.timeoutMs });
    const load = { keyspace, keys: [], failed: [], longestGapMs: 0, writtenAt: Date.now() };
    load.ended = write(store, load);
    loads.push(load);
    return [];
  },
  async report() {
    return loads.map(({ keyspace, keys, failed, longestGapMs, gapFrom, revision }) => {
      return { keyspace, acknowledged: keys.length, failed, longestGapMs, gapFrom, revision };
    });
  },
  async stop() {
    for (const load of loads) load.isStopped = true;
    await Promise.all(loads.map(({ ended }) => ended));
    return routes.report();
  },
  async lost() {
    const lost = [];
    for (const { keyspace, keys } of loads) {
      const { entries } = await withStore(keyspace, (store) => store.range({ prefix: "load/" }));
      const found = new Set(entries.map((entry) => entry.text()));
      lost.push(...keys.filter((key) => !found.has(key)));
    }
    return lost;
  },
};

createServer(({ url }, response) => {
  const [, route, argument] = url.split("/");
  routes[route](argument).then(
    (result) => response.end(JSON.stringify(result)),
    ({ message }) => response.writeHead(500).end(message),
  );
}).listen(8080);
