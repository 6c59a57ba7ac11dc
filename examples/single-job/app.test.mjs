import { eventually, startCluster } from "holdfast/testing";
import { expect, onTestFinished, test } from "vitest";

test("another instance runs the job after its instance was killed", {
  timeout: 120_000,
}, async () => {
  const cluster = await startCluster({ nodes: 3, app: new URL("app.mjs", import.meta.url) });
  onTestFinished(() => cluster.stop());
  const store = await cluster.connect({ callTimeoutMs: 30_000 });
  onTestFinished(() => store.close());
  const first = (await eventually(() => store.get("last-run"))).text();

  await cluster.kill(first);

  for await (const { entry } of store.watch("last-run", { from: 1 })) {
    // The history shows that each run came from the oldest candidate of its time.
    const { entries } = await store.range({ prefix: "job/" }, { revision: entry.modRevision });
    const [leader] = entries.toSorted((a, b) => a.createRevision - b.createRevision);
    expect(entry.text()).toBe(leader.text());
    if (entry.text() !== first) break;
  }
});
