import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { PROBE_FLAGS } from "./event-loop-delays.ts";
import { BIG, connectForLargeWork, fill, largeWork, whileWriting } from "./large-work.ts";

const KEYS = 50_000;
const DELAY_MS_MAX = 50;
const cluster = sharedCluster({ nodeFlags: PROBE_FLAGS });

test("no operation on 50,000 keys fails a write or causes an election", {
  timeout: 270_000,
}, async () => {
  await using client = await connectForLargeWork(cluster());
  const work = Object.entries(largeWork(cluster(), client, { count: KEYS, ranges: 128 }));
  expect(work).toHaveLength(7);

  await fill(client, { to: KEYS });
  for (const [what, run] of work) {
    const report = await whileWriting(cluster(), what, run);
    show(what, report);
    expect(report, what).toMatchObject({ elections: 0, writes: { failures: [] } });
    reportFigure(`p99 delay with 50,000 keys during ${what}, ms`, report.delayP99Ms, {
      below: DELAY_MS_MAX,
    });
  }
  expect((await client.range({ prefix: BIG }, { countOnly: true })).count).toBe(0);
});
