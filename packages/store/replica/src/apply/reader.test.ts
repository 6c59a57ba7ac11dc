import { type ByteString, needRows, needScan, pause, type Steps } from "@holdfast/base";
import { describe, expect, test } from "vitest";
import { SlowStoreFixture } from "../../test/slow-store-fixture.ts";
import { CallAbortedError, OverloadedError } from "../replica-errors.ts";
import { type Aborted, Reader } from "./reader.ts";

const OPTIONS = { sliceMs: 5, pendingReadsMax: 100, longReadsMax: 10 };
const KEYS: readonly ByteString[] = Array.from({ length: 200 }, (_, at) => `k${at}`);

describe("a read of one key", () => {
  test("ends in the same event-loop iteration while the engine is fast", async () => {
    const { fixture, reader } = await opened({ syncReadMs: 0.005 });

    const value = await reader.read(() => valuesOf(["k1"]));

    expect(value).toEqual(["before"]);
    expect(fixture.engine).toMatchObject({ syncReads: 1, asyncReads: 0 });
    expect(fixture.store.stats().views).toBe(0);
  });

  test("leaves the event loop while the engine is slow, and sees the state at its beginning", async () => {
    const { fixture, reader } = await opened({ syncReadMs: 3 });
    while (!fixture.store.readsNeedThreadPool) fixture.store.get("k1");
    const { syncReads } = fixture.engine;

    const reading = reader.read(() => valuesOf(["k1"]));
    await Promise.resolve();
    write(fixture, "k1", "after", 2);

    expect(await fixture.until(reading)).toEqual(["before"]);
    expect(fixture.engine).toMatchObject({ syncReads, asyncReads: 1 });
    expect(await fixture.until(reader.read(() => valuesOf(["k1"])))).toEqual(["after"]);
    expect(fixture.store.stats().views).toBe(0);
  });

  test("returns to the event loop when the engine is fast again", async () => {
    const { fixture, reader } = await opened({ syncReadMs: 3 });
    while (!fixture.store.readsNeedThreadPool) fixture.store.get("k1");
    fixture.lag.syncReadMs = 0.005;

    for (let round = 0; round < 60; round++) {
      await fixture.until(reader.read(() => valuesOf(["k1"])));
      await fixture.time.advance(60);
    }

    const { asyncReads } = fixture.engine;
    await fixture.until(reader.read(() => valuesOf(["k2"])));
    expect(fixture.engine.asyncReads).toBe(asyncReads);
    expect(fixture.store.readsNeedThreadPool).toBe(false);
  });
});

test("many reads at once block the event loop for one slice per iteration", async () => {
  const { fixture, reader } = await opened({ syncReadMs: 0.5 });
  const before = fixture.time.iterations;

  const reads = KEYS.slice(0, 90).map((key) => reader.read(() => valuesOf([key])));
  const values = await fixture.until(Promise.all(reads));

  expect(values.flat()).toEqual(KEYS.slice(0, 90).map(() => "before"));
  expect(fixture.engine).toMatchObject({ syncReads: 90, asyncReads: 0 });
  expect(fixture.longestIterationMs).toBeLessThanOrEqual(5.5);
  expect(fixture.time.iterations - before).toBeGreaterThanOrEqual(9);
});

test("a long read sees one state, whatever is applied meanwhile", async () => {
  const { fixture, reader } = await opened({ syncReadMs: 0.5 });
  let seen: readonly unknown[] = [];

  const reading = reader.read(function* () {
    const first = yield* valuesOf(KEYS.slice(0, 30));
    yield* pause();
    const second = yield* valuesOf(KEYS.slice(30, 60));
    const scanned = yield* needScan({ from: "k", to: "l", limit: 1000 });
    seen = [...first, ...second, ...scanned.map(({ value }) => text(value))];
    return seen.length;
  });
  await Promise.resolve();
  for (const [at, key] of KEYS.entries()) write(fixture, key, "after", at + 2);

  expect(await fixture.until(reading)).toBe(60 + KEYS.length);
  expect(new Set(seen)).toEqual(new Set(["before"]));
  expect(fixture.longestIterationMs).toBeLessThanOrEqual(5.5);
  expect(fixture.store.stats().views).toBe(0);
});

test("a read that pauses first still sees the state at its beginning", async () => {
  const { fixture, reader } = await opened({ syncReadMs: 0.005 });

  const reading = reader.read(function* () {
    yield* pause();
    return yield* valuesOf(["k1"]);
  });
  await Promise.resolve();
  write(fixture, "k1", "after", 2);

  expect(await fixture.until(reading)).toEqual(["before"]);
});

