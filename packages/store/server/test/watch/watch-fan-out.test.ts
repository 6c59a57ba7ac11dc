import type { WatchLimits } from "@holdfast/api";
import { expect, test } from "vitest";
import { ManualClock } from "../manual-clock.ts";
import { SingleReplica } from "../single-replica.ts";
import { eventLoop, type OpenClient, settle, WatchFixture, watch } from "./watch-fixture.ts";

const MIB = 1024 * 1024;

/** Opens streams with watches of the key `a`. Their time passes only when the test advances it. */
function openWatches(
  { streams = 1, watches, prevKv = false }: { streams?: number; watches: number; prevKv?: boolean },
  limits: Partial<WatchLimits> = {},
) {
  const clock = new ManualClock();
  const fixture = new WatchFixture(limits, new SingleReplica(), clock);
  const clients = Array.from({ length: streams }, () => fixture.open());
  const request = watch("a", { prevKv });
  for (const { stream } of clients) for (let at = 0; at < watches; at++) stream.create(request);
  const put = async (times = 1, rounds = 10): Promise<void> => {
    for (let at = 0; at < times; at++) {
      await fixture.put("a");
      await settle(clients, rounds);
    }
  };
  /** The number of events in each message to the last watch. */
  const sizes = (): readonly number[] =>
    (clients.at(-1) as OpenClient).client.received(BigInt(watches - 1)).map(({ length }) => length);
  return { clock, fixture, clients, request, put, sizes };
}

test.each([
  { watches: 100, pauseMs: 5 },
  { watches: 1_000, pauseMs: 20 },
])(
  "a stream that has sent $watches messages collects events for $pauseMs ms",
  async ({ watches, pauseMs }) => {
    const { clock, clients, put, sizes } = openWatches({ watches });

    await put(3);
    clock.advance(pauseMs - 0.5);
    await settle(clients, 10);
    expect(sizes()).toEqual([1]);

    clock.advance(0.5);
    await settle(clients, 10);
    expect(sizes()).toEqual([1, 2]);

    clock.advance(pauseMs);
    await put();
    expect(sizes()).toEqual([1, 2, 1]);
  },
);

test("a stream with few watches sends each event at once", async () => {
  const { put, sizes } = openWatches({ watches: 10 });

  await put(3);

  expect(sizes()).toEqual([1, 1, 1]);
});

test("a pause ends when the stream is half full, so that no watch falls behind", async () => {
  // The events of one put weigh about 2,100 bytes.
  const { put, sizes } = openWatches({ watches: 100 }, { streamBytesMax: 12_000 });

  // The outbox takes only five messages of three events in each iteration.
  await put(7, 30);

  expect(sizes()).toEqual([1, 3, 3]);
});

test.each([false, true])(
  "all streams together send at most 500 messages in an iteration (previous pairs: %s)",
  async (prevKv) => {
    const { fixture, clients, request } = openWatches(
      { streams: 3, watches: 700, prevKv },
      { pauseMsMax: 0 },
    );
    const count = (): number => clients.reduce((sum, { client }) => sum + client.answers.length, 0);
    const from = fixture.revision + 1;
    const perIteration: number[] = [];

    for (let iteration = 0; iteration < 100; iteration++) {
      const before = count();
      if (iteration < 3) void fixture.put("a");
      await eventLoop.next();
      perIteration.push(count() - before);
    }

    expect(Math.max(...perIteration)).toBe(500);
    const expected = fixture.expected(request, from);
    expect(expected).toHaveLength(3);
    for (const { client } of clients) {
      for (const id of [0n, 499n, 699n]) expect(client.received(id).flat()).toEqual(expected);
    }
  },
);

/**
 * Puts once in each event-loop iteration, so that watches get new events before all have sent the
 * last ones.
 */
async function putSteadily(fixture: WatchFixture, iterations: number): Promise<void> {
  for (let iteration = 0; iteration < iterations; iteration++) {
    void fixture.put("a");
    await eventLoop.next();
  }
}

