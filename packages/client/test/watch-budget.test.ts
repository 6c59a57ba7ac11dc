import { below, SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import type { Watch, WatchOptions } from "../src/core/watches/watch.ts";
import type { ReportedChange } from "../src/core/watches/watch-transport.ts";
import { ManualTime } from "./manual-time.ts";
import { ScriptedNodes, type ScriptedWatch, watcherOf } from "./scripted-watches.ts";

const KB = 1000;

/** A node that sends its history when the test says so, to watches that share a budget. */
class HistoryNode extends ScriptedNodes {
  readonly time = new ManualTime();
  readonly history: ReportedChange[] = [];
  /** The first revision that was not sent yet. */
  readonly #next = new Map<ScriptedWatch, number>();
  readonly #watch: (options: WatchOptions) => Watch;
  #revision = 0;

  constructor(watchBytesMax: number) {
    super();
    const deps = { transport: this, clock: this.time.clock };
    this.#watch = watcherOf(deps, ["node"], { watchBytesMax });
  }

  watch(options: WatchOptions = { from: 1 }): Watch {
    return this.#watch(options);
  }

  /** Adds a revision. Each change has its position in the history as its version. */
  write(keys: readonly string[], bytes: number): void {
    const modRevision = ++this.#revision;
    for (const key of keys) {
      const fields = { createRevision: 1, modRevision, version: this.history.length, lease: 0n };
      const kv = { key: Buffer.from(key), value: new Uint8Array(bytes), ...fields };
      this.history.push({ kind: "put", kv, previous: undefined });
    }
  }

  /** Sends one response with up to this many revisions to each watch. */
  send(revisions = 1): void {
    for (const watch of this.openWatches) {
      watch.created(this.#revision);
      const from = this.#next.get(watch) ?? watch.request.startRevision;
      const to = Math.min(this.#revision, from + revisions - 1);
      this.#next.set(watch, Math.max(from, to + 1));
      const changes = this.history.filter(
        ({ kv }) => kv.modRevision >= from && kv.modRevision <= to,
      );
      watch.changed(changes, to);
    }
  }
}

test("the watch with the most unread changes gives way, until its consumer needs more", async () => {
  const node = new HistoryNode(100 * KB);
  const behind = node.watch();
  node.watch({ from: 3 });
  for (let count = 0; count < 3; count++) node.write(["k"], 30 * KB);
  node.send();
  node.send();
  node.send();
  expect(node.openWatches.length).toBe(1);

  await behind.next();
  await behind.next();
  expect(node.requested.length).toBe(2);
  const third = behind.next();
  node.send();

  expect((await third).value?.revision).toBe(3);
  expect(node.requested.length).toBe(3);
});

test("a revision that is larger than the budget is fetched once for a waiting consumer", async () => {
  const node = new HistoryNode(KB);
  const watch = node.watch();
  const first = watch.next();
  node.write(["a", "b", "c"], 10 * KB);
  node.send();

  const results = [await first, await watch.next(), await watch.next()];

  expect(results.map(({ value }) => value?.key)).toEqual(["a", "b", "c"]);
  expect([node.requested.length, node.openWatches.length]).toEqual([1, 1]);
});

test("a failed watch keeps its changes, and leaves the budget to the others", async () => {
  const node = new HistoryNode(100 * KB);
  const abort = new AbortController();
  const failed = node.watch({ from: 1, signal: abort.signal });
  node.write(["k"], 90 * KB);
  node.send();
  abort.abort();

  node.watch();
  node.send();

  expect(node.openWatches.length).toBe(1);
  expect((await failed.next()).value?.revision).toBe(1);
  await expect(failed.next()).rejects.toMatchObject({ code: "ABORTED" });
});

test("a watch whose dropped changes are compacted delivers the others, and then fails", async () => {
  const node = new HistoryNode(100 * KB);
  const watch = node.watch();
  for (const key of ["a", "b"]) node.write([key], 60 * KB);
  node.send();
  node.send();

  expect((await watch.next()).value?.key).toBe("a");
  const second = watch.next();
  for (const served of node.openWatches) served.compacted(3);

  await expect(second).rejects.toMatchObject({ code: "COMPACTED" });
});

/** A consumer that records the history positions of its changes. */
class Reader {
  readonly seen: unknown[] = [];
  readonly #node: HistoryNode;
  #watch: Watch;

  constructor(node: HistoryNode) {
    this.#node = node;
    this.#watch = node.watch();
  }

  read(): void {
    void this.#watch.next().then(({ value }) => value && this.seen.push(value.entry?.version));
  }

  restart(): void {
    this.#watch.close();
    const after = this.#watch.cursor;
    this.#watch = this.#node.watch(after === undefined ? { from: 1 } : { after });
  }
}

function takeRandomStep(node: HistoryNode, reader: Reader, pick: (count: number) => number): void {
  const action = pick(12);
  const keys = Array.from({ length: 1 + pick(5) }, () => `${pick(2)}`);
  if (action < 2) return node.write(keys, pick(2 * KB));
  if (action < 5) return node.send(1 + pick(3));
  if (action < 10) return reader.read();
  if (action === 10) return reader.restart();
  const [stream] = node.openStreams;
  if (pick(2) === 0) return stream?.break();
  const accepted = stream?.watches.slice(0, stream.answered).find(({ isOpen }) => isOpen);
  accepted?.canceled({ kind: "full", reason: "a fault" });
}

async function runRandomly(seed: number): Promise<void> {
  const random = new SeededRandom(seed);
  const pick = (count: number) => below(random, count);
  const node = new HistoryNode((1 + pick(20)) * KB);
  const readers = [0, 1, 2].map(() => new Reader(node));
  for (let step = 0; step < 200; step++) {
    takeRandomStep(node, readers[pick(3)] as Reader, pick);
    await node.time.pass(pick(100));
    expect(node.openStreams.length).toBeLessThanOrEqual(2);
  }

  for (const reader of readers) for (const _ of node.history) reader.read();
  await node.time.pass(10_000);
  node.send(node.history.length);
  await node.time.settle();

  for (const { seen } of readers) expect(seen, `seed ${seed}`).toEqual([...node.history.keys()]);
}

test("each change arrives once, whatever the order of evictions, failures and resumptions", async () => {
  for (let seed = 1; seed <= 100; seed++) await runRandomly(seed);
});
