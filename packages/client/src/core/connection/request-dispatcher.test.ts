import { describe, expect, test } from "vitest";
import {
  connected,
  connectedWithSession,
  N1,
  N2,
  N3,
  track,
  versionOf,
} from "../../../test/client-fixture.ts";
import { CLIENT_LIMITS } from "../base/client-limits.ts";

describe("exactly once", () => {
  test("a write whose reply was lost is retried as the same bytes and applied once", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    cluster.set({ kind: "silent" });
    const write = track(client.put("k", "v"));
    await time.settle();
    expect(write).toEqual({ value: undefined, error: undefined });

    cluster.set({ kind: "healthy" });
    cluster.breakStreams();
    await time.pass(100);

    const [first, second] = cluster.requests;
    expect(second?.commands).toEqual(first?.commands);
    expect(write.value?.revision).toBe(2);
    expect(await versionOf(fixture, "k")).toBe(1);
  });

  test("the client resumes its session on another node", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "silent" });
    const write = track(client.put("k", "v"));
    await time.settle();

    cluster.kill(N1);
    cluster.set({ kind: "healthy" });
    await time.pass(100);

    const starts = cluster.seen.filter(({ frame }) => frame.kind === "start");
    const [first, second] = cluster.requests;
    expect(starts.map(({ address }) => address)).toEqual([N2]);
    expect(second?.commands).toEqual(first?.commands);
    expect(write.value?.revision).toBe(2);
  });

  test("reads without a reply are retried", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "paused" });
    const read = track(client.range({ prefix: "" }));
    await time.settle();

    cluster.set({ kind: "healthy" });
    cluster.breakStreams();
    await time.pass(100);

    expect(read.value).toMatchObject({ count: 0 });
  });

  test("the client leaves a node that keeps the connection open but does not reply", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "paused" }, [N1]);
    const write = track(client.put("k", "v"));

    await time.pass(CLIENT_LIMITS.stallMs + 100);

    expect(write.value?.revision).toBe(2);
    expect(cluster.seen.at(-1)?.address).toBe(N2);
  });

  test.each([
    { timeoutMs: 60_000, waitMs: 3 * CLIENT_LIMITS.stallMs },
    { timeoutMs: 5_000, waitMs: 2_500 },
  ])(
    "the client repeats a large write with $timeoutMs ms only after $waitMs ms",
    async ({ timeoutMs, waitMs }) => {
      const { time, cluster, client } = await connectedWithSession();
      cluster.set({ kind: "paused" }, [N1]);
      const write = track(client.put("k", new Uint8Array(1_200_000), { timeoutMs }));

      await time.pass(waitMs - 100);
      expect(write.value).toBeUndefined();
      await time.pass(200);

      expect(write.value?.revision).toBe(2);
    },
  );

  test("a call succeeds within its timeout although two of three nodes do not reply", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "without-quorum" }, [N1, N2]);
    const write = track(client.put("k", "v"));

    await time.pass(2 * CLIENT_LIMITS.stallMs + 200);

    expect(write.value?.revision).toBe(2);
    expect(cluster.seen.at(-1)?.address).toBe(N3);
  });

  test("the reply timeout doubles after each round over all nodes", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "without-quorum" });
    track(client.put("k", "v", { timeoutMs: 60_000 }));
    const roundMs = 3 * CLIENT_LIMITS.stallMs;

    await time.pass(roundMs + 1000);
    const first = cluster.requests.length;
    await time.pass(roundMs);

    expect(first).toBe(4);
    expect(cluster.requests.length).toBe(5);
  });

  test.each(["NO_LEADER", "STOPPED", "WRONG_CLUSTER"])(
    "after %s the client sends the same bytes to another node",
    async (code) => {
      const { time, cluster, client } = await connectedWithSession();
      cluster.set({ kind: "rejects-requests", code, retryable: true }, [N1]);
      const write = track(client.put("k", "v"));

      await time.pass(1000);

      const [first, second] = cluster.requests;
      expect(write.value?.revision).toBe(2);
      expect(second?.commands).toEqual(first?.commands);
      expect(cluster.seen.at(-1)?.address).toBe(N2);
    },
  );

  test("after OVERLOADED the client retries on the same node after a backoff", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "rejects-requests", code: "OVERLOADED", retryable: true });
    const write = track(client.put("k", "v"));
    await time.pass(10);
    expect(cluster.requests.length).toBe(1);

    cluster.set({ kind: "healthy" });
    await time.pass(100);

    expect(write.value?.revision).toBe(2);
    expect(cluster.seen.every(({ address }) => address === N1)).toBe(true);
  });
});

