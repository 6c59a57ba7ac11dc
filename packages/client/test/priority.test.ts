import { expect, test } from "vitest";
import { Holdfast } from "../src/core/holdfast.ts";
import { connected, connectedWithSession, track } from "./client-fixture.ts";

test("calls in one event-loop iteration share a message with the highest of their priorities", async () => {
  const { time, client, cluster } = await connectedWithSession();

  for (const priorities of [["background"], ["background", undefined], ["critical", "normal"]]) {
    for (const priority of priorities as ("critical" | "normal" | undefined)[]) {
      track(client.put("a", "v", priority === undefined ? {} : { priority }));
    }
    await time.settle();
  }
  track(client.get("a", { priority: "background" }));
  await time.settle();

  expect(cluster.requests.map(({ priority }) => priority)).toEqual([
    "background",
    "normal",
    "critical",
    "background",
  ]);
});

test("a client may have a default priority, and renews its leases with the highest one", async () => {
  const { time, session, cluster } = await connected();
  const nodes = { status: () => Promise.reject(new Error("not used")) };
  const client = new Holdfast(session, nodes, { timeoutMs: 5_000, priority: "background" });

  const lease = track(client.lease({ ttlSeconds: 30 }));
  await time.settle();
  expect(cluster.requests.map(({ priority }) => priority)).toEqual(["background", "background"]);
  cluster.seen.length = 0;
  await time.pass(11_000);

  expect(cluster.requests.map(({ priority }) => priority)).toEqual(["critical"]);
  lease.value?.abandon();
});

test("a client knows the degradation level of its node", async () => {
  const { time, client, cluster } = await connected();
  expect(client.resilience.degradationLevel).toBe(0);

  cluster.degradationLevel = 1;
  cluster.reportMembers();
  await time.settle();
  expect(client.resilience.degradationLevel).toBe(1);

  cluster.kill(...cluster.addresses);
  await time.settle();
  expect(client.resilience.degradationLevel).toBeUndefined();
});
