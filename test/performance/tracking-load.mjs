// node test/performance/tracking-load.mjs CHECKOUT ENDPOINT
//
// Runs transactions with the SDK of a built checkout. It reads the name of a load and its seconds
// from each line of standard input, and prints the calls per second.
import { AsyncResource } from "node:async_hooks";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";

const [checkout, endpoint] = process.argv.slice(2);
const { connect } = await import(pathToFileURL(`${checkout}/packages/holdfast/bundle/index.js`));
const store = await connect(endpoint);

const increment = (key) =>
  store.transaction(async (tx) => tx.put(key, `${((await tx.get(key))?.json() ?? 0) + 1}`));
const put = (key) => store.put(key, "value");

const LOADS = {
  one: (seconds) => rateOf(increment, 1, seconds),
  many: (seconds) => rateOf(increment, 256, seconds),
  idle: (seconds) => rateOf(put, 256, seconds),
  leading: (seconds) => store.lead(`job-${process.pid}`, () => leadingRate(seconds)),
};

/** The application's other work runs outside the function, but shares its process. */
const leadingRate = AsyncResource.bind(LOADS.idle);

async function rateOf(call, inFlight, seconds) {
  const start = performance.now();
  let calls = 0;
  const repeat = async (_, at) => {
    for (; performance.now() - start < 1000 * seconds; calls++)
      await call(`${process.pid}/${call.name}/${at}`);
  };
  await Promise.all(Array.from({ length: inFlight }, repeat));
  return (1000 * calls) / (performance.now() - start);
}

for await (const line of createInterface({ input: process.stdin })) {
  const [load, seconds] = line.split(" ");
  process.stdout.write(`${await LOADS[load](Number(seconds))}\n`);
}
await store.close();
