import { SeededRandom } from "@holdfast/base";
import { decodeBatch, type KeyValue } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";
import { CLIENT_LIMITS, type ClientLimits } from "../src/core/base/client-limits.ts";
import { toQuery } from "../src/core/calls/operations.ts";
import { Holdfast } from "../src/core/holdfast.ts";
import {
  type ClientFixture,
  connected,
  connectedWithSession,
  N1,
  track,
} from "./client-fixture.ts";
import { ScriptedNodes, type ScriptedWatch } from "./scripted-watches.ts";

const SETTLES_WITHIN_MS = 250;

test.each([
  ["lock", (client: Holdfast, signal: AbortSignal) => client.lock("m", { signal })],
  ["campaign", (client: Holdfast, signal: AbortSignal) => client.campaign("m", "me", { signal })],
])("%s() rejects soon after its signal while no node replies", async (_, begin) => {
  const { time, cluster, client } = await connected();
  cluster.set({ kind: "without-quorum" });
  const giveUp = new AbortController();
  const claimed = track<unknown>(begin(client, giveUp.signal));
  await time.pass(100);
  expect(claimed.error).toBeUndefined();

  giveUp.abort();
  await time.pass(SETTLES_WITHIN_MS);

  expect(claimed.error).toMatchObject({ code: "ABORTED" });
});

test("a queued claim rejects soon after its signal although no node replies, and is deleted later", async () => {
  const { time, cluster, client } = await watching();
  const first = track(client.lock("m"));
  await time.settle();
  expect(first.value).toBeDefined();
  const giveUp = new AbortController();
  const second = track(client.lock("m", { signal: giveUp.signal }));
  await time.settle();
  expect(await places(client, time)).toBe(2);

  cluster.set({ kind: "without-quorum" });
  giveUp.abort();
  await time.pass(SETTLES_WITHIN_MS);
  expect(second.error).toMatchObject({ code: "ABORTED" });

  cluster.set({ kind: "healthy" });
  await time.pass(4_000);
  expect(await places(client, time)).toBe(1);
});

/** A caller that gives up and closes its client must not block the queue until its lease ends. */
test("a claim whose signal fires is deleted before it rejects, if the nodes reply", async () => {
  const { time, cluster, client } = await watching();
  track(client.lock("m"));
  await time.settle();
  const giveUp = new AbortController();
  const waiting = client.lock("m", { signal: giveUp.signal });
  const left = track(
    waiting.then(
      () => undefined,
      () => cluster.machine.read([toQuery({ prefix: "m/" }, {})])[0],
    ),
  );
  await time.settle();
  expect(await places(client, time)).toBe(2);

  giveUp.abort();
  await time.settle();

  expect(left.value).toMatchObject({ count: 1 });
});

test.each([
  ["lock", (client: Holdfast) => client.lock("m")],
  ["campaign", (client: Holdfast) => client.campaign("m", "me")],
])("%s() keeps its place in the queue during a loss of quorum", async (_, begin) => {
  const { time, cluster, client, listeners } = await watching();
  const first = track(client.lock("m"));
  await time.settle();
  const second = track<unknown>(begin(client));
  await time.settle();
  track(first.value?.[Symbol.asyncDispose]() ?? Promise.reject(new Error("not locked")));
  await time.settle();
  expect(await places(client, time)).toBe(1);

  cluster.set({ kind: "rejects-requests", code: "NO_QUORUM", retryable: true });
  reportCompaction(listeners);
  await time.pass(7_000);
  expect(second).toEqual({ value: undefined, error: undefined });

  cluster.set({ kind: "healthy" });
  await time.pass(1_000);
  expect(second.error).toBeUndefined();
  expect(second.value).toBeDefined();
});

test("a queued claim keeps its place while the nodes have no memory for its reads", async () => {
  const { time, cluster, client, listeners } = await watching();
  const first = track(client.lock("m"));
  await time.settle();
  const second = track(client.lock("m"));
  await time.settle();
  track(first.value?.release() ?? Promise.reject(new Error("not locked")));
  await time.settle();

  cluster.set({ kind: "rejects-requests", code: "NO_MEMORY", retryable: false });
  reportCompaction(listeners);
  await time.pass(2_000);
  cluster.set({ kind: "healthy" });
  await time.pass(2_000);

  expect(second.error).toBeUndefined();
  expect(second.value).toBeDefined();
});

