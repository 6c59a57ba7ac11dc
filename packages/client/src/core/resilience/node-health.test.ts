import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { connectedWithSession, N1, N2, N3, track } from "../../../test/client-fixture.ts";
import { ManualClock } from "../../../test/manual-time.ts";
import { NodeHealth } from "./node-health.ts";

test("a node that fails is avoided for at most 4 s, then tried again, and used after a success", () => {
  const clock = new ManualClock();
  const health = new NodeHealth(clock, new SeededRandom(1));
  expect(health.breaker(N1)).toBe("closed");

  for (let failures = 1; failures <= 20; failures++) {
    health.failed(N1);
    expect(health.breaker(N1)).toBe("open");
    clock.step(clock.now() + 4_000);
    expect(health.breaker(N1)).toBe("half-open");
  }

  health.succeeded(N1);
  expect(health.breaker(N1)).toBe("closed");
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