test("a long read leaves the event loop if its snapshot has no synchronous reads", async () => {
  const { fixture, reader } = await opened({ syncReadMs: 0.005 });
  fixture.engine.pinsSnapshots = true;

  const reading = reader.read(function* () {
    yield* pause();
    return yield* valuesOf(["k1"]);
  });

  expect(await fixture.until(reading)).toEqual(["before"]);
  expect(fixture.engine).toMatchObject({ syncReads: 0, asyncReads: 1 });
});

test("a long read ends early after its caller has cancelled it", async () => {
  const { fixture, reader } = await opened({ syncReadMs: 0.5 });
  const signal = { aborted: false };
  const reading = reader.read(() => valuesOf(KEYS), signal).catch((failure: unknown) => failure);
  const { asyncReads } = fixture.engine;

  signal.aborted = true;

  expect(await fixture.until(reading)).toBeInstanceOf(CallAbortedError);
  expect(fixture.engine.asyncReads).toBe(asyncReads);
  expect(fixture.store.stats().views).toBe(0);
});

describe("limits", () => {
  test("at most sixteen reads gather many rows at a time, and reads of one row do not wait", async () => {
    const { fixture, reader } = await opened({ syncReadMs: 3 }, { ...OPTIONS, longReadsMax: 50 });
    while (!fixture.store.readsNeedThreadPool) fixture.store.get("k1");
    const many = Array.from({ length: 40 }, () => reader.read(() => valuesOf(["k1", "k2"])));
    const single = reader.read(() => valuesOf(["k3"]));
    await new Promise(setImmediate);

    expect(fixture.engine.asyncReads).toBe(16 * 2 + 1);
    expect(await fixture.until(single)).toEqual(["before"]);
    expect(await fixture.until(Promise.all(many))).toHaveLength(40);
    expect(fixture.store.stats().views).toBe(0);
  });

  test("a long read above the limit is rejected as retryable, and later ones are served", async () => {
    const { fixture, reader } = await opened({ syncReadMs: 0.005 });
    const long = (): Promise<readonly unknown[]> =>
      reader.read(() => needScan({ from: "k", to: "l", limit: 5 }));

    const reads = KEYS.slice(0, 10).map(long);
    const rejected = await long().catch((failure: unknown) => failure);

    expect(rejected).toBeInstanceOf(OverloadedError);
    expect(rejected).toMatchObject({ code: "OVERLOADED", retryable: true });
    expect(rejected).toMatchInlineSnapshot(
      `[OverloadedError: 10 long reads are already in flight]`,
    );
    expect(await fixture.until(Promise.all(reads))).toHaveLength(10);
    expect(await fixture.until(long())).toHaveLength(5);
  });

  test("another read is rejected while too many wait for the event loop", async () => {
    const { fixture, reader } = await opened({ syncReadMs: 5 });

    const reads = KEYS.slice(0, 101).map((key) => reader.read(() => valuesOf([key])));
    const rejected = await reader.read(() => valuesOf(["k1"])).catch((failure: unknown) => failure);

    expect(rejected).toMatchInlineSnapshot(`[OverloadedError: 100 reads are already queued]`);
    const settled = await fixture.until(Promise.allSettled(reads));
    const failures = settled.filter(({ status }) => status === "rejected");
    // The engine is slow, so these are long reads, and only ten of them may run.
    expect(failures.every((one) => "reason" in one && one.reason instanceof OverloadedError)).toBe(
      true,
    );
    expect(failures.length).toBeLessThan(101);
  });
});

async function opened(lag: { readonly syncReadMs: number }, options = OPTIONS) {
  const fixture = new SlowStoreFixture({ syncReadMs: 0, asyncReadIterations: 2 });
  for (const key of KEYS) fixture.store.put(key, bytes("before"));
  fixture.store.markCommitPoint(1);
  await fixture.until(fixture.store.flush());
  fixture.lag.syncReadMs = lag.syncReadMs;
  const { store, clock, eventLoop } = fixture;
  const reader = new Reader(store, clock, eventLoop, options);
  const read = async <Result>(begin: () => Steps<Result>, signal?: Aborted): Promise<Result> =>
    reader.read(begin, signal);
  return { fixture, reader: { read } };
}

function write({ store }: SlowStoreFixture, key: ByteString, value: string, index: number): void {
  store.put(key, bytes(value));
  store.markCommitPoint(index);
}

function* valuesOf(keys: readonly ByteString[]): Steps<readonly (string | undefined)[]> {
  return (yield* needRows(keys)).map(text);
}

function bytes(value: string): Uint8Array {
  return new TextEncoder().encode(value);
}

function text(value: Uint8Array | undefined): string | undefined {
  return value === undefined ? undefined : new TextDecoder().decode(value);
}
