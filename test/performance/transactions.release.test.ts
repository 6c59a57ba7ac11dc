import { setTimeout } from "node:timers/promises";
import type { Transaction } from "@holdfast/client";
import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ nodes: 3 });

test("transactions that share a read are about as fast as a plain retry loop", async () => {
  await using store = await cluster().connect();
  const update = (key: string) => async (tx: Transaction) => {
    await tx.get("settings");
    const count = (await tx.get(key))?.json<number>() ?? 0;
    await setTimeout(20);
    tx.put(key, `${count + 1}`);
  };
  const plain = (key: string): Promise<void> =>
    store
      .transaction(update(key), { attemptsMax: 1 })
      .catch((error) => (error.code === "CONFLICT" ? plain(key) : Promise.reject(error)));

  await medianMs((key) => plain(`warm-up/${key}`));
  const ofTurns = await medianMs((key) => store.transaction(update(`turns/${key}`)));
  const ofLoop = await medianMs((key) => plain(`plain/${key}`));

  reportFigure(
    `median of transaction (${ofTurns.toFixed(0)} ms) to that of the loop`,
    ofTurns / ofLoop,
    { below: 1.5 },
  );
});

test("500 transactions on one key need about 1,000 attempts", async () => {
  await using store = await cluster().connect();
  let attempts = 0;
  const counter = store.collection<number>("counter/");

  await Promise.all(
    Array.from({ length: 500 }, () =>
      counter.update("a", (count = 0) => {
        attempts++;
        return count + 1;
      }),
    ),
  );

  expect(await counter.get("a")).toBe(500);
  reportFigure("attempts", attempts, { below: 1100 });
});

/** Starts 100 calls a second for 15 s, each on one of 20 keys. */
async function medianMs(call: (key: number) => Promise<void>): Promise<number> {
  const start = performance.now();
  const times = await Promise.all(
    Array.from({ length: 1500 }, async (_, at) => {
      await setTimeout(10 * at);
      await call(Math.floor(20 * Math.random()));
      return performance.now() - start - 10 * at;
    }),
  );
  return times.sort((a, b) => a - b)[times.length / 2] as number;
}
