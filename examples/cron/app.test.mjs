import { eventually, startCluster } from "holdfast/testing";
import { expect, onTestFinished, test } from "vitest";

test("each tick counts once through a pause and a crash", { timeout: 120_000 }, async () => {
  const cluster = await startCluster({ nodes: 3, app: new URL("app.mjs", import.meta.url) });
  onTestFinished(() => cluster.stop());
  const store = await cluster.connect({ callTimeoutMs: 30_000 });
  onTestFinished(() => store.close());
  const catchUp = (ticks, now = Date.now()) =>
    eventually(async () => (await store.get("next-tick"))?.json() > now + ticks * 1000);
  await catchUp(1);

  // Until its lease expires, a worker that has stopped still gets ticks.
  const leader = await cluster.leader();
  cluster.pause(leader);
  await catchUp(4);
  await cluster.resume(leader);
  await Promise.all(cluster.nodes.map((node) => cluster.kill(node)));
  await Promise.all(cluster.nodes.map((node) => cluster.restart(node)));
  await catchUp(1);

  const { entries } = await store.collection("runs/").page();
  const start = Number(entries[0].key);
  expect(entries.length).toBeGreaterThan(3);
  expect(entries).toEqual(entries.map((_, at) => ({ key: `${start + at * 1000}`, value: 1 })));
});
