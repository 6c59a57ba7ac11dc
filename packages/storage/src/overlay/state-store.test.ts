import { type Row, silentLogger, toByteString } from "@holdfast/base";
import { expect, test } from "vitest";
import { ManualClock } from "../../test/manual-time.ts";
import type { RowChange } from "../engine.ts";
import { MemoryEngine } from "../memory/memory-engine.ts";
import {
  DiskFullError,
  StateFailedError,
  TooManyViewsError,
  ViewExpiredError,
} from "../storage-errors.ts";
import { StateStore } from "./state-store.ts";
import type { StateLimits } from "./state-store-options.ts";

const ALL = { from: "", to: "\xff", limit: 100 };

/** An engine whose batches wait until the test releases them. */
class GatedEngine extends MemoryEngine {
  readonly batches: (readonly RowChange[])[] = [];
  failWith: Error | undefined;
  #gate: Promise<void> = Promise.resolve();
  #openGate: (() => void) | undefined;

  hold(): void {
    this.#gate = new Promise((resolve) => {
      this.#openGate = resolve;
    });
  }

  release(): void {
    this.#openGate?.();
  }

  override async writeDurably(changes: Iterable<RowChange>): Promise<void> {
    await this.#gate;
    if (this.failWith !== undefined) throw this.failWith;
    this.batches.push(Array.from(changes, ({ key, value }) => ({ key, value: value?.slice() })));
    await super.writeDurably(changes);
  }
}

function openStore(changed: Partial<StateLimits> = {}) {
  const limits = { flushDelayMs: 50, ...changed };
  const engine = new GatedEngine();
  const clock = new ManualClock();
  const store = StateStore.open({ engine, clock, logger: silentLogger, limits });
  return { engine, clock, store };
}

function bytes(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}

function text(value: Uint8Array | undefined): string | undefined {
  return value === undefined ? undefined : toByteString(value);
}

function shown(rows: readonly Row[]): string {
  return rows.map(({ key, value }) => `${key}=${text(value)}`).join();
}

/** Writes rows as one log entry. */
function entry(store: StateStore, index: number, rows: Record<string, string | undefined>): void {
  for (const [key, value] of Object.entries(rows)) {
    if (value === undefined) store.delete(key);
    else store.put(key, bytes(value));
  }
  store.publish();
  store.markCommitPoint(index);
}

test("a durable row that was written or read is not read from the engine again", async () => {
  const { engine, store } = openStore();
  entry(store, 1, { written: "1", deleted: undefined });
  await store.flush();
  store.get("missing");
  engine.getSync = () => {
    throw new Error("the store reads from the engine");
  };

  expect(text(store.get("written"))).toBe("1");
  expect(store.get("deleted")).toBeUndefined();
  expect(store.get("missing")).toBeUndefined();
  expect(store.isInMemory("written")).toBe(true);
  expect(store.isInMemory("other")).toBe(false);
});

test("the applier sees a write immediately, and readers see it when it is published", async () => {
  const { store } = openStore();
  entry(store, 1, { a: "1" });

  store.put("a", bytes("2"));
  store.put("b", bytes("2"));

  expect(text(store.applyReads().peek("a"))).toBe("2");
  expect(shown(await store.applyReads().scan(ALL))).toBe("a=2,b=2");
  expect((await store.applyReads().rows(["b", "c"])).map(text)).toEqual(["2", undefined]);
  expect(text(store.get("a"))).toBe("1");
  expect(shown(await store.view().scan(ALL))).toBe("a=1");
  store.publish();
  expect(text(store.get("a"))).toBe("2");
  expect(shown(await store.view().scan(ALL))).toBe("a=2,b=2");
});

test("rows reach the engine after the delay, in one batch with their applied index", async () => {
  const { store, engine, clock } = openStore();
  const durable: number[] = [];
  store.onDurable((index) => durable.push(index));
  entry(store, 1, { a: "1" });
  entry(store, 2, { b: "2", a: undefined });

  clock.advance(49);
  expect(engine.batches).toHaveLength(0);
  clock.advance(1);
  await store.whenDurable();

  expect(engine.batches).toHaveLength(1);
  expect(durable).toEqual([2]);
  expect(store.durableIndex).toBe(2);
  expect(shown(await engine.scan(ALL))).toBe("b=2");
});

test("a batch never contains an incomplete entry", async () => {
  const { store, engine, clock } = openStore();
  entry(store, 1, { a: "1" });
  store.put("b", bytes("2"));
  store.publish();

  clock.advance(1_000);
  await store.flush();
  expect(engine.batches).toHaveLength(0);
  store.put("c", bytes("2"));
  store.markCommitPoint(2);
  await store.flush();

  expect(engine.batches.map((batch) => batch.map(({ key }) => key).join())).toEqual(["a,b,c"]);
  expect(store.durableIndex).toBe(2);
});

test("a large overlay is flushed without delay", async () => {
  const { store, engine } = openStore({ flushBytes: 1_000 });

  entry(store, 1, { a: "x".repeat(2_000) });
  await store.whenDurable();

  expect(engine.batches).toHaveLength(1);
});

