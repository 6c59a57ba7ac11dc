import { expect, test } from "vitest";
import { BusyReplica } from "../busy-replica.ts";
import { eventLoop, type OpenClient, settle, WatchFixture, watch } from "./watch-fixture.ts";

const MIB = 1024 * 1024;
const VALUE = Buffer.alloc(200_000);
const KEYS = 40;
const CALL = { deadline: Number.POSITIVE_INFINITY };
const [a, b] = [Buffer.from("a"), Buffer.from("b")];

/** Opens a fixture that has keys with large values. */
async function filled(replica = new BusyReplica()) {
  const fixture = new WatchFixture({}, replica);
  replica.readsMax = 16;
  await putAll(fixture, VALUE);
  return fixture;
}

async function putAll({ replica }: WatchFixture, value: Uint8Array): Promise<void> {
  for (let at = 0; at < KEYS; at++) {
    const options = { lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false };
    await replica.propose({ kind: "put", key: Buffer.from(`a${at}`), value, ...options }, CALL);
  }
}

async function deleteAll({ replica }: WatchFixture): Promise<void> {
  await replica.propose({ kind: "delete-range", key: a, rangeEnd: b, prevKv: false }, CALL);
}

/**
 * Returns the watch of each response, its number of events, and the size of their previous values.
 */
function answersOf({ client }: OpenClient) {
  return client.answers
    .filter((response) => response.kind === "events")
    .map(({ events, isPart, watchId }) => ({
      watchId,
      isPart,
      count: events.length,
      bytes: events.reduce((sum, { previous }) => sum + (previous?.value.length ?? 0), 0),
    }));
}

test("the previous values of one revision are sent in parts, without other responses between them", async () => {
  const fixture = await filled();
  const open = fixture.open();
  open.stream.create(watch("a", { rangeEnd: b, prevKv: true, fragment: true }));
  open.stream.create(watch("a7"));
  open.stream.create(watch("a8", { prevKv: true }));
  open.stream.create(watch("a", { rangeEnd: b, prevKv: true }));

  await deleteAll(fixture);
  await settle([open]);

  const received = answersOf(open);
  const parts = received.filter(({ watchId }) => watchId === 0n);
  expect(parts.reduce((sum, { count }) => sum + count, 0)).toBe(KEYS);
  expect(parts.length).toBeGreaterThan(4);
  for (const { bytes } of parts) expect(bytes).toBeLessThanOrEqual(MIB + VALUE.length);
  expect(parts.map(({ isPart }) => isPart)).toEqual(parts.map((_, at) => at < parts.length - 1));
  const at = received.indexOf(parts[0] as (typeof received)[number]);
  expect(received.slice(at, at + parts.length)).toEqual(parts);
  expect(received.filter(({ watchId }) => watchId === 1n)).toMatchObject([{ count: 1, bytes: 0 }]);
  expect(received.filter(({ watchId }) => watchId === 2n)).toMatchObject([
    { count: 1, bytes: VALUE.length },
  ]);
  expect(received.filter(({ watchId }) => watchId === 3n)).toMatchObject([
    { count: KEYS, bytes: KEYS * VALUE.length },
  ]);
});

test("later changes are sent after the last part", async () => {
  const replica = new BusyReplica();
  const fixture = await filled(replica);
  const open = fixture.open();
  open.stream.create(watch("a", { rangeEnd: b, prevKv: true, fragment: true }));
  open.stream.create(watch("z"));
  replica.readsLeft = 2;
  await deleteAll(fixture);
  await expect.poll(() => replica.rejected).toBeGreaterThan(0);
  expect(answersOf(open).map(({ isPart }) => isPart)).toEqual([true, true]);

  await fixture.put("z");
  await settle([open]);

  expect(answersOf(open)).toHaveLength(2);
  replica.readsLeft = Number.POSITIVE_INFINITY;
  await expect.poll(() => answersOf(open).at(-1)).toMatchObject({ watchId: 1n });
  expect(answersOf(open).at(-2)).toMatchObject({ watchId: 0n, isPart: false });
});

test("a client that does not support fragments receives a revision in one response", async () => {
  const fixture = await filled();
  const open = fixture.open();
  open.stream.create(watch("a", { rangeEnd: b, prevKv: true }));

  await deleteAll(fixture);
  await settle([open]);

  expect(answersOf(open)).toMatchObject([
    { count: KEYS, bytes: KEYS * VALUE.length, isPart: false },
  ]);
});

