import { connect, connectAdmin } from "@holdfast/client";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ nodes: 1 });
const DEAD = "127.0.0.1:1";

afterEach(() => void vi.useRealTimers());

test("a client works while a test fakes the timers, and afterwards", async () => {
  await using store = await cluster().connect();
  vi.useFakeTimers();
  const lease = await store.lease({ ttlSeconds: 60 });
  vi.advanceTimersByTime(3_600_000);
  await store.put("a", "1", { lease: lease.id });
  vi.useRealTimers();

  expect((await store.get("a"))?.text()).toBe("1");
  expect(lease.lost.aborted).toBe(false);
});

test.each(["127.0.0.1", "localhost"])(
  "a client connects to %s and watches under fake timers, also with a dead address",
  async (host) => {
    vi.useFakeTimers();
    const address = cluster().node("n1").client.replace("127.0.0.1", host);
    await using store = await connect([DEAD, address], { timeoutMs: 30_000 });
    const watches = Array.from({ length: 12 }, () => store.watch("b"));
    await store.put("b", host);

    for (const watch of watches) expect((await watch.next()).value?.entry?.text()).toBe(host);
  },
);

test("calls time out under fake timers", async () => {
  await using store = await cluster().connect();
  using admin = connectAdmin(cluster().endpoints);
  const node = cluster().node("n1");
  await node.kill();
  onTestFinished(() => node.start());
  vi.useFakeTimers();
  const call = { timeoutMs: 100 };

  await expect(store.put("c", "1", call)).rejects.toMatchObject({ code: "TIMEOUT" });
  await expect(admin.members(call)).rejects.toMatchObject({ code: "TIMEOUT" });
  expect(await store.status(call)).toMatchObject([{ kind: "down" }]);
});
