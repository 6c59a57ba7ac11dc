import { describe, expect, test } from "vitest";
import {
  type ClientFixture,
  connected,
  connectedWithSession,
  N1,
  N2,
  N3,
  type Tracked,
  track,
  versionOf,
} from "../../../test/client-fixture.ts";

describe("calls in one event-loop iteration", () => {
  test("are sent in one message, and each gets its own result", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    const writes = [1, 2, 3].map((n) => track(client.put(`k${n}`, `v${n}`)));
    const read = track(client.get("absent"));
    const count = track(client.range({ prefix: "nothing" }, { countOnly: true }));

    await time.settle();

    expect(cluster.requests.length).toBe(1);
    expect(writes.map(({ value }) => value?.revision)).toEqual([2, 3, 4]);
    expect(read).toEqual({ value: undefined, error: undefined });
    expect(count.value).toMatchObject({ count: 0, entries: [] });
    expect(await versionOf(fixture, "k2")).toBe(1);
  });

  test("are sent in another message if they are serializable reads", async () => {
    const { time, cluster, client } = await connectedWithSession();
    track(client.put("k", "v"));
    track(client.get("k"));
    track(client.get("k", { serializable: true }));

    await time.settle();

    const kinds = cluster.requests.map((request) => [
      request.commands.length > 0,
      request.readId > 0,
      request.serializable,
    ]);
    expect(kinds).toEqual([
      [true, true, false],
      [false, true, true],
    ]);
  });

  test("are sent in two messages if a large write and many reads exceed the size limit together", async () => {
    const { time, cluster, client } = await connectedWithSession();
    const write = track(client.put("large", "v".repeat(1_400_000)));
    const reads = Array.from({ length: 500 }, (_, at) =>
      track(client.get(`${at}`.padEnd(800, "k"))),
    );
    await time.settle();

    const sizes = cluster.requests.map(({ commands, queries }) => commands.length + queries.length);
    expect(Math.max(...sizes)).toBeLessThan(1_500_000);
    expect(sizes).toHaveLength(2);
    expect(write.value?.revision).toBe(2);
    expect(reads.every(({ error }) => error === undefined)).toBe(true);
  });

  test("are sent in several messages if there are more than 1,024", async () => {
    const { time, cluster, client } = await connectedWithSession();
    const writes = Array.from({ length: 2500 }, (_, n) => track(client.put(`k${n}`, "v")));

    await time.settle();

    expect(cluster.requests.length).toBe(3);
    expect(writes.every(({ value }) => value !== undefined)).toBe(true);
  });

  test("are sent in several messages if there are more than 512 reads", async () => {
    const { time, cluster, client } = await connectedWithSession();
    const write = track(client.put("k", "v"));
    const reads = Array.from({ length: 1100 }, () => track(client.get("absent")));

    await time.settle();

    expect(cluster.requests.length).toBe(3);
    expect(write.value?.revision).toBe(2);
    expect(reads.every((read) => "value" in read && read.error === undefined)).toBe(true);
  });

  test("a transaction returns the results of the branch that was run", async () => {
    const { time, client } = await connectedWithSession();
    track(client.put("a", "1"));
    await time.settle();

    const response = track(
      client.txn({
        compare: [
          { key: "a", value: "1" },
          { key: "b", version: 0 },
        ],
        then: [
          { kind: "put", key: "b", value: "2" },
          { kind: "get", key: "a" },
          { kind: "delete", keys: "a", previous: true },
        ],
        else: [{ kind: "get", key: "b" }],
      }),
    );
    await time.settle();

    expect(response.value).toMatchObject({ succeeded: true, revision: 3 });
    const [put, range, deletion] = response.value?.answers ?? [];
    expect(put).toMatchObject({ kind: "put", revision: 3 });
    expect(range?.kind === "range" && range.entries[0]?.text()).toBe("1");
    expect(deletion?.kind === "delete" && deletion.previous[0]?.key).toBe("a");
  });
});