test("the flush is postponed once if a quarter of the flush size has accumulated", async () => {
  const { store, engine, clock } = openStore({ flushBytes: 4_000 });
  entry(store, 1, { a: "x".repeat(1_000) });

  clock.advance(50);
  clock.advance(49);
  entry(store, 2, { b: "2" });
  clock.advance(1);
  await store.whenDurable();

  expect(engine.batches.map((batch) => batch.map(({ key }) => key).join())).toEqual(["a,b"]);
});

test("one batch is written at a time, and later rows are in the next one", async () => {
  const { store, engine, clock } = openStore();
  engine.hold();
  entry(store, 1, { a: "1" });
  clock.advance(50);
  entry(store, 2, { a: "2", b: "2" });
  entry(store, 3, { c: "3" });
  clock.advance(500);

  expect(text(store.get("a"))).toBe("2");
  engine.release();
  await store.flush();

  expect(engine.batches.map((batch) => batch.map(({ key }) => key).join())).toEqual(["a", "a,b,c"]);
});

test("a view does not change when its rows are flushed and overwritten", async () => {
  const { store, engine, clock } = openStore();
  entry(store, 1, { a: "1", b: "1" });
  await store.flush();
  entry(store, 2, { b: "2", c: "2" });
  const view = store.view();
  entry(store, 3, { a: undefined, c: "3", d: "3" });
  engine.hold();
  clock.advance(50);
  entry(store, 4, { b: "4" });
  engine.release();
  await store.flush();
  await store.flush();

  expect(shown(await view.scan(ALL))).toBe("a=1,b=2,c=2");
  expect(shown(await view.scan({ ...ALL, reverse: true, limit: 2 }))).toBe("c=2,b=2");
  expect((await view.rows(["a", "b", "c", "d"])).map(text)).toEqual(["1", "2", "2", undefined]);
  expect(text(view.get("c"))).toBe("2");
  expect(store.stats().keptForViewsBytes).toBeGreaterThan(0);
  view.close();
  expect(store.stats()).toMatchObject({ keptForViewsBytes: 0, views: 0 });
});

test("an applier scan finds the rows of a generation that becomes durable meanwhile", async () => {
  const { store, engine } = openStore();
  entry(store, 1, { a: "1" });
  const frozen = engine.snapshot();
  let resume = (): void => undefined;
  const resumed = new Promise<void>((resolve) => {
    resume = resolve;
  });
  engine.snapshot = () => ({ ...frozen, scan: (scan) => resumed.then(() => frozen.scan(scan)) });

  const scanned = store.applyReads().scan(ALL);
  await store.flush();
  entry(store, 2, { b: "2" });
  resume();

  expect(shown(await scanned)).toBe("a=1");
  expect(store.stats().keptForViewsBytes).toBe(0);
});

test("whenDurable() waits for the running batch and for the rows after it", async () => {
  const { store, engine, clock } = openStore();
  await store.whenDurable();
  engine.hold();
  entry(store, 1, { a: "1" });
  clock.advance(50);
  const first = store.whenDurable().then(() => store.durableIndex);
  entry(store, 2, { b: "2" });
  const second = store.whenDurable().then(() => store.durableIndex);

  engine.release();
  expect(await first).toBe(1);
  clock.advance(50);

  expect(await second).toBe(2);
});

test("flush() does not wait for later writes", async () => {
  const { store } = openStore();
  store.onDurable((index) => index < 100 && entry(store, index + 1, { a: "next" }));
  entry(store, 1, { a: "1" });

  await store.flush();

  expect(store.durableIndex).toBe(1);
});

test("a scan finds enough rows despite deletions in memory", async () => {
  const { store } = openStore();
  const keys = Array.from({ length: 300 }, (_, at) => `k${at.toString().padStart(3, "0")}`);
  entry(store, 1, Object.fromEntries(keys.map((key) => [key, "1"])));
  await store.flush();
  entry(store, 2, Object.fromEntries(keys.slice(0, 295).map((key) => [key, undefined])));

  const first = await store.view().scan({ ...ALL, limit: 3 });
  const last = await store.view().scan({ ...ALL, limit: 3, reverse: true });

  expect(shown(first)).toBe("k295=1,k296=1,k297=1");
  expect(shown(last)).toBe("k299=1,k298=1,k297=1");
});

test("a scan does not return a row in memory before lower ones in the engine", async () => {
  const { store } = openStore();
  entry(store, 1, { a: "1", b: "1", c: "1", x: "1", y: "1" });
  await store.flush();
  entry(store, 2, { a: undefined, b: undefined, d: "2", x: undefined, y: undefined, w: "2" });

  expect(shown(await store.view().scan({ ...ALL, limit: 2 }))).toBe("c=1,d=2");
  expect(shown(await store.view().scan({ ...ALL, limit: 2, reverse: true }))).toBe("w=2,d=2");
  expect(shown(await store.view().scan({ from: "a", to: "d", limit: 1, reverse: true }))).toBe(
    "c=1",
  );
});

