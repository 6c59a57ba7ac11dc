// npm run bench -- core: measures how many entries three Raft cores commit per second on one
// processor core, without disk and network. Prints JSON.
import { cpus } from "node:os";
import { JoinedCores } from "./joined-cores.ts";

const ROUNDS = 5;
const ROUND_MS = 1_000;
const WARM_UP_MS = 500;
const ENTRY_BYTES = 128;
const BATCH_ENTRIES = 64;
const BATCHES_BETWEEN_CLOCK_READS = 16;

const cores = new JoinedCores();
const payloads = Array.from({ length: BATCH_ENTRIES }, () => new Uint8Array(ENTRY_BYTES));

/** Returns the committed entries per second. */
function measure(ms: number): number {
  const before = cores.committed;
  const startedAt = performance.now();
  let elapsedMs = 0;
  while (elapsedMs < ms) {
    for (let batch = 0; batch < BATCHES_BETWEEN_CLOCK_READS; batch++) cores.propose(payloads);
    elapsedMs = performance.now() - startedAt;
  }
  return ((cores.committed - before) / elapsedMs) * 1000;
}

cores.elect();
measure(WARM_UP_MS);
const rounds = Array.from({ length: ROUNDS }, () => Math.round(measure(ROUND_MS)));
const medianPerSecond = rounds.toSorted((a, b) => a - b)[ROUNDS >> 1];
const machine = { cpu: cpus()[0]?.model, cores: cpus().length, node: process.version };
const report = { entryBytes: ENTRY_BYTES, batchEntries: BATCH_ENTRIES, rounds, medianPerSecond };
process.stdout.write(`${JSON.stringify({ ...report, machine }, undefined, 2)}\n`);