test("a stream with more watches than one iteration serves pauses during steady writes", async () => {
  const { fixture, sizes } = openWatches({ watches: 100 }, { sliceMessages: 30 });

  await putSteadily(fixture, 30);

  expect(sizes()).toHaveLength(1);
});

test("such a stream answers a progress request during steady writes, after all earlier events", async () => {
  const limits = { sliceMessages: 30, pauseMsMax: 0 };
  const { fixture, clients } = openWatches({ watches: 100 }, limits);
  const [{ client, stream }] = clients as [OpenClient];
  await putSteadily(fixture, 5);

  stream.progress();
  await putSteadily(fixture, 5);

  const at = client.answers.findIndex(({ kind }) => kind === "progress");
  const before = client.answers.slice(0, at).filter((response) => response.kind === "events");
  const lastRevisions = new Map(before.map(({ watchId, revision }) => [watchId, revision]));
  const [revision, ...others] = new Set(lastRevisions.values());
  expect(client.answers[at]).toEqual({ kind: "progress", watchId: undefined, revision });
  expect([lastRevisions.size, others]).toEqual([100, []]);
});

/** Puts without reading any response. */
async function putUnread(fixture: WatchFixture, times: number): Promise<void> {
  for (let at = 0; at < times; at++) {
    await fixture.put("a");
    await eventLoop.next();
  }
}

test("1,000 watches of one key keep 100 events for a slow client without falling behind", async () => {
  const { fixture, clients, request, sizes } = openWatches({ watches: 1_000 }, { pauseMsMax: 0 });
  const [{ client }] = clients as [OpenClient];
  const from = fixture.revision + 1;

  await putUnread(fixture, 100);

  expect(fixture.watches.counts().behind).toBe(0);
  // The outbox gets a quarter of the stream's 4 MiB.
  expect(client.outboxBytes / MIB).toBeCloseTo(1, 1);
  await settle(clients);
  for (const id of [0n, 999n]) {
    expect(client.received(id).flat()).toEqual(fixture.expected(request, from));
  }
  expect(sizes().at(-1)).toBeGreaterThan(90);
});

test("each further watch of an event counts, so that a client that never reads cannot fill the memory", async () => {
  const { fixture } = openWatches({ watches: 1_000 }, { pauseMsMax: 0 });

  // 3 MiB hold 16 bytes for 1,000 watches of 190 events.
  await putUnread(fixture, 210);

  expect(fixture.watches.counts().behind).toBe(1_000);
});

test("the events of cancelled watches no longer count", async () => {
  // The events of one put weigh about 2,100 bytes.
  const limits = { streamBytesMax: 12_000, pauseMsMax: 0 };
  const { fixture, clients } = openWatches({ watches: 100 }, limits);
  const [{ client, stream }] = clients as [OpenClient];
  await putUnread(fixture, 6);
  expect(stream.isFull).toBe(true);

  for (let id = 0n; id < 100n; id++) stream.cancel(id);
  client.take();

  for (let id = 0; id < 100; id++) stream.create(watch("a"));
  await putUnread(fixture, 4);
  expect(fixture.watches.counts().behind).toBe(0);
});

/** Lets the client read its responses and puts once, in each event-loop iteration. */
async function putAndRead(
  fixture: WatchFixture,
  open: OpenClient,
  iterations: number,
): Promise<void> {
  for (let iteration = 0; iteration < iterations; iteration++) {
    void fixture.put("a");
    await settle([open], 1);
  }
}

/**
 * The progress notifications of a stream, each with the last revisions that the watches had
 * received before it.
 */
function progressOf({ client }: OpenClient): readonly { revision: number; received: number[] }[] {
  const last = new Map<bigint, number>();
  return client.answers.flatMap((response) => {
    if (response.kind === "events") last.set(response.watchId, response.revision);
    return response.kind === "progress"
      ? [{ revision: response.revision, received: [...new Set(last.values())] }]
      : [];
  });
}

