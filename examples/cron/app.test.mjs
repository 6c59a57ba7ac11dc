import { eventually, startCluster } from "holdfast/testing";
import { expect, onTestFinished, test } from "vitest";

test("each tick counts once while the leading instance pauses", { timeout: 120_000 }, async () => {
  const cluster = await startCluster({ nodes: 3, app: new URL("app.mjs", import.meta.url) });
  onTestFinished(() => cluster.stop());
  const store = await cluster.connect({ callTimeoutMs: 30_000 });
  onTestFinished(() => store.close());
  const first = (await eventually(() => store.get("last-run"))).text();

  cluster.pause(first);
  await eventually(async () => (await store.get("last-run")).text() !== first);
  await cluster.resume(first);
  const resumedAt = Date.now();
  await eventually(async () => (await store.get("next-tick")).json() > resumedAt + 1000);

  const { entries } = await store.collection("runs/").page();
  const start = Number(entries[0].key);
  expect(entries.length).toBeGreaterThan(1);
  expect(entries).toEqual(entries.map((_, at) => ({ key: `${start + at * 1000}`, value: 1 })));
});
