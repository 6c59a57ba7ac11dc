import { describe, expect, test } from "vitest";
import { connectedWithSession, N1, N2, N3, track } from "../../../test/client-fixture.ts";

describe("limits", () => {
  test("at most `window` operations are in flight; the others are queued and succeed later", async () => {
    const { time, cluster, client } = await connectedWithSession({
      window: 10,
      batchOperationsMax: 4,
    });
    cluster.set({ kind: "silent" });
    const writes = Array.from({ length: 25 }, (_, n) => track(client.put(`k${n}`, "v")));
    await time.settle();
    expect(cluster.requests.length).toBe(3);

    cluster.set({ kind: "healthy" });
    cluster.breakStreams();
    await time.pass(100);

    expect(writes.map(({ error }) => error)).toEqual(writes.map(() => undefined));
    expect(writes.every(({ value }) => value !== undefined)).toBe(true);
  });

  test("a node can set a smaller window", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.window = 5;
    cluster.breakStreams();
    await time.pass(100);
    cluster.set({ kind: "silent" });

    for (let n = 0; n < 20; n++) track(client.put(`k${n}`, "v"));
    await time.settle();

    expect(cluster.requests.length).toBe(1);
  });

  test.each([
    { limits: { queueOperationsMax: 3 }, bytes: 1 },
    { limits: { queueBytesMax: 4000 }, bytes: 1000 },
  ])(
    "a write over $limits is rejected at once, and the queued ones succeed",
    async ({ limits, bytes }) => {
      const { time, cluster, client } = await connectedWithSession(limits);
      cluster.kill(N1, N2, N3);
      await time.settle();
      const writes = [1, 2, 3, 4].map((n) => track(client.put(`k${n}`, "v".repeat(bytes))));

      await time.settle();
      expect(writes[3]?.error).toMatchObject({
        code: "OVERLOADED",
        outcome: "not-applied",
        retryable: true,
      });
      cluster.start(N1, N2, N3);
      await time.pass(2000);

      expect(writes.slice(0, 3).map(({ value }) => value?.revision)).toEqual([2, 3, 4]);
    },
  );

  test("a value above the size limit is rejected by the client", async () => {
    const { time, cluster, client } = await connectedWithSession({ operationBytesMax: 1024 });
    const write = track(client.put("k", new Uint8Array(1024)));

    await time.settle();

    expect(write.error).toMatchObject({ code: "REQUEST_TOO_LARGE", outcome: "not-applied" });
    expect(cluster.requests).toEqual([]);
  });

  test("the operations of a rejected batch are sent again one by one, and each gets its own error", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "rejects-requests", code: "INVALID_REQUEST", retryable: false });
    const writes = [track(client.put("a", "v")), track(client.put("b", "v"))];
    await time.settle();

    expect(cluster.requests.length).toBe(3);
    for (const { error } of writes)
      expect(error).toMatchObject({ code: "INVALID_REQUEST", outcome: "not-applied" });
  });
});

test.each([
  { limit: "the sequence window", limits: { window: 32 } },
  { limit: "the bytes in flight", limits: { inFlightBytesMax: 1 } },
  { limit: "the queue", limits: { window: 32, queueOperationsMax: 40 } },
  { limit: "the node's stream", limits: { batchBytesMax: 100 } },
])("keep-alives and lock releases overtake writes that fill $limit", async ({ limits }) => {
  const { time, cluster, client } = await connectedWithSession(limits);
  cluster.set({ kind: "silent" });
  for (let n = 0; n < 100; n++) {
    track(client.put(`k${n}`, "v"));
    await time.settle();
  }
  const sent = cluster.requests.length;

  for (const call of [() => client.renewLease(1n), () => client.revokeLease(1n)]) {
    track<unknown>(call());
    await time.settle();
  }

  expect(cluster.requests.length).toBe(sent + 2);
  expect(cluster.requests.length).toBeLessThan(64);
});

test("writes stay below the size at which a small node stops reading the stream", async () => {
  const { time, cluster, client } = await connectedWithSession({ batchOperationsMax: 1 });
  cluster.inFlightBytesMax = 50_000;
  cluster.breakStreams();
  await time.pass(100);
  cluster.set({ kind: "silent" });

  for (let n = 0; n < 20; n++) track(client.put(`k${n}`, "v".repeat(10_000)));
  await time.settle();

  expect(cluster.requests.length).toBe(4);
});
