import { once } from "node:events";
import { createServer } from "node:http";
import { eventually, startCluster } from "holdfast/testing";
import { expect, onTestFinished, test } from "vitest";

test("a job survives an error and the death of its worker", { timeout: 120_000 }, async () => {
  const cluster = await startCluster({ nodes: 3, app: new URL("app.mjs", import.meta.url) });
  onTestFinished(() => cluster.stop());
  const store = await cluster.connect({ callTimeoutMs: 30_000 });
  onTestFinished(() => store.close());
  const ids = [];
  const receiver = createServer(async ({ headers }, response) => {
    const attempt = ids.push(headers["idempotency-key"]);
    if (attempt === 2) await cluster.kill(headers["user-agent"]);
    response.writeHead(attempt === 1 ? 500 : 200).end();
  });
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void receiver.close());
  const url = `http://127.0.0.1:${receiver.address().port}`;

  // The order and its jobs exist together, or not at all.
  await store.transaction((tx) => {
    tx.put("orders/1", "paid");
    tx.queue("webhooks").add({ url, order: "1" }, { delayMs: 3_600_000 });
    tx.queue("webhooks").add({ url, order: "1" });
  });

  expect((await eventually(() => store.get("deliveries/1"))).text()).toBe("1");
  expect(ids.slice(0, 3)).toEqual([ids[0], ids[0], ids[0]]);
  expect(await store.queue("webhooks").counts()).toEqual({
    ready: 0,
    delayed: 1,
    running: 0,
    dead: 0,
  });
});
