// embedded-load.mjs holdfast DIRECTORY | etcd ADDRESS
// Prints the figures of one store as JSON. It has its own process, so that it runs the built
// package as an application does.
import { strictEqual } from "node:assert";

const CALLERS = 100;
const GETS = 5000;
const OPENS = 20;
const VALUE = "v".repeat(256);

/** Returns the calls per second. */
async function inTurn(count, call) {
  const since = performance.now();
  for (let done = 0; done < count; done++) await call();
  return (1000 * count) / (performance.now() - since);
}

async function getsPerSecond(get) {
  const checkedGet = async () => strictEqual(await get("key"), VALUE);
  await inTurn(GETS, checkedGet);
  return inTurn(GETS, checkedGet);
}

async function incrementsPerSecond(key, increment, get) {
  await increment(key);
  const all = () => Promise.all(Array.from({ length: CALLERS }, () => increment(key)));
  attempts = 0;
  const rate = CALLERS * (await inTurn(1, all));
  strictEqual(await get(key), String(CALLERS + 1));
  return rate;
}

async function holdfast(data) {
  const { open } = await import("holdfast");
  const openAndPut = async () => {
    const memory = await open();
    await memory.put("key", VALUE);
    await memory.close();
  };
  await openAndPut();
  const further = 1000 / (await inTurn(OPENS, openAndPut));

  const store = await open({ data });
  const get = async (key) => (await store.get(key))?.text();
  const transact = (key) =>
    store.transaction(async (tx) => {
      attempts++;
      tx.put(key, String(Number((await tx.get(key))?.text() ?? 0) + 1));
    });
  await store.put("key", VALUE);
  const gets = await getsPerSecond(get);
  const adds = await incrementsPerSecond("added", (key) => store.add(key, 1), get);
  await incrementsPerSecond("transacted", transact, get);
  await store.close();
  return { further, gets, adds, attempts };
}

async function etcd(hosts) {
  const { Etcd3 } = await import("etcd3");
  const client = new Etcd3({ hosts });
  const get = (key) => client.get(key).string();
  const transact = (key) =>
    client.stm({ retries: 10 * CALLERS }).transact(async (tx) => {
      attempts++;
      await tx.put(key).value(Number(await tx.get(key).string()) + 1);
    });
  await client.put("key").value(VALUE);
  const gets = await getsPerSecond(get);
  const adds = await incrementsPerSecond("transacted", transact, get);
  client.close();
  return { gets, adds, attempts };
}

let attempts = 0;
const [name, place] = process.argv.slice(2);
process.stdout.write(JSON.stringify(await { holdfast, etcd }[name](place)));
