import { below, SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { CLIENT_LIMITS } from "../src/core/client-limits.ts";
import { AddressBook } from "../src/core/session/address-book.ts";
import { Watch, type WatchOptions } from "../src/core/watch/watch.ts";
import { WatchBudget } from "../src/core/watch/watch-budget.ts";
import type {
  ReportedChange,
  WatchListener,
  WatchTransport,
} from "../src/core/watch/watch-transport.ts";
import { ManualTime } from "./manual-time.ts";

const KB = 1000;

/** A node that sends its history when the test says so, to watches that share a budget. */
class HistoryNode implements WatchTransport {
  readonly time = new ManualTime();
  readonly history: ReportedChange[] = [];
  readonly streams = new Set<{ listener: WatchListener; next: number; isCreated: boolean }>();
  opened = 0;
  #revision = 0;
  readonly #budget: WatchBudget;

  constructor(bytesMax: number) {
    this.#budget = new WatchBudget(bytesMax);
  }

  watch(options: WatchOptions = { from: 1 }): Watch {
    const addresses = new AddressBook(["node"], { max: 1, start: 0 });
    const deps = { transport: this, clock: this.time.clock, random: new SeededRandom(1) };
    return new Watch(
      deps,
      { prefix: "" },
      {
        options,
        addresses,
        limits: CLIENT_LIMITS,
        budget: this.#budget,
        knownAddresses: () => addresses.all,
        closed: () => undefined,
      },
    );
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

  /** Sends one response with up to this many revisions on each stream. */
  send(revisions = 1): void {
    for (const stream of this.streams) {
      if (!stream.isCreated) stream.listener.created(this.#revision);
      stream.isCreated = true;
      const [from, to] = [stream.next, Math.min(this.#revision, stream.next + revisions - 1)];
      stream.next = to + 1;
      const changes = this.history.filter(
        ({ kv }) => kv.modRevision >= from && kv.modRevision <= to,
      );
      stream.listener.changed(changes, to);
    }
  }

  open: WatchTransport["open"] = (_address, { startRevision }, listener) => {
    const stream = { listener, next: startRevision, isCreated: false };
    this.opened++;
    this.streams.add(stream);
    return { requestProgress: () => undefined, close: () => void this.streams.delete(stream) };
  };

  close(): void {
    this.streams.clear();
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
  expect(node.streams.size).toBe(1);

  await behind.next();
  await behind.next();
  expect(node.opened).toBe(2);
  const third = behind.next();
  node.send();

  expect((await third).value?.revision).toBe(3);
  expect(node.opened).toBe(3);
});

test("a revision that is larger than the budget is fetched once for a waiting consumer", async () => {
  const node = new HistoryNode(KB);
  const watch = node.watch();
  const first = watch.next();
  node.write(["a", "b", "c"], 10 * KB);
  node.send();

  const results = [await first, await watch.next(), await watch.next()];

  expect(results.map(({ value }) => value?.key)).toEqual(["a", "b", "c"]);
  expect([node.opened, node.streams.size]).toEqual([1, 1]);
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

  expect(node.streams.size).toBe(1);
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
  for (const { listener } of node.streams) listener.compacted(3);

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
  const [stream] = node.streams;
  if (stream === undefined) return;
  node.streams.delete(stream);
  stream.listener[pick(2) === 0 ? "ended" : "overloaded"]("a fault");
}

async function runRandomly(seed: number): Promise<void> {
  const random = new SeededRandom(seed);
  const pick = (count: number) => below(random, count);
  const node = new HistoryNode((1 + pick(20)) * KB);
  const readers = [0, 1, 2].map(() => new Reader(node));
  for (let step = 0; step < 200; step++) {
    takeRandomStep(node, readers[pick(3)] as Reader, pick);
    await node.time.pass(pick(100));
    expect(node.streams.size).toBeLessThanOrEqual(readers.length);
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
