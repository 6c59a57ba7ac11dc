import { SeededRandom } from "@holdfast/base";
import { decodeBatch } from "@holdfast/protocol/commands";
import { describe, expect, test } from "vitest";
import { CLIENT_LIMITS } from "../src/core/base/client-limits.ts";
import { SessionClient } from "../src/core/connection/session-client.ts";
import { Holdfast } from "../src/core/holdfast.ts";
import {
  type ClientFixture,
  connected,
  connectedWithSession,
  N1,
  N2,
  N3,
  track,
  versionOf,
} from "./client-fixture.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryCluster } from "./memory-cluster.ts";

/** The batches that nodes received: the first sequence and the operations of each. */
function batches({ cluster }: ClientFixture): readonly string[] {
  return cluster.requests
    .filter(({ commands }) => commands.length > 0)
    .map(({ commands }) => {
      const { firstSequence, operations } = decodeBatch(commands);
      return `${firstSequence}: ${operations.map(({ kind }) => kind).join(" ")}`;
    });
}

/** The session ids of the received `start` frames. */
function sessionIds({ cluster }: ClientFixture): readonly string[] {
  return cluster.seen.flatMap(({ frame }) =>
    frame.kind === "start" ? [frame.sessionId.join(" ")] : [],
  );
}

describe("the client opens its session", () => {
  test("with the first write, which takes one more round trip than later ones", async () => {
    const fixture = await connected();
    const { time, client } = fixture;

    const first = track(client.put("a", "v"));
    await time.settle();
    const both = [track(client.put("b", "v")), track(client.put("c", "v"))];
    await time.settle();

    expect(batches(fixture)).toEqual(["1: session-open", "2: put", "3: put put"]);
    expect(first.value?.revision).toBe(2);
    expect(both.map(({ value }) => value?.revision)).toEqual([3, 4]);
  });

  test("only if it writes", async () => {
    const fixture = await connected();
    const { time, cluster, client } = fixture;
    const before = cluster.machine.sessions;

    const reads = [track(client.range("a")), track(client.range("a", { serializable: true }))];
    await time.settle();

    expect(reads.map(({ value }) => value?.count)).toEqual([0, 0]);
    expect(batches(fixture)).toEqual([]);
    expect(cluster.machine.sessions).toBe(before);
  });

  test("without delaying reads in the same iteration", async () => {
    const fixture = await connected();
    const { time, cluster, client } = fixture;
    cluster.set({ kind: "without-quorum" });

    const write = track(client.put("a", "v"));
    const read = track(client.range("a", { serializable: true }));
    await time.settle();

    expect(read.value).toMatchObject({ count: 0 });
    expect(write).toEqual({ value: undefined, error: undefined });
  });

  test("and then sends the queued writes in as few messages as possible", async () => {
    const fixture = await connected();
    const writes = Array.from({ length: 2500 }, (_, n) => track(fixture.client.put(`k${n}`, "v")));

    await fixture.time.settle();

    expect(fixture.cluster.requests.length).toBe(4);
    expect(writes.every(({ value }) => value !== undefined)).toBe(true);
  });
});

test("without a quorum, a client connects and reads serializably, and its write is not applied", async () => {
  const time = new ManualTime();
  const cluster = new MemoryCluster(time, [N1]);
  cluster.set({ kind: "without-quorum" });
  const session = new SessionClient(
    {
      clock: time.clock,
      eventLoop: time.eventLoop,
      random: new SeededRandom(7),
      transport: cluster,
    },
    { addresses: [N1], limits: CLIENT_LIMITS },
  );
  const nodes = { status: () => Promise.reject(new Error("status is not used in this test")) };
  const client = new Holdfast(session, nodes, { timeoutMs: 5000 });

  const opened = track(session.open({ timeoutMs: 5000 }));
  await time.settle();
  const read = track(client.range("k", { serializable: true }));
  const write = track(client.put("k", "v", { timeoutMs: 300 }));
  await time.pass(301);
  const later = track(client.range("k", { serializable: true }));
  await time.settle();

  expect(opened.error).toBeUndefined();
  expect(read.value).toMatchObject({ count: 0 });
  expect(write.error).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });
  expect(later.value).toMatchObject({ count: 0 });
});

describe("a connection that breaks while the session is being opened", () => {
  test.each([{ kind: "silent" as const }, { kind: "paused" as const }])(
    "leads to one session and one applied write if the node is $kind",
    async (behavior) => {
      const fixture = await connected();
      const { time, cluster, client } = fixture;
      const before = cluster.machine.sessions;
      cluster.set(behavior);
      const write = track(client.put("k", "v"));
      await time.settle();
      expect(batches(fixture)).toEqual(["1: session-open"]);

      cluster.set({ kind: "healthy" });
      cluster.breakStreams();
      await time.pass(100);

      const [first, second] = cluster.requests;
      expect(batches(fixture)).toEqual(["1: session-open", "1: session-open", "2: put"]);
      expect(second?.commands).toEqual(first?.commands);
      expect(new Set(sessionIds(fixture)).size).toBe(1);
      expect(cluster.machine.sessions).toBe(before + 1);
      expect(write.value?.revision).toBe(2);
      expect(await versionOf(fixture, "k")).toBe(1);
    },
  );

  test("repeatedly, on different nodes, leads to one session", async () => {
    const fixture = await connected();
    const { time, cluster, client } = fixture;
    const before = cluster.machine.sessions;
    cluster.set({ kind: "silent" });
    const write = track(client.put("k", "v", { timeoutMs: 60_000 }));
    for (const address of [N1, N2, N3, N1, N2]) {
      await time.pass(1000);
      cluster.kill(address);
      await time.pass(1000);
      cluster.start(address);
    }

    cluster.set({ kind: "healthy" });
    cluster.breakStreams();
    await time.pass(1000);

    expect(write.value?.revision).toBe(2);
    expect(cluster.machine.sessions).toBe(before + 1);
    expect(await versionOf(fixture, "k")).toBe(1);
  });
});