test("observe() continues after a loss of quorum", async () => {
  const { time, cluster, client, listeners } = await watching();
  const leaders = client.observe("m");
  const nobody = track(leaders.next().then(({ value }) => value ?? "nobody"));
  await time.settle();
  expect(nobody.value).toBe("nobody");
  const next = track(leaders.next());
  await time.settle();
  track(client.campaign("m", "me"));
  await time.settle();

  cluster.set({ kind: "rejects-requests", code: "NO_QUORUM", retryable: true });
  reportDeletion(listeners);
  await time.pass(7_000);
  expect(next).toEqual({ value: undefined, error: undefined });

  cluster.set({ kind: "healthy" });
  await time.pass(1_000);
  expect(next.value?.value?.text()).toBe("me");
});

test("close() takes a second at most if no node confirms the release of a lock", async () => {
  const { time, cluster, client } = await watching();
  track(client.lock("m"));
  await time.settle();
  cluster.set({ kind: "paused" });

  const closed = track(client.close().then(() => true));
  await time.pass(1000);

  expect(closed.value).toBe(true);
  expect(cluster.streams).toBe(0);
});

test("withLock sends one message to take a free lock, and one to release it", async () => {
  const { time, cluster, client } = await watching();

  const result = track(client.withLock("m", () => "done"));
  await time.settle();

  expect(result.value).toBe("done");
  expect(sent(cluster)).toEqual([["lease-grant", "put", "txn"], ["lease-revoke"]]);
});

test("waiters share one watch, and take over in order without a request", async () => {
  const { time, cluster, client, listeners, queue, report } = await watching();
  const locks = [];
  for (let count = 0; count < 3; count++) {
    locks.push(track(client.lock("m")));
    await time.settle();
  }
  const [first, second, third] = queue() as [KeyValue, KeyValue, KeyValue];
  expect(sent(cluster).at(-1)).toEqual(["lease-grant", "put"]);
  cluster.seen.length = 0;

  await report("put", third, third.createRevision);
  expect(locks.map(({ value }) => value?.token)).toEqual([
    first.createRevision,
    undefined,
    undefined,
  ]);
  await report("delete", first, third.createRevision + 1);
  expect(locks.map(({ value }) => value !== undefined)).toEqual([true, true, false]);
  await report("delete", second, third.createRevision + 2);

  expect(locks[2]?.value?.token).toBe(third.createRevision);
  expect(sent(cluster)).toEqual([]);
  expect(listeners).toHaveLength(1);
});

test("a waiter keeps waiting if the claim before it leaves and the holder stays", async () => {
  const { time, client, queue, report } = await watching();
  const [, , last] = [1, 2, 3].map(() => track(client.lock("m")));
  await time.settle();
  const [, second, third] = queue() as [KeyValue, KeyValue, KeyValue];

  await report("put", third, third.createRevision);
  await report("delete", second, third.createRevision + 1);

  expect(last).toEqual({ value: undefined, error: undefined });
});

test("a waiter fails as soon as its own key is deleted", async () => {
  const { time, client, queue, report } = await watching();
  const [, waiter] = [1, 2].map(() => track(client.lock("m")));
  await time.settle();
  const [, own] = queue() as [KeyValue, KeyValue];

  await report("delete", own, own.createRevision + 1);

  expect(waiter?.error).toMatchObject({ code: "LEASE_LOST" });
});

test("a waiter that learns of its turn after a pause longer than its lease does not get the lock", async () => {
  const { time, client, queue, report } = await watching();
  const [, waiter] = [1, 2].map(() => track(client.lock("m", { ttlSeconds: 1 })));
  await time.settle();
  const [holder, own] = queue() as [KeyValue, KeyValue];

  time.clock.skip(1_000);
  await report("delete", holder, own.createRevision + 1);

  expect(waiter?.error).toMatchObject({ code: "LEASE_LOST" });
});

test("a waiter whose key is gone does not get the lock from a watch that lags", async () => {
  const { time, client, queue, report } = await watching();
  const [, waiter] = [1, 2].map(() => track(client.lock("m")));
  await time.settle();
  const [holder, own] = queue() as [KeyValue, KeyValue];
  track(client.delete(holder.key).then(() => client.delete(own.key)));

  await time.pass(1_001);
  await report("delete", holder, own.createRevision + 1);

  expect(waiter).toMatchObject({ value: undefined, error: { code: "LEASE_LOST" } });
});

