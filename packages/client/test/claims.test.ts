import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { CLIENT_LIMITS } from "../src/core/client-limits.ts";
import { Holdfast } from "../src/core/holdfast.ts";
import { toQuery } from "../src/core/keys/operations.ts";
import type {
  OpenWatch,
  WatchListener,
  WatchTransport,
} from "../src/core/watch/watch-transport.ts";
import { type ClientFixture, connected, connectedWithSession, track } from "./client-fixture.ts";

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
  reportDeletion(listeners);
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
  reportDeletion(listeners);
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

/** Reports a deletion to every watch, so that the queued claims check their place. */
function reportDeletion(listeners: readonly WatchListener[]): void {
  const kv = {
    key: new TextEncoder().encode("m/"),
    value: new Uint8Array(),
    createRevision: 0,
    modRevision: 9,
    version: 0,
    lease: 0n,
  };
  for (const listener of listeners) {
    listener.created(1);
    listener.changed([{ kind: "delete", kv, previous: undefined }], 9);
  }
}

async function places(client: Holdfast, time: ClientFixture["time"]): Promise<number | undefined> {
  const claims = track(client.range({ prefix: "m/" }));
  await time.settle();
  return claims.value?.count;
}

/** A client whose watches report only what the test sends to their listeners. */
async function watching(): Promise<
  ClientFixture & { readonly listeners: readonly WatchListener[] }
> {
  const fixture = await connectedWithSession();
  const silent: OpenWatch = {
    requestProgress: () => {},
    close: () => {},
  };
  const { time, session } = fixture;
  const listeners: WatchListener[] = [];
  const open: WatchTransport["open"] = (_address, _request, listener) => {
    listeners.push(listener);
    return silent;
  };
  const deps = {
    transport: { open, close: () => {} },
    clock: time.clock,
    random: new SeededRandom(1),
  };
  const client = new Holdfast(
    session,
    { status: () => Promise.reject(new Error("status is not used in this test")) },
    { timeoutMs: 5_000, watching: { deps, limits: CLIENT_LIMITS } },
  );
  return { ...fixture, client, listeners };
}