/** The outbox takes the messages of only some watches at once. */
const SMALL_OUTBOX = { streamBytesMax: 400_000, pauseMsMax: 0 };

test("a stream answers progress requests during steady writes, although its events never fit into its outbox", async () => {
  const { fixture, clients, request } = openWatches({ watches: 300 }, SMALL_OUTBOX);
  const [open] = clients as [OpenClient];
  const from = fixture.revision + 1;
  await putUnread(fixture, 12);

  const first = fixture.revision;
  open.stream.progress();
  await putAndRead(fixture, open, 3);
  const second = fixture.revision;
  expect(progressOf(open)).toEqual([]);
  open.stream.progress();
  await putAndRead(fixture, open, 30);

  const responses = progressOf(open);
  expect(responses).toEqual(responses.map(({ revision }) => ({ revision, received: [revision] })));
  expect(responses.map(({ revision }) => [revision >= first, revision >= second])).toEqual([
    [true, false],
    [true, true],
  ]);
  await settle(clients);
  expect(open.client.received(299n).flat()).toEqual(fixture.expected(request, from));
});

test("a watch that is created while a progress notification waits gets its events before it", async () => {
  const { fixture, clients } = openWatches({ watches: 300 }, SMALL_OUTBOX);
  const [open] = clients as [OpenClient];
  const startRevision = fixture.revision + 1;
  await putUnread(fixture, 12);
  open.stream.progress();
  await putAndRead(fixture, open, 2);

  open.stream.create(watch("a", { startRevision }));
  const created = fixture.revision;
  await settle(clients);

  const [{ revision, received }] = progressOf(open) as [{ revision: number; received: number[] }];
  expect(received).toEqual([revision]);
  expect(revision).toBeGreaterThanOrEqual(created);
});

test.each(["live", "behind"])(
  "only a limited number of %s watches take a large revision at once",
  async (state) => {
    const fixture = new WatchFixture({ streamBytesMax: 20_000, recentEventsMax: 0 });
    for (let at = 0; at < 100; at++) await fixture.put(`k${at}`);
    const open = fixture.open();
    const request = watch("k", { rangeEnd: Buffer.from("l"), startRevision: fixture.revision + 1 });
    if (state === "behind") await fixture.remove("k", "l");
    for (let at = 0; at < 1_000; at++) open.stream.create(request);

    if (state === "live") await fixture.remove("k", "l");
    for (let round = 0; round < 20; round++) await eventLoop.next();

    // The first event weighs about 515 bytes for each watch.
    expect(1_000 - fixture.watches.counts().behind).toBeGreaterThan(0);
    expect(1_000 - fixture.watches.counts().behind).toBeLessThan(40);
  },
);

test("a message ends with the revision in which its events reach a quarter of the stream's limit", async () => {
  // An event weighs 515 or 516 bytes.
  const { clock, clients, put, sizes } = openWatches({ watches: 20 }, { streamBytesMax: 20_000 });

  await put(13);
  clock.advance(1);
  await settle(clients);

  expect(sizes().slice(0, 2)).toEqual([1, 10]);
});

test("a quiet watch gets no later revision before a waiting progress notification", async () => {
  const limits = { ...SMALL_OUTBOX, progressMs: 1_000 };
  const { clock, fixture, clients } = openWatches({ watches: 300 }, limits);
  const [open] = clients as [OpenClient];
  open.stream.create(watch("quiet", { progressNotify: true }));
  await putUnread(fixture, 12);
  const requestedAt = fixture.revision;
  open.stream.progress();
  await eventLoop.next();
  await putUnread(fixture, 2);

  clock.advance(1_100);
  await settle(clients);

  expect(progressOf(open).map(({ revision }) => revision)).toEqual([requestedAt]);
});
