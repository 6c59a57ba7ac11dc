// The case `transactions` of the benchmark: transactions that share a read must not queue for it.
import { setTimeout } from "node:timers/promises";
import type { Transaction } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import type { BenchFlags } from "./options.ts";
import { median, type Row } from "./report.ts";

const CALL_INTERVAL_MS = 10;
const WORK_MS = 20;
const KEYS = 20;

/** Compares the SDK's `transaction` with a plain retry loop, each for `--seconds` (default 15). */
export async function measureSharedReads({ seconds = "15" }: BenchFlags): Promise<readonly Row[]> {
  await using cluster = await startCluster({ nodes: 3 });
  await using store = await cluster.connect();
  const update = (key: string) => async (tx: Transaction) => {
    await tx.get("settings");
    const count = (await tx.get(key))?.json<number>() ?? 0;
    await setTimeout(WORK_MS);
    tx.put(key, `${count + 1}`);
  };
  const plain = (key: string): Promise<void> =>
    store
      .transaction(update(key), { attemptsMax: 1 })
      .catch((error) => (error.code === "CONFLICT" ? plain(key) : Promise.reject(error)));

  const calls = Math.ceil((1000 * Number(seconds)) / CALL_INTERVAL_MS);
  await medianMs(calls, (key) => plain(`warm-up/${key}`));
  const measured = [await medianMs(calls, (key) => store.transaction(update(`sdk/${key}`)))];
  const against = [await medianMs(calls, (key) => plain(`plain/${key}`))];
  const title = "100 transactions/s that share a read: median ms";
  return [{ title, measured, against, target: { atMost: 1.5 } }];
}

/** Starts the calls at a fixed rate, each on a random key. */
async function medianMs(calls: number, call: (key: number) => Promise<void>): Promise<number> {
  const start = performance.now();
  const times = Array.from({ length: calls }, async (_, at) => {
    await setTimeout(CALL_INTERVAL_MS * at);
    await call(Math.floor(KEYS * Math.random()));
    return performance.now() - start - CALL_INTERVAL_MS * at;
  });
  return median(await Promise.all(times));
}
