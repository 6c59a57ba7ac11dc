import type { WatchLimits } from "@holdfast/service";
import { expect, test } from "vitest";
import { ManualClock } from "./manual-clock.ts";
import { SingleReplica } from "./single-replica.ts";
import { eventLoop, type OpenClient, settle, WatchFixture, watch } from "./watch-fixture.ts";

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
  const put = async (times = 1): Promise<void> => {
    for (let at = 0; at < times; at++) {
      await fixture.put("a");
      await settle(clients, 10);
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
  // The events of one put weigh about 51,500 bytes.
  const { put, sizes } = openWatches({ watches: 100 }, { streamBytesMax: 300_000 });

  await put(7);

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

/** Puts once in each event-loop iteration, so that watches get new events before all have sent the last ones. */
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
  const before = client.answers.slice(0, at).filter((answer) => answer.kind === "events");
  const lastRevisions = new Map(before.map(({ watchId, revision }) => [watchId, revision]));
  const [revision, ...others] = new Set(lastRevisions.values());
  expect(client.answers[at]).toEqual({ kind: "progress", watchId: undefined, revision });
  expect([lastRevisions.size, others]).toEqual([100, []]);
});
