import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { CLIENT_LIMITS, type ClientLimits } from "../src/core/base/client-limits.ts";
import { Holdfast } from "../src/core/holdfast.ts";
import { UNANSWERED_MAX } from "../src/core/watches/shared-stream.ts";
import { BUSY_BYTES, BUSY_WINDOW_MS } from "../src/core/watches/traffic-meter.ts";
import { BUSY_STREAMS_MAX } from "../src/core/watches/watch-pool.ts";
import { connected, track } from "./client-fixture.ts";
import { put, ScriptedNodes, type ScriptedStream } from "./scripted-watches.ts";

const FULL = { kind: "full", reason: "watch limit reached" } as const;
const STALE_LOGIN = { kind: "stale-login", reason: "invalid auth token" } as const;

/** A client of three nodes, whose watch streams report what the test says. */
async function watching(limits: Partial<ClientLimits> = {}) {
  const { time, session } = await connected();
  const nodes = new ScriptedNodes();
  const deps = { transport: nodes, clock: time.clock, random: new SeededRandom(1) };
  const client = new Holdfast(
    session,
    { status: () => Promise.reject(new Error("status is not used in this test")) },
    { timeoutMs: 5000, watching: { deps, limits: { ...CLIENT_LIMITS, ...limits } } },
  );
  const watch = (key: string, from = 1) => client.watch(key, { from });
  const many = (count: number) => Array.from({ length: count }, (_, at) => watch(`k${at}`));
  const newest = () => nodes.streams.at(-1) as ScriptedStream;
  return { time, client, nodes, watch, many, newest };
}

function startsOn({ watches }: ScriptedStream): readonly number[] {
  return watches.filter(({ isOpen }) => isOpen).map(({ request }) => request.startRevision);
}

test("watches share a stream, and each resumes at its own position", async () => {
  const { time, nodes, watch, newest } = await watching();
  const [a, b] = [watch("a"), watch("b", 3)];
  newest().acceptAll(9);
  nodes.requested[0]?.changed([put("a", 7)], 7);
  nodes.requested[1]?.changed([put("b", 4), put("b", 5)], undefined);

  newest().break();
  await time.pass(100);

  expect(nodes.streams).toHaveLength(2);
  expect(startsOn(newest())).toEqual([8, 5]);
  expect([(await a.next()).value?.revision, (await b.next()).value?.revision]).toEqual([7, 4]);
});

test("an attempt to resume sends few watches until the node answers", async () => {
  const { time, nodes, many, newest } = await watching();
  many(5000);
  newest().acceptAll(1);

  newest().break();
  await time.pass(100);
  const resumed = newest();
  expect(resumed.watches).toHaveLength(UNANSWERED_MAX);
  resumed.watches[0]?.created();
  expect(resumed.progressRequests).toBe(0);
  resumed.acceptAll(1);

  expect([nodes.openWatches.length, resumed.progressRequests]).toEqual([5000, 1]);
});

test("a new watch does not wait for all that resume", async () => {
  const { time, watch, many, newest } = await watching();
  many(5000);
  newest().break();
  await time.pass(100);

  watch("new", 2);
  newest().acceptAll(1);

  expect(startsOn(newest()).indexOf(2)).toBe(UNANSWERED_MAX);
  expect(newest().watches).toHaveLength(5001);
});

test("a watch that is closed before its answer is cancelled, and the last one closes the stream", async () => {
  const { nodes, watch, newest } = await watching();
  const [a, b] = [watch("a"), watch("b")];

  a.close();
  newest().acceptAll(1);
  expect(nodes.requested.map(({ isOpen }) => isOpen)).toEqual([false, true]);
  b.close();

  expect(nodes.openStreams).toEqual([]);
});

test("a rejection or a compaction ends only its own watch", async () => {
  const { time, nodes, watch, newest } = await watching();
  const results = ["a", "b", "c"].map((key) => track(watch(key).next()));

  newest().reject({ kind: "rejected", reason: "the range is empty" });
  nodes.requested[1]?.compacted(5);
  nodes.requested[2]?.changed([put("c", 6)], 6);
  await time.settle();

  const outcomes = results.map(({ error, value }) => error?.code ?? value?.value?.key);
  expect(outcomes).toEqual(["WATCH_REFUSED", "COMPACTED", "c"]);
});

test("a watch that has dropped changes fetches them on another stream", async () => {
  const { nodes, watch, newest } = await watching({ watchBytesMax: 1000 });
  const slow = watch("slow");
  watch("fast");
  const shared = newest();
  nodes.requested[0]?.changed([put("slow", 2, 2000)], 2);

  void slow.next();

  expect(nodes.openStreams.map(startsOn)).toEqual([[1], [2]]);
  expect(nodes.openStreams[0]).toBe(shared);
});

