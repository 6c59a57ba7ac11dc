import { expect, test } from "vitest";
import { type ClientFixture, connectedWithSession, N1, N2, N3, track } from "./client-fixture.ts";

/** N1 stands for the proxy. The other advertised addresses never respond. */
async function behindProxy(): Promise<ClientFixture> {
  const fixture = await connectedWithSession();
  fixture.cluster.set({ kind: "paused" }, [N2, N3]);
  return fixture;
}

test("a client whose connection is dropped returns to the address that has worked", async () => {
  const { time, cluster, client } = await behindProxy();

  for (let round = 0; round < 10; round++) {
    cluster.breakStreams();
    const put = track(client.put("a", "1"));
    await time.pass(10);
    expect(put.value).toBeDefined();
  }
});

test.for([50, 300, 2000, 4000])(
  "a client is back within a second after its proxy was down for %i ms",
  async (ms) => {
    const { time, cluster, client } = await behindProxy();
    cluster.kill(N1);
    const put = track(client.put("a", "1", { timeoutMs: 20_000 }));
    await time.pass(ms);

    cluster.start(N1);
    await time.pass(999);

    expect(put.value).toBeDefined();
  },
);

test("a distant node wins against a close one that accepts streams but has no leader", async () => {
  const { time, cluster, client } = await connectedWithSession();
  cluster.set({ kind: "rejects-requests", code: "NO_LEADER", retryable: true }, [N1]);
  cluster.delaysMs.set(N2, 500).set(N3, 500);

  const put = track(client.put("a", "1"));
  await time.pass(4000);

  expect(put.value).toBeDefined();
});

test("writes are sent again in their order", async () => {
  const { time, cluster, client } = await behindProxy();
  cluster.set({ kind: "paused" }, [N1]);
  const puts = [];
  for (const bytes of [200_000, 200_000, 1]) {
    puts.push(track(client.put("k", new Uint8Array(bytes))));
    await time.settle();
  }
  cluster.set({ kind: "healthy" }, [N1]);

  cluster.breakStreams();
  await time.pass(100);

  expect(puts.map(({ value }) => value?.revision)).toEqual([2, 3, 4]);
});

test("a new stream does not get the whole window before its first reply", async () => {
  const { time, cluster, client } = await behindProxy();
  cluster.set({ kind: "paused" }, [N1]);
  const value = "x".repeat(10_000);
  const puts = track(
    Promise.all(Array.from({ length: 300 }, (_, at) => client.put(`${at}`, value))),
  );
  await time.settle();
  cluster.set({ kind: "healthy" }, [N1]);
  cluster.delaysMs.set(N1, 100);
  cluster.seen.length = 0;

  cluster.breakStreams();
  await time.pass(150);
  const firstBytes = cluster.requests.reduce((sum, { commands }) => sum + commands.length, 0);
  await time.pass(1000);

  expect(firstBytes).toBeGreaterThan(0);
  expect(firstBytes).toBeLessThan(1024 * 1024);
  expect(puts.value).toHaveLength(300);
});
