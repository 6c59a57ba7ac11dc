import { expect, test } from "vitest";
import { connectedWithSession, track } from "../../../test/client-fixture.ts";

test("reads with large keys are limited in bytes, in flight and in the queue", async () => {
  const limits = { inFlightBytesMax: 25_000, queueBytesMax: 25_000 };
  const { time, cluster, client } = await connectedWithSession(limits);
  cluster.set({ kind: "silent" });
  const reads = [];
  for (let count = 0; count < 5; count++) {
    reads.push(track(client.get("k".repeat(10_000)).then((entry) => entry !== undefined)));
    await time.settle();
  }

  expect(cluster.requests.length).toBe(2);
  expect(reads.pop()?.error).toMatchObject({ code: "OVERLOADED", outcome: "not-applied" });

  cluster.set({ kind: "healthy" });
  cluster.breakStreams();
  await time.pass(100);
  expect(reads.map(({ value }) => value)).toEqual([false, false, false, false]);
});