test("a write that was reported as not applied is not retried with the rest of its batch", async () => {
  const fixture = await connectedWithSession();
  const { time, cluster, client } = fixture;
  cluster.set({ kind: "rejects-requests", code: "OVERLOADED", retryable: true });
  const brief = track(client.put("a", "v", { timeoutMs: 10 }));
  const patient = track(client.put("b", "v"));
  await time.pass(11);
  expect(brief.error).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });

  cluster.set({ kind: "healthy" });
  await time.pass(1000);

  expect(patient.value?.revision).toBe(2);
  expect(await versionOf(fixture, "a")).toBeUndefined();
});

test("writes are retried on a new stream if authentication was enabled after the old one was opened", async () => {
  const fixture = await connectedWithSession();
  const { time, cluster, client } = fixture;
  cluster.machine.enableAuthentication();
  const write = track(client.put("k", "v"));
  await time.settle();
  expect(write).toEqual({ value: undefined, error: undefined });
  expect(cluster.seen.map(({ frame }) => frame.kind)).toContain("start");

  // The streams of these nodes have no users.
  cluster.machine.disableAuthentication();
  await time.pass(1000);

  expect(write.error).toBeUndefined();
  expect(await versionOf(fixture, "k")).toBe(1);
});

describe("an expired session", () => {
  test("below cluster version 7, writes in flight fail with the outcome unknown; later writes use a new session", async () => {
    const fixture = await connected();
    const { time, cluster, client } = fixture;
    cluster.clusterVersion = 6;
    cluster.reportMembers();
    await time.settle();
    track(client.put("before", "v"));
    await time.settle();
    cluster.machine.expireSessions();

    const lost = track(client.put("k", "v"));
    await time.pass(1000);
    const later = track(client.put("later", "v"));
    await time.pass(1000);

    expect(lost.error).toMatchObject({
      code: "SESSION_EXPIRED",
      outcome: "unknown",
      retryable: false,
    });
    expect(later.error).toBeUndefined();
    expect(await versionOf(fixture, "k")).toBeUndefined();
    expect(await versionOf(fixture, "later")).toBe(1);
  });

  test("writes from the old session are not reapplied in the new one", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    cluster.set({ kind: "silent" });
    const first = track(client.put("a", "v"));
    await time.settle();
    const second = track(client.put("b", "v"));
    await time.settle();

    cluster.machine.expireSessions();
    cluster.set({ kind: "healthy" });
    cluster.breakStreams();
    await time.pass(1000);

    for (const { error } of [first, second]) {
      expect(error).toMatchObject({ code: "SESSION_EXPIRED", outcome: "unknown" });
    }
    expect(await versionOf(fixture, "a")).toBe(1);
    expect(await versionOf(fixture, "b")).toBe(1);
  });

  test("a session that was idle for too long is replaced before the next write", async () => {
    const { time, cluster, client } = await connectedWithSession();
    track(client.put("before", "v"));
    await time.settle();
    cluster.machine.expireSessions();

    await time.pass(CLIENT_LIMITS.sessionIdleMs + 1);
    const write = track(client.put("k", "v"));
    await time.pass(1000);

    expect(write.error).toBeUndefined();
    expect(write.value?.previous).toBeUndefined();
    expect(write.value?.revision).toBe(3);
    // The client also ended the old session.
    const kinds = cluster.seen.map(({ frame }) => frame.kind);
    expect(kinds).toEqual(["request", "end", "start", "request", "request"]);
    expect(cluster.streams).toBe(1);
  });
});