test("a waiter confirms a turn that may be older than a suspension", async () => {
  const { time, client, queue, report } = await watching();
  const [, waiter] = [1, 2].map(() => track(client.lock("m")));
  await time.settle();
  const [holder, own] = queue() as [KeyValue, KeyValue];
  track(client.delete(holder.key).then(() => client.delete(own.key)));
  await time.settle();

  time.clock.shiftWallClock(1_001);
  await report("delete", holder, own.createRevision + 1);

  expect(waiter).toMatchObject({ value: undefined, error: { code: "LEASE_LOST" } });
});

test("after a long wait, one read confirms the turns of the next second", async () => {
  const { time, cluster, client, queue, report } = await watching();
  const locks = [1, 2, 3].map(() => track(client.lock("m")));
  await time.pass(2_000);
  const [first, second, third] = queue() as [KeyValue, KeyValue, KeyValue];
  await report("put", third, third.createRevision);
  cluster.seen.length = 0;

  for (const [at, holder] of [first, second].entries()) {
    track(locks[at]?.value?.release() ?? Promise.reject(new Error("not locked")));
    await time.settle();
    await report("delete", holder, third.createRevision + 1 + at);
  }

  expect(locks[2]?.value).toBeDefined();
  expect(sent(cluster)).toEqual([["lease-revoke"], ["txn"], ["lease-revoke"]]);
});

test("the watch of a queue ends a second after its last waiter", async () => {
  const { time, client, nodes } = await watching();
  // Unlike a holder of this client, it has no watch.
  track(client.lease({ id: 1n }).then(({ id }) => client.put("m/1", "", { lease: id })));
  await time.settle();
  const giveUp = new AbortController();
  track(client.lock("m", { signal: giveUp.signal }));
  await time.settle();

  giveUp.abort();
  await time.pass(999);
  expect(nodes.openWatches.length).toBeGreaterThan(0);
  await time.pass(1);

  expect(nodes.openWatches.length).toBe(0);
});

test.each<[string, (client: Holdfast, giveUp: AbortController) => unknown]>([
  ["its signal fires", (_, giveUp) => giveUp.abort()],
  ["its client closes", (client) => client.close()],
])("a claim leaves the queue if %s before the reply to its first write", async (_, end) => {
  const { time, cluster, client, queue } = await watching();
  cluster.delaysMs.set(N1, 50);
  const giveUp = new AbortController();
  const lock = track(client.lock("m", { signal: giveUp.signal }));
  await time.pass(10);
  expect(queue()).toHaveLength(1);

  end(client, giveUp);
  await time.pass(SETTLES_WITHIN_MS);

  expect(lock.error).toMatchObject({ outcome: "unknown" });
  expect(queue()).toEqual([]);
});

test("a claim is taken even if its requests do not share a batch", async () => {
  const { time, client } = await watching({ batchOperationsMax: 1 });

  const result = track(client.withLock("m", () => "done"));
  await time.settle();

  expect(result.value).toBe("done");
});

test("withLock fails if only its release shows that the key was deleted", async () => {
  const { time, client, connect } = await watching();
  const other = track(connect());
  await time.settle();

  const result = track(client.withLock("m", () => breakLock(other.value, "m")));
  await time.settle();

  expect(result.error).toMatchObject({ code: "LEASE_LOST", outcome: "unknown" });
});

test.each<[string, (cluster: ClientFixture["cluster"]) => void]>([
  ["its session has expired", (cluster) => cluster.machine.expireSessions()],
  [
    "another cluster has replaced its own",
    (cluster) => {
      for (const address of cluster.addresses) cluster.clusterIds.set(address, 2);
      cluster.breakStreams();
    },
  ],
])("withLock notices a deleted key although the release fails because %s", async (_, fail) => {
  const { time, cluster, client, connect } = await watching();
  const other = track(connect());
  await time.settle();

  const result = track(
    client.withLock("m", async () => {
      await breakLock(other.value, "m");
      fail(cluster);
    }),
  );
  await time.pass(10_000);

  expect(result.error).toMatchObject({ code: "LEASE_LOST", outcome: "unknown" });
});

test("withLock returns the result if the release fails and the key still exists", async () => {
  const { time, cluster, client } = await watching();

  const result = track(
    client.withLock("m", () => {
      cluster.machine.expireSessions();
      return "done";
    }),
  );
  await time.settle();

  expect(result.value).toBe("done");
});