test("a busy watch leaves its neighbours, and gets each change once", async () => {
  const { nodes, watch, newest } = await watching();
  const busy = watch("busy");
  watch("quiet");
  const shared = newest();
  shared.acceptAll(1);

  shared.watches[0]?.changed([put("busy", 2, BUSY_BYTES), put("busy", 3)], undefined);
  expect(nodes.openStreams.map(startsOn)).toEqual([[1], [3]]);
  shared.watches[0]?.changed([put("busy", 4)], 4);
  shared.listener.progressed(9);
  newest().watches[0]?.changed([put("busy", 3), put("busy", 4), put("busy", 5)], 5);

  for (const revision of [2, 3, 4, 5]) expect((await busy.next()).value?.revision).toBe(revision);
});

test("a busy watch that is alone keeps its stream, and gets no neighbours", async () => {
  const { nodes, watch } = await watching();
  watch("busy");

  nodes.requested[0]?.changed([put("busy", 2, BUSY_BYTES)], 2);
  watch("quiet", 3);

  expect(nodes.streams.map(startsOn)).toEqual([[1], [3]]);
});

test("a watch with moderate traffic stays on its stream", async () => {
  const { time, nodes, many } = await watching();
  many(2);

  for (const revision of [2, 3, 4]) {
    nodes.requested[0]?.changed([put("k0", revision, BUSY_BYTES / 2)], revision);
    await time.pass(BUSY_WINDOW_MS);
  }

  expect(nodes.requested).toHaveLength(2);
});

test("many busy watches use a bounded number of streams", async () => {
  const { nodes, many, newest } = await watching();
  const { length } = many(3 * BUSY_STREAMS_MAX);

  for (const one of [...newest().watches]) one.changed([put("k", 2, BUSY_BYTES)], 2);

  expect([nodes.openStreams.length, nodes.openWatches.length]).toEqual([BUSY_STREAMS_MAX, length]);
});

test("a watch with a huge key, which may end its stream, shares none", async () => {
  const { nodes, watch } = await watching();

  watch("a");
  watch("x".repeat(3_000_000));
  watch("b");

  expect(nodes.streams.map(({ watches }) => watches.length)).toEqual([2, 1]);
});

test("watches that a full node rejects share one stream to another, and the rest stay", async () => {
  const { nodes, many, newest } = await watching();
  many(5);
  const full = newest();
  full.watches[1]?.created();

  for (let count = 0; count < 3; count++) full.reject(FULL);

  expect(nodes.openStreams.map((stream) => startsOn(stream).length)).toEqual([2, 3]);
  expect(newest().address).not.toBe(full.address);
});

test("a new watch fails when each node has rejected it once", async () => {
  const { time, nodes, watch, newest } = await watching();
  const next = track(watch("a").next());

  while (nodes.openStreams.length > 0) newest().reject(FULL);
  await time.settle();

  expect(next.error).toMatchObject({ code: "WATCH_REFUSED" });
  expect(new Set(nodes.streams.map(({ address }) => address)).size).toBe(3);
});

test("watches leave a stream with a stale token only after a new login has worked", async () => {
  const { nodes, watch, newest } = await watching();
  watch("old");
  const stale = newest();
  stale.acceptAll(1);

  watch("new", 2);
  stale.reject(STALE_LOGIN);
  expect(nodes.openStreams.map(startsOn)).toEqual([[1], [2]]);
  newest().acceptAll(1);

  expect(nodes.openStreams.map(startsOn)).toEqual([[2, 1]]);
});

test("a token that never works is retried only after a backoff", async () => {
  const { time, nodes, watch, newest } = await watching();
  watch("a");

  newest().reject(STALE_LOGIN);
  expect(nodes.openStreams).toEqual([]);
  await time.pass(100);

  expect(nodes.openStreams).toHaveLength(1);
});

test("a watch from a future revision outlasts a compaction before its start", async () => {
  const { nodes, watch, newest } = await watching();
  const future = watch("a", 100);
  newest().acceptAll(10);
  expect(startsOn(newest())).toEqual([11]);

  nodes.openWatches[0]?.changed([put("a", 12)], 12);
  nodes.openWatches[0]?.compacted(50);
  newest().acceptAll(60);
  nodes.openWatches[0]?.changed([put("a", 99), put("a", 100)], 100);

  expect((await future.next()).value?.revision).toBe(100);
});

test("many progress requests on a large stream cause few", async () => {
  const { time, many, newest } = await watching();
  const watches = many(5000);
  newest().acceptAll(1);

  for (const watch of watches) watch.requestProgress();
  await time.pass(100);
  newest().listener.progressed(7);

  expect(newest().progressRequests).toBe(2);
  expect(new Set(watches.map(({ cursor }) => cursor?.split(".")[1]))).toEqual(new Set(["7"]));
});
