import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { connected, N1, N2, N3, track } from "../../../test/client-fixture.ts";
import { ManualTime } from "../../../test/manual-time.ts";
import { MemoryCluster } from "../../../test/memory-cluster.ts";
import { CLIENT_LIMITS } from "../base/client-limits.ts";
import { SessionClient } from "./session-client.ts";

test("the client finds the only reachable node", async () => {
  const time = new ManualTime();
  const cluster = new MemoryCluster(time, [N1, N2, N3]);
  cluster.kill(N1, N2);
  const session = new SessionClient(
    {
      clock: time.clock,
      eventLoop: time.eventLoop,
      random: new SeededRandom(3),
      transport: cluster,
    },
    { addresses: [N1, N2, N3], limits: CLIENT_LIMITS },
  );

  const opened = track(session.open({ timeoutMs: 5000 }));
  await time.pass(100);

  expect(opened.error).toBeUndefined();
  expect(session.address).toBe(N3);
});

test("open() fails at its deadline with each address's reason if no node is reachable", async () => {
  const time = new ManualTime();
  const cluster = new MemoryCluster(time, [N1, N2]);
  cluster.kill(N1, N2);
  const session = new SessionClient(
    {
      clock: time.clock,
      eventLoop: time.eventLoop,
      random: new SeededRandom(3),
      transport: cluster,
    },
    { addresses: [N1, N2], limits: CLIENT_LIMITS },
  );

  const opened = track(session.open({ timeoutMs: 1000 }));
  await time.pass(1001);

  expect(opened.error).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });
  expect(opened.error?.message).toMatchInlineSnapshot(
    `"no response within 1000 ms: n1:2379: connection refused; n2:2379: connection refused"`,
  );
});

test("open() fails immediately if every node rejects with a non-retryable error, and retries otherwise", async () => {
  const time = new ManualTime();
  const cluster = new MemoryCluster(time, [N1, N2]);
  const connect = () => {
    const session = new SessionClient(
      {
        clock: time.clock,
        eventLoop: time.eventLoop,
        random: new SeededRandom(3),
        transport: cluster,
      },
      { addresses: [N1, N2], limits: CLIENT_LIMITS },
    );
    return track(session.open({ timeoutMs: 60_000 }));
  };

  cluster.set({ kind: "rejects-streams", code: "SESSION_PROTOCOL", retryable: false });
  const hopeless = connect();
  await time.pass(1000);
  cluster.set({ kind: "rejects-streams", code: "OVERLOADED", retryable: true });
  const hopeful = connect();
  await time.pass(10_000);

  expect(hopeless.error).toMatchObject({ code: "SESSION_PROTOCOL", retryable: false });
  expect(hopeful.error).toBeUndefined();
});

test("the client also tries members that were reported later", async () => {
  const { time, cluster, session, client } = await connected();
  expect(session.addresses).toEqual([N1, N2, N3]);
  cluster.addresses = [N1, "n4:2379"];

  cluster.reportMembers();
  await time.settle();
  expect(session.addresses).toEqual([N1, "n4:2379"]);
  cluster.kill(N1);
  const put = track(client.put("a", "1"));
  await time.pass(100);

  expect(put.error).toBeUndefined();
  expect(session.address).toBe("n4:2379");
});