test("withLock returns the result if only the reply to its release is lost", async () => {
  const { time, cluster, client, queue } = await watching();

  const result = track(
    client.withLock("m", () => {
      cluster.set({ kind: "silent" });
      return "done";
    }),
  );
  await time.pass(5_000);

  expect(queue()).toEqual([]);
  expect(result.value).toBe("done");
});

test("withLock fails if its function blocks for longer than the lease, and no node replies", async () => {
  const { time, cluster, client } = await watching();

  const result = track(
    client.withLock("m", () => {
      time.clock.skip(10_000);
      cluster.set({ kind: "paused" });
    }),
  );
  await time.settle();
  await time.pass(10_000);

  expect(result.error).toMatchObject({ code: "LEASE_LOST", outcome: "unknown" });
});

test("withLock does not take another key of its lease for the deleted one", async () => {
  const { time, client, connect, queue } = await watching();
  const other = track(connect());
  await time.settle();

  const result = track(
    client.withLock("m", async ({ store }) => {
      await store.put("mine", "", { lease: queue()[0]?.lease });
      await breakLock(other.value, "m");
    }),
  );
  await time.settle();

  expect(result.error).toMatchObject({ code: "LEASE_LOST", outcome: "unknown" });
});

test("the release does not overtake a write that the function has not awaited", async () => {
  const { time, cluster, client } = await watching();

  track(client.withLock("m", ({ store }) => void track(store.put("k", "v"))));
  await time.settle();

  expect(cluster.machine.versionOf("k")).toBe(1);
});

/** The operations of each message to the cluster, and "read" for its queries. */
function sent({ requests }: ClientFixture["cluster"]): readonly (readonly string[])[] {
  return requests.map(({ commands, queries }) => [
    ...(commands.length > 0 ? decodeBatch(commands).operations.map(({ kind }) => kind) : []),
    ...(queries.length > 0 ? ["read"] : []),
  ]);
}

/** Ends every watch, so that the queued claims read their place. */
function reportCompaction(listeners: readonly ScriptedWatch[]): void {
  for (const listener of [...listeners]) listener.compacted(9);
}

/** Reports a deletion to every watch, so that an observer reads the leader. */
function reportDeletion(listeners: readonly ScriptedWatch[]): void {
  const kv = {
    key: new TextEncoder().encode("m/"),
    value: new Uint8Array(),
    createRevision: 0,
    modRevision: 9,
    version: 0,
    lease: 0n,
  };
  for (const listener of [...listeners]) {
    listener.changed([{ kind: "delete", kv, previous: undefined }], 9);
  }
}

async function places(client: Holdfast, time: ClientFixture["time"]): Promise<number | undefined> {
  const claims = track(client.range({ prefix: "m/" }));
  await time.settle();
  return claims.value?.count;
}

/** A client whose watches report only what the test sends to their listeners. */
async function watching(limits: Partial<ClientLimits> = {}) {
  const fixture = await connectedWithSession(limits);
  const { time, session, cluster } = fixture;
  const nodes = new ScriptedNodes();
  const listeners = nodes.requested;
  /** The keys of the lock "m", oldest first. */
  const queue = (): readonly KeyValue[] => {
    const [read] = cluster.machine.read([toQuery({ prefix: "m/" }, { sortBy: "create" })]);
    return read !== undefined && "kvs" in read ? read.kvs : [];
  };
  /** Reports a change to the first watch. */
  const report = async (kind: "put" | "delete", kv: KeyValue, modRevision: number) => {
    listeners[0]?.changed([{ kind, kv: { ...kv, modRevision }, previous: undefined }], modRevision);
    await time.settle();
  };
  const deps = {
    transport: nodes,
    clock: time.clock,
    random: new SeededRandom(1),
  };
  const client = new Holdfast(
    session,
    { status: () => Promise.reject(new Error("status is not used in this test")) },
    { timeoutMs: 5_000, watching: { deps, limits: CLIENT_LIMITS } },
  );
  return { ...fixture, client, listeners, nodes, queue, report };
}

/** Deletes the holder's key. */
async function breakLock(store: Holdfast | undefined, name: string): Promise<void> {
  const holder = await store?.leader(name);
  if (holder !== undefined) await store?.delete(holder.key);
}
