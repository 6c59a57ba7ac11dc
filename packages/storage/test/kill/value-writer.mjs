// Checks the rows of a state with value files, and prints "opened <batch>". Then it writes and
// collects until it is killed, and prints "durable <batch>" after each batch.
import { writeSync } from "node:fs";
import { flushCompileCache } from "node:module";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { SeededRandom, Semaphore, silentLogger } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { nodeFiles, openLevelEngine, ValueEngine } from "../../src/index.ts";

// Node writes its compile cache at the exit, which a killed process never reaches.
flushCompileCache();

const KIB = 1024;
const KEYS = 200;
const [root] = process.argv.slice(2);
const path = join(root, "state.1");
const engine = await ValueEngine.open(await openLevelEngine(path, { writeBufferSize: 64 * KIB }), {
  ...{ files: nodeFiles(root), directory: "state.1", path, logger: silentLogger },
  clock: new SystemClock(),
  eventLoop: { next: () => setImmediate() },
  gate: new Semaphore(2),
  limits: {
    ...{ valueBytesMin: KIB, fileBytes: 128 * KIB, stepBytes: 32 * KIB },
    ...{ garbageBytes: 32 * KIB, collectionDelayMs: 1 },
  },
});
engine.separateValues("v");

let batch = Number(engine.getSync("last")?.toString() ?? 0);
const expected = new Map();
for (let earlier = 1; earlier <= batch; earlier++)
  for (const { key, seed } of changesOf(earlier)) expected.set(key, seed);
for (let at = 0; at < KEYS; at++) {
  const [found, value] = [engine.getSync(`v${at}`), valueFor(expected.get(`v${at}`))];
  if (found === undefined ? value !== undefined : !value?.equals(found))
    throw new Error(`v${at} is wrong after batch ${batch}`);
}
writeSync(1, `opened ${batch}\n`);

for (;;) {
  const changes = changesOf(++batch).map(({ key, seed }) => ({ key, value: valueFor(seed) }));
  await engine.writeDurably([...changes, { key: "last", value: Buffer.from(String(batch)) }]);
  writeSync(1, `durable ${batch}\n`);
}

function changesOf(number) {
  const random = new SeededRandom(number);
  return Array.from({ length: 10 }, () => ({
    key: `v${random.uint32() % KEYS}`,
    seed: random.uint32(),
  }));
}

/** `undefined` for a deletion. */
function valueFor(seed = 0) {
  if (seed % 5 === 0) return undefined;
  const random = new SeededRandom(seed);
  return Buffer.from(Uint32Array.from({ length: seed % 3_000 }, () => random.uint32()).buffer);
}