describe("a rejected opening", () => {
  test("because of too many sessions fails the queued writes as not applied, and the next write uses a new session", async () => {
    const fixture = await connected();
    const { time, cluster, client } = fixture;
    cluster.machine.fillSessions();

    const rejected = [track(client.put("a", "v")), track(client.put("b", "v"))];
    await time.pass(1000);
    expect(batches(fixture)).toEqual(["1: session-open"]);
    cluster.machine.expireSessions();
    const later = track(client.put("c", "v"));
    await time.pass(1000);

    for (const { error } of rejected) {
      expect(error).toMatchObject({
        code: "OVERLOADED",
        outcome: "not-applied",
        retryable: true,
      });
    }
    expect(later.error).toBeUndefined();
    expect(new Set(sessionIds(fixture)).size).toBe(2);
    expect(await versionOf(fixture, "a")).toBeUndefined();
    expect(await versionOf(fixture, "c")).toBe(1);
  });

  test("that is not retryable fails only the queued writes", async () => {
    const { time, cluster, client } = await connected();
    cluster.set({ kind: "rejects-requests", code: "INVALID_REQUEST", retryable: false });

    const writes = [track(client.put("a", "v")), track(client.put("b", "v"))];
    await time.settle();
    cluster.set({ kind: "healthy" });
    const later = track(client.put("c", "v"));
    await time.pass(100);

    for (const { error } of writes) {
      expect(error).toMatchObject({ code: "INVALID_REQUEST", outcome: "not-applied" });
    }
    expect(later.value?.revision).toBe(2);
  });

  test("that is retryable is retried as long as a write is queued", async () => {
    const fixture = await connected();
    const { time, cluster, client } = fixture;
    cluster.set({ kind: "rejects-requests", code: "OVERLOADED", retryable: true });
    const brief = track(client.put("a", "v", { timeoutMs: 1000 }));
    await time.pass(1001);
    const sent = cluster.requests.length;
    await time.pass(60_000);

    expect(brief.error).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });
    expect(brief.error?.message).toContain("OVERLOADED");
    expect(sent).toBeGreaterThan(1);
    expect(cluster.requests.length).toBe(sent);

    cluster.set({ kind: "healthy" });
    const later = track(client.put("b", "v"));
    await time.pass(100);

    const [first, again] = [cluster.requests[0], cluster.requests[sent]];
    expect(again?.commands).toEqual(first?.commands);
    expect(later.value?.revision).toBe(2);
    expect(await versionOf(fixture, "a")).toBeUndefined();
  });
});

test("opening a session uses the last queued write's timeout, but at least a second", async () => {
  const { time, cluster, client } = await connected();
  cluster.set({ kind: "silent" });
  track(client.put("a", "v", { timeoutMs: 20 }));
  await time.settle();
  track(client.put("b", "v", { timeoutMs: 9000 }));
  track(client.put("c", "v", { timeoutMs: 30 }));
  await time.settle();

  cluster.breakStreams();
  await time.settle();

  expect(cluster.requests.map(({ timeoutMs }) => timeoutMs)).toEqual([1000, 9000]);
});

test("a client that has only read for a long time replaces its session before its first write", async () => {
  const fixture = await connectedWithSession();
  const { time, cluster, client } = fixture;
  for (let hour = 0; hour < 3; hour++) {
    await time.pass(CLIENT_LIMITS.sessionIdleMs / 2);
    track(client.get("k"));
  }
  cluster.machine.expireSessions();

  const write = track(client.put("k", "v"));
  await time.pass(1000);

  expect(write.error).toBeUndefined();
  expect(write.value?.revision).toBe(2);
});

test("a batch for which every node rejects the stream fails before its deadline, and later writes succeed", async () => {
  const fixture = await connectedWithSession();
  const { time, cluster, client } = fixture;
  cluster.set({ kind: "cannot-decode" });

  const write = track(client.put("k", "v", { timeoutMs: 60_000 }));
  await time.pass(1000);
  const sent = batches(fixture).length;
  const read = track(client.range("k"));
  await time.pass(1000);

  expect(write.error).toMatchObject({ code: "MALFORMED", retryable: false });
  expect(sent).toBe(3);
  expect(batches(fixture).length).toBe(sent);
  expect(read.value).toMatchObject({ count: 0 });
});
