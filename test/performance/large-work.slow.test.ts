import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { PROBE_FLAGS } from "./event-loop-delays.ts";
import { BIG, fill, largeWork, whileWriting } from "./large-work.ts";

const KEYS = 50_000;
const DELAY_MS_MAX = 50;
/**
 * Most operations end before 100 timers have fired, so their 99th percentile is their longest delay.
 * A garbage collection or a pause of the machine can cause that delay once. An operation that blocks
 * the event loop causes it in every round.
 */
const ROUNDS_MAX = 3;
const cluster = sharedCluster({ nodeFlags: PROBE_FLAGS });

test("no operation on 50,000 keys blocks an event loop or causes an election", {
  timeout: ROUNDS_MAX * 90_000,
}, async () => {
  await using client = await cluster().connect();
  const work = Object.entries(largeWork(cluster(), client, { count: KEYS, ranges: 128 }));
  expect(work).toHaveLength(7);
  const alwaysLate = new Set(work.map(([what]) => what));

  for (let round = 0; round < ROUNDS_MAX && alwaysLate.size > 0; round++) {
    await fill(client, { to: KEYS });
    for (const [what, run] of work) {
      const report = await whileWriting(cluster(), what, run);
      show(what, report);
      expect(report, what).toMatchObject({ elections: 0, writes: { failures: [] } });
      if (report.delayP99Ms < DELAY_MS_MAX) alwaysLate.delete(what);
    }
    expect((await client.range({ prefix: BIG }, { countOnly: true })).count).toBe(0);
  }

  expect([...alwaysLate]).toEqual([]);
});