test("a store above its memory limit is full until a batch is written", async () => {
  const { store, engine } = openStore({ overlayBytesMax: 10_000, flushBytes: 1_000 });
  let notifications = 0;
  store.onSpace(() => notifications++);
  engine.hold();
  entry(store, 1, { a: "x".repeat(2_000) });
  expect(store.full).toBe(false);

  entry(store, 2, { b: "x".repeat(9_000) });

  expect(store.full).toBe(true);
  engine.release();
  await store.flush();
  expect(store.full).toBe(false);
  expect(notifications).toBe(1);
});

test("the oldest views expire when their memory is needed", async () => {
  const { store } = openStore({ overlayBytesMax: 10_000, flushBytes: 1_000 });
  entry(store, 1, { a: "x".repeat(6_000) });
  const old = store.view();
  await store.flush();
  entry(store, 2, { b: "x".repeat(500) });
  const young = store.view();

  entry(store, 3, { c: "x".repeat(6_000) });

  expect(() => old.get("a")).toThrow(ViewExpiredError);
  expect(text(young.get("b"))).toHaveLength(500);
});

test("a view that is open for too long expires", async () => {
  const { store, clock } = openStore({ viewMillisMax: 1_000 });
  const first = store.view();
  clock.advance(600);
  const second = store.view();

  clock.advance(500);

  expect(() => first.get("a")).toThrow(ViewExpiredError);
  await expect(first.scan(ALL)).rejects.toBeInstanceOf(ViewExpiredError);
  expect(second.get("a")).toBeUndefined();
  clock.advance(500);
  expect(() => second.get("a")).toThrow(ViewExpiredError);
  expect(store.stats().views).toBe(0);
});

test("views above the limit are rejected until another one is closed", () => {
  const { store } = openStore({ viewsMax: 2 });
  const first = store.view();
  store.view();

  expect(() => store.view()).toThrow(TooManyViewsError);

  first.close();
  first.close();
  store.view();
  expect(store.stats().views).toBe(2);
});

test("a failed batch stops the writer, but reads continue", async () => {
  const { store, engine, clock } = openStore();
  const failures: unknown[] = [];
  store.onFailure((failure) => failures.push(failure));
  const full = new DiskFullError("state", { cause: undefined });
  engine.failWith = full;
  entry(store, 1, { a: "1" });
  clock.advance(50);

  await expect(store.flush()).rejects.toBeInstanceOf(StateFailedError);

  expect(failures).toEqual([full]);
  expect(() => store.markCommitPoint(2)).toThrow(StateFailedError);
  expect(text(store.get("a"))).toBe("1");
  expect(store.durableIndex).toBe(0);
});

test("a row that is often overwritten keeps at most one version more than views need", () => {
  const { store } = openStore({ flushBytes: 1e9 });
  store.view();
  entry(store, 1, { a: "0" });
  const view = store.view();
  const before = store.stats().overlayBytes;

  for (let index = 2; index < 1_000; index++) entry(store, index, { a: "1" });

  expect(store.stats().overlayBytes).toBeLessThan(before * 4);
  expect(text(view.get("a"))).toBe("0");
});

test("close() closes the views and waits for the running batch", async () => {
  const { store, engine, clock } = openStore();
  entry(store, 1, { a: "1" });
  const view = store.view();
  clock.advance(50);

  await store.close();

  expect(engine.batches).toHaveLength(1);
  expect(() => view.get("a")).toThrow(ViewExpiredError);
});

test("later batches reuse the memory of durable ones", async () => {
  const { store, engine } = openStore({ recentBytesMax: 1e9 });
  const buffers = new Set<unknown>();
  const write = engine.writeDurably.bind(engine);
  engine.writeDurably = (changes) => {
    for (const { value } of changes) buffers.add(value?.buffer);
    return write(changes);
  };

  for (let index = 1; index <= 10; index++) {
    entry(store, index, { a: "1" });
    await store.flush();
  }

  expect(buffers.size).toBeLessThanOrEqual(2);
});

test("a deletion replaces a large value that was written in the same revision", () => {
  const { store } = openStore();

  store.put("a", new Uint8Array(3_000));
  entry(store, 1, { a: undefined });

  expect(store.get("a")).toBeUndefined();
});

test("the first scan of many new rows sorts them in slices, with a read of the engine between two", async () => {
  const { store, engine } = openStore();
  const keys = Array.from({ length: 13_001 }, (_, at) => String((at * 7_919) % 13_001));
  entry(store, 1, Object.fromEntries(keys.map((key) => [`k${key}`, ""])));
  const snapshot = engine.snapshot.bind(engine);
  const limits: number[] = [];
  engine.snapshot = () => {
    const taken = snapshot();
    const scan = taken.scan.bind(taken);
    taken.scan = (wanted) => {
      limits.push(wanted.limit);
      return scan(wanted);
    };
    return taken;
  };

  const rows = await store.view().scan({ from: "k5", to: "k6", limit: 3 });

  expect(shown(rows)).toBe("k5=,k50=,k500=");
  expect(limits).toEqual([1, 1, 1, 3]);
});