describe("calls without a reply", () => {
  test("a write that was sent has the outcome unknown at its deadline", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "paused" });
    const write = track(client.put("k", "v", { timeoutMs: 300 }));

    await time.pass(299);
    expect(write.error).toBeUndefined();
    await time.pass(2);

    expect(write.error).toMatchObject({ code: "TIMEOUT", outcome: "unknown", retryable: true });
  });

  test("a write that was never sent is not applied at its deadline, and the error has the reason", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.kill(N1, N2, N3);
    await time.settle();
    const write = track(client.put("k", "v", { timeoutMs: 300 }));

    await time.pass(301);

    expect(write.error).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });
    expect(write.error?.message).toMatchInlineSnapshot(
      `"no response within 300 ms: n1:2379: connection refused; n2:2379: connection refused; n3:2379: connection refused"`,
    );
  });

  test("a write that nodes always rejected is not applied at its deadline", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "rejects-requests", code: "NO_LEADER", retryable: true });
    const write = track(client.put("k", "v", { timeoutMs: 2000 }));

    await time.pass(2001);

    expect(write.error).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });
    expect(write.error?.message).toContain("NO_LEADER");
    expect(cluster.requests.length).toBeGreaterThan(3);
  });

  test("a write with one lost copy has the outcome unknown although later copies were rejected", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    cluster.set({ kind: "silent" });
    const write = track(client.put("k", "v", { timeoutMs: 1000 }));
    await time.settle();

    cluster.set({ kind: "rejects-requests", code: "OVERLOADED", retryable: true });
    cluster.breakStreams();
    await time.pass(1001);

    expect(cluster.requests.length).toBeGreaterThan(1);
    expect(write.error).toMatchObject({ code: "TIMEOUT", outcome: "unknown" });
    cluster.set({ kind: "healthy" });
    expect(await versionOf(fixture, "k")).toBe(1);
  });

  test("a read always has the outcome not-applied", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "paused" });
    const read = track(client.get("k", { timeoutMs: 300 }));

    await time.pass(301);

    expect(read.error).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });
  });

  test("a read with a malformed reply has the outcome not-applied", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.machine.read = () => [];
    const read = track(client.get("k"));

    await time.settle();

    expect(read.error).toMatchObject({ code: "MALFORMED_ANSWER", outcome: "not-applied" });
  });

  test("an aborted call settles, and the other calls in its message succeed", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "silent" });
    const abort = new AbortController();
    const aborted = track(client.put("a", "v", { signal: abort.signal }));
    const other = track(client.put("b", "v"));
    await time.settle();

    abort.abort(new Error("enough"));
    await time.settle();
    cluster.set({ kind: "healthy" });
    cluster.breakStreams();
    await time.pass(100);

    expect(aborted.error).toMatchObject({ code: "ABORTED", outcome: "unknown" });
    expect(aborted.error?.cause).toEqual(new Error("enough"));
    expect(other.value?.revision).toBe(3);
  });

  test("a queued call is sent when the calls in flight are aborted", async () => {
    const { time, cluster, client } = await connectedWithSession({ window: 2 });
    cluster.delaysMs.set(N1, 50);
    const abort = new AbortController();
    for (const key of ["a", "b"]) track(client.put(key, "v", { signal: abort.signal }));
    await time.settle();
    const queued = track(client.put("c", "v"));
    await time.settle();

    abort.abort();
    await time.pass(200);

    expect(queued.value).toBeDefined();
  });

  test("a write that is aborted in the same iteration is never sent", async () => {
    const { time, cluster, client } = await connectedWithSession();
    const abort = new AbortController();
    const write = track(client.put("k", "v", { signal: abort.signal }));

    abort.abort();
    await time.settle();

    expect(write.error).toMatchObject({ code: "ABORTED", outcome: "not-applied" });
    expect(cluster.requests).toEqual([]);
  });

  test("the cluster rejects a late copy of an abandoned write after the next write", async () => {
    const fixture = await connectedWithSession();
    const { time, cluster, client } = fixture;
    cluster.set({ kind: "paused" });
    track(client.put("k", "late", { timeoutMs: 100 }));
    await time.pass(101);
    const late = cluster.requests[0]?.commands ?? new Uint8Array();

    cluster.set({ kind: "healthy" });
    track(client.put("k", "next"));
    await time.pass(100);
    const [copy] = cluster.machine.apply(late);

    expect(copy).toMatchObject({ kind: "failed", failure: { reason: "sequence-forgotten" } });
    expect(await versionOf(fixture, "k")).toBe(1);
  });

  test("close() fails pending calls with the right outcome", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "paused" });
    const sent = track(client.put("a", "v"));
    await time.settle();
    const unsent = track(client.put("b", "v"));
    const read = track(client.get("a"));

    track(client.close());
    const after = track(client.put("c", "v"));
    await time.settle();

    expect(sent.error).toMatchObject({ code: "CLOSED", outcome: "unknown" });
    for (const { error } of [unsent, read, after]) {
      expect(error).toMatchObject({ code: "CLOSED", outcome: "not-applied" });
    }
  });

  test("close() ends an open session and waits until the node has done so", async () => {
    const { time, cluster, client } = await connectedWithSession();

    const closing = closingOf(client);
    const again = closingOf(client);
    expect(closing.value).toBeUndefined();
    await time.settle();

    expect([closing.value, again.value]).toEqual(["closed", "closed"]);
    expect(cluster.seen.map(({ frame }) => frame.kind)).toEqual(["end"]);
    expect(cluster.streams).toBe(0);
  });

  test("close() leaves a session open if a duplicate open request may still arrive", async () => {
    const { time, cluster, client } = await connected();
    cluster.set({ kind: "paused" });
    const put = track(client.put("a", "1"));
    await time.settle();
    cluster.set({ kind: "healthy" });
    cluster.breakStreams();
    await time.pass(1000);
    expect(put.value?.revision).toBe(2);
    cluster.seen.length = 0;

    const closing = closingOf(client);
    await time.settle();

    expect(closing.value).toBe("closed");
    expect(cluster.seen).toEqual([]);
  });

  test("close() waits at most a second for a node that does not reply", async () => {
    const { time, cluster, client } = await connectedWithSession();
    cluster.set({ kind: "paused" });

    const closing = closingOf(client);
    await time.pass(999);
    expect(closing.value).toBeUndefined();
    await time.pass(1);

    expect(closing.value).toBe("closed");
    expect(cluster.streams).toBe(0);
  });

  test("close() does not wait without a session or without a connection", async () => {
    const { time, cluster, client } = await connected();
    const other = await connectedWithSession();
    other.cluster.kill(N1, N2, N3);

    const closing = closingOf(client);
    const alone = closingOf(other.client);
    await Promise.resolve();
    await time.settle();
    await other.time.settle();

    expect([closing.value, alone.value]).toEqual(["closed", "closed"]);
    expect(cluster.seen.map(({ frame }) => frame.kind)).toEqual(["start"]);
  });
});

function closingOf(client: ClientFixture["client"]): Tracked<string> {
  return track(client.close().then(() => "closed"));
}
