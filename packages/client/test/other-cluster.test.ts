import { expect, test } from "vitest";
import { connected, connectedWithSession, N1, N2, N3, track } from "./client-fixture.ts";
import type { MemoryCluster } from "./memory-cluster.ts";

function requestsTo(cluster: MemoryCluster, node: string): number {
  return cluster.seen.filter(({ address, frame }) => address === node && frame.kind === "request")
    .length;
}

test.each([
  ["belongs to another cluster", 2],
  ["has not joined a cluster", 0],
])("a node that %s gets no request, as the leader or as the last one", async (_, id) => {
  const { time, cluster, client } = await connectedWithSession();
  cluster.clusterIds.set(N2, id).set(N3, id);
  cluster.leader = N2;
  cluster.reportMembers();
  track(client.lease());
  for (let times = 0; times < 20; times++) {
    track(client.get("k", { serializable: true }));
    await time.pass(1000);
  }
  expect(client.endpoint).toBe(N1);

  await time.pass(120_000);
  cluster.kill(N1);
  const put = track(client.put("k", "v"));
  await time.pass(6000);

  expect(put.error?.message).toMatchSnapshot();
  expect(requestsTo(cluster, N2) + requestsTo(cluster, N3)).toBe(0);
});

test("a client drops the address of another cluster, and uses it again after its repair", async () => {
  const { time, cluster, client } = await connected();
  cluster.clusterIds.set(N2, 2);
  cluster.kill(N1, N3);
  await time.pass(1000);
  expect(client.endpoints).toEqual([N1, N3]);

  cluster.clusterIds.clear();
  await time.pass(90_000);

  expect(client.endpoint).toBe(N2);
});

test("a seed address cannot switch clusters while the current cluster responds", async () => {
  const { time, cluster, client } = await connectedWithSession();
  cluster.clusterIds.set(N1, 2);

  for (let times = 0; times < 6; times++) {
    cluster.breakStreams();
    const put = track(client.put("k", "v"));
    await time.pass(4000);
    expect(put.value).toBeDefined();
  }

  expect(requestsTo(cluster, N1)).toBe(0);
});

test("after a restore, open writes fail and are not retried, and all nodes are used again", async () => {
  const { time, cluster, client } = await connectedWithSession();
  cluster.set({ kind: "paused" });
  const sent = track(client.put("k", "sent"));
  await time.settle();
  for (const node of [N1, N2, N3]) cluster.clusterIds.set(node, 2);
  cluster.set({ kind: "healthy" });
  cluster.breakStreams();
  const queued = track(client.put("k", "queued"));
  await time.pass(2000);
  const next = track(client.put("k", "next", { previous: true }));
  await time.settle();

  expect(sent.error).toMatchObject({ code: "CLUSTER_CHANGED", outcome: "unknown" });
  expect(queued.error).toMatchObject({ code: "CLUSTER_CHANGED", outcome: "not-applied" });
  expect(next.value).toMatchObject({ previous: undefined });
  expect(client.endpoints).toEqual([N1, N2, N3]);
});
