import { describe, expect, test } from "vitest";
import {
  type ClientFixture,
  connectedWithSession,
  N1,
  N2,
  N3,
  track,
} from "../../../test/client-fixture.ts";
import { Holdfast } from "../holdfast.ts";

/** Sends a serializable read every 10 ms. Returns the number of reads that each node received. */
async function readFor(
  { time, cluster, client }: Pick<ClientFixture, "time" | "cluster" | "client">,
  ms: number,
): Promise<(address: string) => number> {
  cluster.seen.length = 0;
  for (let passed = 0; passed < ms; passed += 10) {
    const read = track(client.get("a", { serializable: true }));
    await time.pass(10);
    expect(read.error).toBeUndefined();
  }
  const reads = cluster.seen.filter(({ frame }) => frame.kind === "request" && frame.serializable);
  return (address) => reads.filter((read) => read.address === address).length;
}

describe("serializable reads", () => {
  test("use all nodes, and favor them over one that is 50% slower", async () => {
    const fixture = await connectedWithSession();
    const { cluster, client } = fixture;
    cluster.delaysMs.set(N1, 2).set(N2, 2).set(N3, 3);
    await readFor(fixture, 1_000);

    const readsOf = await readFor(fixture, 10_000);

    expect(readsOf(N1) / readsOf(N2)).toBeCloseTo(1, 0);
    expect(readsOf(N3) / readsOf(N2)).toBeLessThan(0.7);
    expect(readsOf(N3) / readsOf(N2)).toBeGreaterThan(0.2);
    expect(client.resilience.nodes.map(({ readMs }) => Math.round(readMs ?? 0))).toEqual([2, 2, 3]);
  });

  test("return to a node that was slow for a while", async () => {
    const fixture = await connectedWithSession();
    const { cluster } = fixture;
    cluster.delaysMs.set(N1, 2).set(N2, 2).set(N3, 500);
    await readFor(fixture, 5_000);
    cluster.delaysMs.set(N3, 2);
    await readFor(fixture, 10_000);

    const readsOf = await readFor(fixture, 5_000);

    expect(readsOf(N3) / readsOf(N2)).toBeGreaterThan(0.7);
  });

  test("use the nodes in the client's zone, and the others if those fail", async () => {
    const { time, cluster, session } = await connectedWithSession();
    cluster.zones.set(N1, "a").set(N2, "b").set(N3, "b");
    cluster.reportMembers();
    await time.settle();
    const client = new Holdfast(
      session,
      { status: () => Promise.reject(new Error()) },
      {
        timeoutMs: 5000,
        zone: "b",
      },
    );
    const fixture = { time, cluster, client };
    await readFor(fixture, 100);

    const readsOf = await readFor(fixture, 1_000);
    expect(readsOf(N1)).toBe(0);
    expect(readsOf(N2) + readsOf(N3)).toBe(100);

    cluster.kill(N2, N3);
    const readsLater = await readFor(fixture, 1_000);
    expect(readsLater(N1)).toBe(100);
  });

  test("start using a new node, and stop using a removed one", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster } = fixture;
    await readFor(fixture, 1_000);
    cluster.addresses = [N1, N2, "n4:2379"];
    cluster.reportMembers();
    await time.settle();

    const readsOf = await readFor(fixture, 1_000);

    expect(readsOf(N3)).toBe(0);
    expect(readsOf("n4:2379")).toBeGreaterThan(10);
  });

  test("show what the client has written, although one node lags behind", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    cluster.set({ kind: "lagging" }, [N2]);
    const put = track(client.put("a", "1"));
    await readFor(fixture, 200);
    expect(put.value).toBeDefined();

    for (let read = 0; read < 50; read++) {
      const entry = track(client.get("a", { serializable: true }));
      await time.pass(10);
      expect(entry.value?.text()).toBe("1");
    }
  });

  test("on an unresponsive node are retried on another one", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    await readFor(fixture, 1_000);
    cluster.set({ kind: "paused" }, [N2]);

    const reads = [];
    for (let read = 0; read < 20; read++) {
      reads.push(track(client.get("a", { serializable: true })));
      await time.pass(10);
    }
    await time.pass(1_000);

    expect(reads.map(({ error }) => error)).toEqual(reads.map(() => undefined));
    const readsOf = await readFor(fixture, 1_000);
    expect(readsOf(N2)).toBe(0);
  });
});

test("a read after close() fails and opens no connection", async () => {
  const { time, cluster, client } = await connectedWithSession();
  await readFor({ time, cluster, client }, 80);
  void client.close();
  await time.pass(1_000);

  const read = track(client.get("a", { serializable: true }));
  await time.pass(1_000);

  expect(read.error).toMatchObject({ code: "CLOSED" });
  expect(cluster.streams).toBe(0);
});

test("a client with few serializable reads has one connection", async () => {
  const fixture = await connectedWithSession();
  await readFor(fixture, 80);

  expect(fixture.cluster.streams).toBe(1);
  await readFor(fixture, 100);
  expect(fixture.cluster.streams).toBe(4);
  void fixture.client.close();
  await fixture.time.pass(1_000);
  expect(fixture.cluster.streams).toBe(0);
});
