import type { WatchCreateRequest } from "@holdfast/api";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { bytes } from "../open-edge.ts";
import { eventLoop, type OpenClient, settle, WatchFixture, watch } from "./watch-fixture.ts";

const KEYS = ["a", "aa", "ab", "b", "c"] as const;

const ranges = fc.record({ at: fc.nat(KEYS.length - 1), end: fc.constantFrom("", "b", "\0", "c") });

type Act =
  | { readonly kind: "put"; readonly at: number }
  | { readonly kind: "remove"; readonly at: number; readonly end: string }
  | {
      readonly kind: "watch";
      readonly client: number;
      readonly back: number;
      readonly range: { readonly at: number; readonly end: string };
      readonly options: Pick<WatchCreateRequest, "noPut" | "noDelete" | "prevKv">;
    }
  | { readonly kind: "take" | "progress"; readonly client: number }
  | { readonly kind: "compact"; readonly back: number }
  | { readonly kind: "turn" };

const acts: fc.Arbitrary<Act> = fc.oneof(
  { weight: 6, arbitrary: fc.record({ kind: fc.constant("put" as const), at: fc.nat(4) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("remove" as const),
      at: fc.nat(4),
      end: fc.constantFrom("", "b", "d"),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("watch" as const),
      client: fc.nat(1),
      back: fc.integer({ min: -3, max: 12 }),
      range: ranges,
      options: fc.record({ noPut: fc.boolean(), noDelete: fc.boolean(), prevKv: fc.boolean() }),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("take" as const), client: fc.nat(1) }) },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant("progress" as const), client: fc.nat(1) }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant("turn" as const) }) },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant("compact" as const), back: fc.nat(6) }),
  },
);

const limits = fc.record({
  streamBytesMax: fc.constantFrom(1, 500, 3_000, 100_000),
  sliceMessages: fc.constantFrom(1, 500),
  recentEventsMax: fc.constantFrom(0, 2, 1000),
  recentBytesMax: fc.constant(1_000_000),
  pageEvents: fc.constantFrom(1, 3, 1000),
});

/** A created watch and its first revision. */
interface Watched extends OpenClient {
  readonly id: bigint;
  readonly from: number;
  readonly request: WatchCreateRequest;
}

/** Applies random steps to a store and its watches. */
class Play {
  readonly fixture: WatchFixture;
  readonly clients: readonly OpenClient[];
  readonly watched: Watched[] = [];
  hasCompacted = false;

  constructor(given: ConstructorParameters<typeof WatchFixture>[0]) {
    this.fixture = new WatchFixture(given);
    this.clients = [this.fixture.open(), this.fixture.open()];
  }

  async act(act: Act): Promise<void> {
    switch (act.kind) {
      case "put":
        return this.fixture.put(KEYS[act.at] as string);
      case "remove":
        return this.fixture.remove(KEYS[act.at] as string, act.end);
      case "watch":
        return this.#watch(act);
      case "take": {
        const { client, stream } = this.clients[act.client] as OpenClient;
        client.take();
        return stream.responsesRead();
      }
      case "progress":
        return this.clients[act.client]?.stream.progress();
      case "compact":
        this.hasCompacted = true;
        return this.fixture.compact(Math.max(1, this.fixture.revision - act.back));
      case "turn":
        return eventLoop.next();
    }
  }

  #watch({ client: at, back, range, options }: Extract<Act, { kind: "watch" }>): void {
    const open = this.clients[at] as OpenClient;
    const { revision } = this.fixture;
    const startRevision = back < 0 ? 0 : Math.max(1, revision - back + 2);
    const rest = { ...options, rangeEnd: bytes(range.end), startRevision };
    const request = watch(KEYS[range.at] as string, rest);
    void open.stream.create(request);
    const response = open.client.answers.at(-1);
    const from = startRevision === 0 ? revision + 1 : startRevision;
    if (response?.kind === "created")
      this.watched.push({ ...open, id: response.watchId, from, request });
  }
}

/** Returns the revisions that are in more than one response of a watch. */
function sharedRevisions(received: readonly (readonly string[])[]): readonly string[] {
  const revisions = received.map(
    (lines) => new Set(lines.map((line) => line.split(" ")[0] as string)),
  );
  return revisions.flatMap((own, at) => [...own].filter((one) => revisions[at - 1]?.has(one)));
}

/**
 * Checks that each progress notification follows exactly the events up to its revision, of the
 * watches that exist then.
 */
function expectExactProgress({ client: { answers } }: OpenClient): void {
  for (const [at, progress] of answers.entries()) {
    if (progress.kind !== "progress") continue;
    const earlier = answers.slice(0, at);
    const ids = earlier.flatMap((response) =>
      response.kind === "created" ? [response.watchId] : [],
    );
    for (const [position, response] of answers.entries()) {
      if (response.kind !== "events" || !ids.includes(response.watchId)) continue;
      for (const { event } of response.events)
        expect(event.modRevision <= progress.revision).toBe(position < at);
    }
  }
}

test("every watch receives each event of its range once, in order, with whole revisions in one response", async () => {
  await fc.assert(
    fc.property(fc.array(acts, { minLength: 5, maxLength: 60 }), limits, async (all, given) => {
      const play = new Play(given);
      for (const act of all) await play.act(act);
      await settle(play.clients);
      for (const open of play.clients) expectExactProgress(open);
      for (const { client, id, from, request } of play.watched) {
        const received = client.received(id);
        expect(sharedRevisions(received)).toEqual([]);
        // A compaction may remove the previous pair.
        const seen = (line: string) => (play.hasCompacted ? line.replace(/\S+$/, "") : line);
        const lines = received.flat().map(seen);
        const due = play.fixture.expected(request, from).map(seen);
        expect(lines).toEqual(client.wasCompacted(id) ? due.slice(0, lines.length) : due);
      }
      expect(play.fixture.watches.hub.watchersBehind).toBe(0);
    }),
    { numRuns: 150 },
  );
}, 60_000);

test("watches that have waited for a slow client get recent events from memory, many at once", async () => {
  const watches = 200;
  // The client has not read these events of another key, which fill the stream.
  const unread = 100;
  const fixture = new WatchFixture({ streamBytesMax: 200 * unread });
  const one = fixture.open();
  for (let at = 0; at < watches; at++) one.stream.create(watch("k"));
  one.stream.create(watch("x"));
  await settle([one], 5);
  for (let at = 0; at < unread; at++) await fixture.put("x");
  const { reads } = fixture.replica.counts;
  await fixture.put("k");
  await fixture.put("k");
  expect(fixture.watches.counts().behind).toBeGreaterThan(watches / 4);

  await settle([one], watches / 4);

  expect(fixture.watches.counts()).toMatchObject({ behind: 0, events: unread + 2 * watches });
  expect(fixture.replica.counts.reads).toBe(reads);
});

test("the first watch of a node gets the latest revisions from memory", async () => {
  const fixture = new WatchFixture();
  for (let at = 0; at < 100; at++) await fixture.put("lock");
  const { reads } = fixture.replica.counts;
  const one = fixture.open();
  const request = watch("lock", { startRevision: fixture.revision - 2 });

  one.stream.create(request);
  await settle([one]);

  expect(one.client.received(0n).flat()).toEqual(fixture.expected(request, request.startRevision));
  expect(fixture.replica.counts.reads).toBe(reads);
});
