import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { CLIENT_LIMITS } from "../src/core/base/client-limits.ts";
import { Holdfast } from "../src/core/holdfast.ts";
import { connected, N1, track } from "./client-fixture.ts";
import { ScriptedNodes } from "./scripted-watches.ts";

/** A connected client with a watch. */
async function watching() {
  const { time, cluster, session } = await connected();
  const nodes = new ScriptedNodes();
  const status = { status: () => Promise.reject(new Error("status is not used in this test")) };
  const deps = { transport: nodes, clock: time.clock, random: new SeededRandom(1) };
  const client = new Holdfast(session, status, {
    timeoutMs: 5000,
    watching: { deps, limits: CLIENT_LIMITS },
  });
  return { time, cluster, client, nodes };
}

test("a watch fails over to nodes that the client learnt about later, and forgets removed ones", async () => {
  const { time, cluster, client, nodes } = await watching();
  await using _watch = client.watch("k");
  cluster.addresses = [N1, "n4:2379"];
  cluster.breakStreams();
  await time.pass(1000);
  const before = nodes.streams.length;

  for (let times = 0; times < 4; times++) {
    nodes.openStreams[0]?.break();
    await time.pass(1000);
  }

  const tried = nodes.streams.slice(before).map(({ address }) => address);
  expect(new Set(tried)).toEqual(new Set([N1, "n4:2379"]));
});

test("a watch asks for its progress on each new stream, which a proxy may end before the node sends any", async () => {
  const { time, client, nodes } = await watching();
  await using _watch = client.watch("k", { from: 1 });
  nodes.openStreams[0]?.acceptAll(1);

  nodes.openStreams[0]?.break();
  await time.pass(100);
  nodes.openStreams[0]?.acceptAll(9);

  expect(nodes.streams.map(({ progressRequests }) => progressRequests)).toEqual([0, 1]);
});

test("a watch leaves a silent address as soon as a proven one accepts it", async () => {
  const { time, client, nodes } = await watching();
  await using _watches = client.watch("k", { from: 1 });
  while (nodes.streams.at(-1)?.address === N1) {
    nodes.openStreams[0]?.break();
    await time.pass(100);
  }
  await time.pass(200);
  const [, hedge] = nodes.openStreams;

  hedge?.acceptAll(1);

  expect([hedge?.address, ...nodes.openStreams]).toEqual([N1, hedge]);
});

test("a watch's cursor stays with its cluster when the client moves to another", async () => {
  const { time, cluster, client, nodes } = await watching();
  const watch = client.watch("k", { from: 1 });
  nodes.openStreams[0]?.acceptAll(1);
  const { cursor } = watch;
  const next = track(watch.next());

  for (const address of cluster.addresses) cluster.clusterIds.set(address, 2);
  cluster.breakStreams();
  await time.pass(5000);

  expect([next.error?.code, watch.cursor]).toEqual(["CLUSTER_CHANGED", cursor]);
});

test.each([Number.NaN, 1.5, -1, 2 ** 53, 5n, "5"])(
  "a watch from revision %s is rejected",
  async (from) => {
    const { client, nodes } = await watching();

    const rejected = expect.objectContaining({ code: "INVALID_ARGUMENT", outcome: "not-applied" });
    expect(() => client.watch("k", { from: from as number })).toThrow(rejected);

    expect(nodes.streams).toEqual([]);
  },
);

test("a closed client refuses to watch", async () => {
  const { client, nodes } = await watching();
  await client.close();

  expect(() => client.watch("k")).toThrow(expect.objectContaining({ code: "CLOSED" }));

  expect(nodes.streams).toEqual([]);
});

test("a write waits neither for a watch stream nor for later watches", async () => {
  const { time, cluster, client } = await watching();
  cluster.delaysMs.set(N1, 10);
  client.watch("k");
  const put = track(client.put("k", "v"));

  for (let times = 0; times < 20; times++) {
    client.watch("k");
    await time.pass(5);
  }

  expect(put.value).toBeDefined();
});

test("a write is not sent before an earlier watch knows its first revision", async () => {
  const { time, cluster, client } = await watching();
  track(client.put("opens", "the session"));
  await time.settle();
  cluster.set({ kind: "silent" });
  client.watch("k");

  const put = track(client.put("k", "v", { timeoutMs: 100 }));
  await time.pass(200);

  expect(put.error).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });
});
