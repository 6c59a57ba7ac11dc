import { bytes, del, operations, plain, put } from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { TestStore } from "../../test/test-store.ts";
import type { AppliedEvent, PublishedRevisions } from "../apply/publication.ts";
import { type HistoryPageLimits, historyPageSteps } from "./history-page.ts";

/** A store with everything that it has published. */
class FollowedStore {
  readonly told: PublishedRevisions[] = [];
  readonly store: TestStore;

  constructor() {
    this.store = TestStore.withSession({ published: (revisions) => this.told.push(revisions) });
  }

  /** What was published from revision `from` on, without the previous versions. */
  eventsFrom(from: number): readonly unknown[] {
    return this.told
      .flatMap(({ events }) => events ?? [])
      .filter(({ modRevision }) => modRevision >= from)
      .map(withoutBefore);
  }

  page(from: number, limits: HistoryPageLimits) {
    const { point, layout } = this.store.machine;
    return this.store.rows.read(historyPageSteps(from, point, { layout, limits }));
  }

  /** The same changes, read from the rows page by page. */
  historyFrom(from: number, limits: HistoryPageLimits): readonly unknown[] {
    const events: unknown[] = [];
    let next = from;
    while (next <= this.store.machine.revision) {
      const page = this.page(next, limits);
      if (page.kind !== "history") throw new Error(`revision ${next} is rejected`);
      expect(page.next).toBeGreaterThan(next);
      events.push(...page.events.map((event) => plain(event)));
      next = page.next;
    }
    return events;
  }
}

function withoutBefore({ before, ...event }: AppliedEvent): unknown {
  return plain(event);
}

const limits = fc.record({
  events: fc.integer({ min: 1, max: 5 }),
  bytes: fc.integer({ min: 1, max: 100 }),
});

test("reads the same changes that were published, from any revision that is not compacted", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.array(operations, { minLength: 1, maxLength: 4 }), { maxLength: 20 }),
      fc.nat(),
      fc.nat(30),
      limits,
      (batches, compactAt, parts, pageLimits) => {
        const followed = new FollowedStore();
        const { store } = followed;
        for (const batch of batches) store.send(batch);
        const revision = compactAt % (store.machine.revision + 1);
        if (revision > 0) store.do({ kind: "compact", revision });
        store.collect(parts);
        const oldest = Math.max(2, store.machine.compactRevision);
        for (let from = oldest; from <= store.machine.revision; from++) {
          expect(followed.historyFrom(from, pageLimits)).toEqual(followed.eventsFrom(from));
        }
      },
    ),
    { numRuns: 150 },
  );
});

test("publishes revisions in order, and only those with changes", () => {
  const followed = new FollowedStore();
  followed.store.send([put("a"), put("b"), del("c")]);
  followed.store.send([del("c")]);
  followed.store.do(del("a", "z"));

  expect(followed.told.map(({ revision, events }) => [revision, events?.length])).toEqual([
    [3, 2],
    [4, 2],
  ]);
});

test("an event has the previous version of its key, except for a new key", () => {
  const followed = new FollowedStore();
  followed.store.do(put("a", "1"));
  followed.store.do(put("a", "2"));
  followed.store.do(del("a"));
  const events = followed.told.flatMap((revisions) => revisions.events ?? []);

  expect(events.map(({ version, before }) => [version, before?.modRevision])).toEqual([
    [1, undefined],
    [2, 2],
    [0, 3],
  ]);
});

test("a revision with too many changes is published without them, and they are in the rows", () => {
  const followed = new FollowedStore();
  const { store } = followed;
  const names = Array.from({ length: 8193 }, (_, at) => `k${String(at).padStart(5, "0")}`);
  for (let at = 0; at < names.length; at += 1000) {
    store.send(
      names.slice(at, at + 1000).map((name) => put(name)),
      { ackedBelow: at },
    );
  }
  store.send([del("k", "l")], { ackedBelow: names.length });
  const { revision } = store.machine;

  expect(followed.told.at(-1)).toMatchObject({ revision, events: undefined });
  const page = followed.page(revision, { events: 10, bytes: 10 });
  expect(page).toMatchObject({ kind: "history", next: revision + 1 });
  expect("events" in page && page.events.length).toBe(8193);
});

test("a read of a compacted revision fails with the oldest readable revision", () => {
  const followed = new FollowedStore();
  for (const value of ["1", "2", "3"]) followed.store.do(put("a", value));
  followed.store.do({ kind: "compact", revision: 3 });

  expect(followed.page(2, { events: 1, bytes: 1 })).toMatchObject({
    reason: "compacted",
    compactRevision: 3,
  });
  expect(followed.page(3, { events: 1, bytes: 1 })).toMatchObject({
    kind: "history",
    events: [{ key: bytes("a"), modRevision: 3 }],
    next: 4,
  });
});
