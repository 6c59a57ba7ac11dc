import { connect } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";

test("a quiet SDK watch resumes after a compaction, although its node was killed", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await using store = await connect(cluster.endpoints, { callTimeoutMs: 30_000 });
  await using quiet = store.watch("quiet");
  await using busy = store.watch("busy");
  await Promise.all([quiet.startRevision, busy.startRevision]);
  await store.put("other", "1");
  await store.compact((await store.put("other", "2")).revision);
  // Both watches share a connection, so this event follows the progress of the quiet one.
  await store.put("busy", "1");
  await busy.next();

  await cluster.node("n1").kill();
  await cluster.node("n1").start();
  await store.put("quiet", "changed");

  expect((await quiet.next()).value?.entry?.text()).toBe("changed");
});