test("a revision of thousands of changes is complete, with a read for each thousand", async () => {
  const fixture = new WatchFixture();
  const keys = 4_500;
  for (let at = 0; at < keys; at++) await fixture.put(`a${at}`);
  const open = fixture.open();
  open.stream.create(watch("a", { rangeEnd: b, prevKv: true }));
  await deleteAll(fixture);
  const before = fixture.replica.counts.reads;

  await settle([open], 400);

  expect(answersOf(open)).toMatchObject([{ count: keys, isPart: false }]);
  // One read for the page of history.
  expect(fixture.replica.counts.reads - before).toBe(6);
});

test("several revisions with their previous values are not sent as one large response", async () => {
  const fixture = await filled();
  const open = fixture.open();
  const from = fixture.revision + 1;
  await putAll(fixture, Buffer.from("small"));

  open.stream.create(watch("a", { rangeEnd: b, prevKv: true, startRevision: from }));
  await settle([open]);

  const received = answersOf(open);
  expect(received.reduce((sum, { count }) => sum + count, 0)).toBe(KEYS);
  for (const { bytes, isPart } of received) {
    expect(bytes).toBeLessThanOrEqual(MIB + VALUE.length);
    expect(isPart).toBe(false);
  }
});

test("the node reads no previous values while the client does not read its responses", async () => {
  const fixture = await filled();
  const open = fixture.open();
  open.stream.create(watch("a", { rangeEnd: b, prevKv: true, fragment: true }));
  open.client.countsPreviousValues = true;

  await deleteAll(fixture);
  for (let round = 0; round < 200; round++) await eventLoop.next();

  const bytes = (): number => answersOf(open).reduce((sum, one) => sum + one.bytes, 0);
  expect(bytes()).toBeLessThanOrEqual(4 * MIB + MIB + VALUE.length);
  open.client.take();
  open.stream.responsesRead();
  for (let round = 0; round < 200; round++) await eventLoop.next();
  expect(bytes()).toBe(KEYS * VALUE.length);
});

test("the cancellation of a watch between its parts does not block the other watches of the stream", async () => {
  const fixture = await filled();
  const open = fixture.open();
  open.stream.create(watch("a", { rangeEnd: b, prevKv: true, fragment: true }));
  open.stream.create(watch("a7"));
  open.client.countsPreviousValues = true;
  await deleteAll(fixture);
  for (let round = 0; round < 200; round++) await eventLoop.next();
  await fixture.put("a7");
  for (let round = 0; round < 200; round++) await eventLoop.next();
  expect(answersOf(open).at(-1)).toMatchObject({ watchId: 0n, isPart: true });

  open.stream.cancel(0n);
  await settle([open]);

  expect(answersOf(open).at(-1)).toMatchObject({ watchId: 1n, count: 1 });
});

test("previous values count for the size of a message", async () => {
  const fixture = await filled();
  const [first, second] = [fixture.open(), fixture.open()];
  const request = watch("a", { rangeEnd: b, prevKv: true });
  first.stream.create(request);
  await putAll(fixture, Buffer.alloc(1));
  await settle([first]);

  // The node still has the last previous values that it has loaded for the first watch.
  const count = 15;
  second.stream.create({ ...request, startRevision: fixture.revision - count + 1 });
  await settle([second]);

  const sizes = answersOf(second).map(({ bytes }) => bytes);
  expect(sizes.reduce((sum, bytes) => sum + bytes, 0)).toBe(count * VALUE.length);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(MIB + VALUE.length);
});

test("events that wait for a progress notification do not take the loads of earlier events", async () => {
  const fixture = await filled();
  const open = fixture.open();
  open.client.countsPreviousValues = true;
  // Two watches share the events, so the stream stops sending before it is full.
  for (const key of ["a", "a", "c"]) {
    const rangeEnd = key === "a" ? b : Buffer.alloc(0);
    open.stream.create(watch(key, { rangeEnd, prevKv: true }));
  }
  await putAll(fixture, Buffer.alloc(1));
  open.stream.progress();
  await eventLoop.next();
  // More events than one load takes.
  for (let at = 0; at < 1_100; at++) await fixture.put("c");

  await settle([open]);

  expect(open.client.answers.filter(({ kind }) => kind === "progress")).toHaveLength(1);
  expect(open.client.received(2n).flat()).toHaveLength(1_100);
});
