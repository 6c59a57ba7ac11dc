import { fileURLToPath } from "node:url";
import { SystemRandom } from "@holdfast/base/node";
import * as client from "@holdfast/client";
import { Bank, MUTANTS } from "@holdfast/sim";
import { expect, test } from "vitest";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

const PATIENT = { timeoutMs: 60_000 };
/** Shorter than an election, so that some calls have an unknown outcome. */
const HASTY = { timeoutMs: 100 };
const cluster = sharedCluster();

/** Three clients use and mirror a bank during `disturb`. Rejects with the first violation. */
async function runBank(
  sdk: typeof client,
  prefix: string,
  disturb: (untilMore: (calls: number) => Promise<void>) => Promise<void>,
): Promise<void> {
  const bank = new Bank(new SystemRandom());
  const stop = new AbortController();
  const failures: unknown[] = [];
  const failed = (failure: unknown): void => {
    if (!(failure instanceof sdk.RequestError)) failures.push(failure);
  };
  let done = 0;
  const repeat = async (call: () => Promise<void>): Promise<void> => {
    while (!stop.signal.aborted) await call().then(() => done++, failed);
  };
  const clients = await Promise.all(
    cluster().endpoints.map((address) =>
      sdk.connect(address, { callTimeoutMs: PATIENT.timeoutMs, ...PATIENT }),
    ),
  );
  const stores = clients.map((one) => one.namespace(prefix));
  const loops = stores.map(async (store) => {
    const mirror = await bank.follow(store, failed);
    await Promise.all([
      ...[PATIENT, PATIENT, PATIENT, HASTY].map((options) =>
        repeat(() => bank.act(store, options)),
      ),
      repeat(() => bank.checkMirror(store, mirror, PATIENT)),
    ]);
  });
  try {
    await disturb(async (calls) => {
      const goal = done + calls;
      await expect
        .poll(() => done >= goal || failures.length > 0, { timeout: PATIENT.timeoutMs })
        .toBe(true);
      if (failures.length > 0) throw failures[0];
    });
    stop.abort();
    await Promise.all(loops);
    for (const store of stores) await bank.check(store, PATIENT);
    expect(failures).toEqual([]);
  } finally {
    stop.abort();
    await Promise.all(clients.map((one) => one.close()));
  }
}

test("transfers, counters and mirrors keep their invariants while the leader and then all nodes are killed", async () => {
  await using admin = await cluster().connect({ callTimeoutMs: PATIENT.timeoutMs });

  await runBank(client, "bank/", async (untilMore) => {
    await untilMore(100);
    const leader = await cluster().leader();
    await leader.kill();
    await untilMore(100);
    await admin.compact((await admin.put("compacted", "", PATIENT)).revision, PATIENT);
    await leader.start();
    await untilMore(100);
    await Promise.all(cluster().nodes.map((node) => node.kill()));
    await Promise.all(cluster().nodes.map((node) => node.start()));
    await untilMore(100);
  });

  expect((await admin.get("bank/transfers", PATIENT))?.json()).toBeGreaterThan(0);
  await repair(cluster());
}, 240_000);

test.each(["a-transaction-ignores-changed-keys", "a-transaction-ignores-deletions-in-a-range"])(
  "the checks detect the mutant %s",
  async (name) => {
    const { file, code: line, instead } = MUTANTS.find((one) => one.name === name) ?? {};
    const source = `packages/${file}`;
    // Vite would take a dot for the start of the file's extension.
    const mutation = encodeURIComponent(JSON.stringify({ file: source, line, instead })).replaceAll(
      ".",
      "%2E",
    );
    const index = fileURLToPath(new URL("../../packages/client/src/index.ts", import.meta.url));
    const sdk = await import(/* @vite-ignore */ `${index}?mutant=${mutation}`);

    const run = runBank(sdk, `${name}/`, (untilMore) => untilMore(Number.POSITIVE_INFINITY));

    await expect(run).rejects.toMatchObject({ invariant: "I36" });
  },
);
