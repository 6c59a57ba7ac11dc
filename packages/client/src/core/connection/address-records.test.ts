import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { connectedWithSession, N1, N2, N3, track } from "../../../test/client-fixture.ts";
import { ManualClock } from "../../../test/manual-time.ts";
import { AddressBook } from "./address-book.ts";
import { AddressRecords } from "./address-records.ts";

test("a node that fails is avoided for at most 4 s, then tried again, and used after a success", () => {
  const clock = new ManualClock();
  const book = new AddressBook([N1], { max: 1, start: 0 });
  const records = new AddressRecords(clock, new SeededRandom(1), book);
  expect(records.breaker(N1)).toBe("closed");

  for (let failures = 1; failures <= 20; failures++) {
    records.openBreaker(N1);
    expect(records.breaker(N1)).toBe("open");
    clock.step(clock.now() + 4_000);
    expect(records.breaker(N1)).toBe("half-open");
  }

  records.started(N1);
  expect(records.breaker(N1)).toBe("closed");
});

test("a client that loses its node does not wait for one that did not reply a moment ago", async () => {
  const { time, cluster, client } = await connectedWithSession();
  expect(client.endpoint).toBe(N1);
  // The next node in order is N2.
  cluster.set({ kind: "paused" }, [N2]);
  cluster.kill(N1);
  await time.pass(1_600);
  expect(client.endpoint).toBe(N3);
  expect(client.resilience.nodes).toContainEqual({
    address: N2,
    breaker: "open",
    reads: 0,
    readMs: undefined,
  });
  cluster.start(N1);
  cluster.kill(N3);

  const put = track(client.put("a", "1"));
  await time.pass(100);

  expect(put.value).toBeDefined();
  expect(client.endpoint).toBe(N1);
});
