import { isDeepStrictEqual } from "node:util";
import { below, type Random, SeededRandom } from "@holdfast/base";
import { chance, pick } from "./requests/draw-fields.ts";
import { drawTxn } from "./requests/draw-txn.ts";
import { drawDeleteRange, drawPut } from "./requests/draw-write.ts";
import { StoreState } from "./requests/store-state.ts";
import { comparable } from "./responses/comparable.ts";
import { excuseOf } from "./responses/known-differences.ts";
import { isFields, plainOf } from "./responses/plain-value.ts";
import type { StorePair } from "./stores/store-pair.ts";
import type { WireRequest } from "./stores/wire-method.ts";
import { drawWatch } from "./watches/draw-watch.ts";
import { lastRevision, WatchesDifferError, WatchPair } from "./watches/watch-pair.ts";
import { WatchRecorder } from "./watches/watch-recorder.ts";

const STREAMS = 3;
const WATCHES_PER_STREAM_MAX = 12;
const EVERYTHING = { key: Buffer.from([0]), range_end: Buffer.from([0]) };
const UNKNOWN_WATCHES = ["-1", "77", "12345"];

export interface WatchComparison {
  readonly seed: number;
  readonly steps: number;
}

export interface WatchReport {
  readonly steps: number;
  readonly watches: number;
  readonly events: number;
  readonly revision: number;
}

/**
 * Makes the same random writes in two new clusters, creates and cancels watches in both, and
 * compares their events. The expected events come from one watch of all keys from the first
 * revision.
 *
 * @throws WatchesDifferError
 */
export async function compareWatches(
  pair: StorePair,
  { seed, steps }: WatchComparison,
): Promise<WatchReport> {
  const comparer = new WatchComparer(pair, seed);
  try {
    for (let step = 0; step < steps; step++) await comparer.step();
    return { steps, ...(await comparer.finish()) };
  } finally {
    comparer.close();
  }
}

class WatchComparer {
  readonly #pair: StorePair;
  readonly #random: Random;
  readonly #all: WatchRecorder;
  readonly #streams: WatchPair[];
  readonly #state: StoreState;
  #watches = 0;

  constructor(pair: StorePair, seed: number) {
    this.#pair = pair;
    this.#random = new SeededRandom(seed);
    this.#state = new StoreState(pair.nodes);
    this.#all = new WatchRecorder(pair.etcd.stream("Watch", "Watch", 0));
    this.#all.ask({ create_request: EVERYTHING });
    this.#streams = Array.from({ length: STREAMS }, () => this.#openStream());
  }

  async step(): Promise<void> {
    if (this.#watches === 0) await this.#all.answer(1, "the watch of everything");
    const kind = below(this.#random, 100);
    const stream = pick(this.#random, this.#streams);
    if (kind < 55) await this.#write();
    else if (kind < 80) await this.#create(stream);
    else if (kind < 90) await this.#cancel(stream);
    else if (kind < 93) await this.#compact();
    else if (kind < 98) await this.#progress(stream);
    else await this.#reopen(stream);
  }

  async finish(): Promise<Omit<WatchReport, "steps">> {
    await this.#compareEvents();
    for (const stream of this.#streams) stream.finish();
    const events = this.#all.eventsOf("0").length;
    return { watches: this.#watches, events, revision: this.#state.revision };
  }

  close(): void {
    this.#all.close();
    for (const stream of this.#streams) stream.close();
  }

  #openStream(): WatchPair {
    return new WatchPair(this.#pair, below(this.#random, this.#pair.nodes));
  }

  async #write(): Promise<void> {
    const random = this.#random;
    const kind = below(random, 10);
    if (kind < 6) await this.#callBoth({ method: "Put", request: drawPut(random) });
    else if (kind < 8)
      await this.#callBoth({ method: "DeleteRange", request: drawDeleteRange(random) });
    else await this.#callBoth({ method: "Txn", request: drawTxn(random, this.#state) });
  }

  async #create(stream: WatchPair): Promise<void> {
    if (stream.watches.length >= WATCHES_PER_STREAM_MAX) return;
    this.#watches += 1;
    await this.#catchUp(stream);
    await stream.create(drawWatch(this.#random, this.#state), this.#state.compacted);
  }

  async #cancel(stream: WatchPair): Promise<void> {
    await this.#compareEvents();
    const { watches } = stream;
    const isUnknown = watches.length === 0 || chance(this.#random, 10);
    await this.#catchUp(stream);
    await stream.cancel(pick(this.#random, isUnknown ? UNKNOWN_WATCHES : watches));
  }

  /** Compacts when all watches have caught up, so that none of them misses events. */
  async #compact(): Promise<void> {
    await this.#compareEvents();
    const { revision, compacted } = this.#state;
    const to = compacted + 1 + below(this.#random, Math.max(1, revision - compacted));
    if (to > Math.min(revision, ...this.#streams.map(({ compactable }) => compactable))) return;
    if (!this.#state.mayCompact(to)) return;
    await this.#callBoth({ method: "Compact", request: { revision: String(to) } });
  }

  async #progress(stream: WatchPair): Promise<void> {
    await this.#compareEvents();
    await this.#catchUp(stream);
    await stream.progress(this.#state.revision);
  }

  async #reopen(stream: WatchPair): Promise<void> {
    await this.#compareEvents();
    stream.finish();
    stream.close();
    this.#streams[this.#streams.indexOf(stream)] = this.#openStream();
  }

  /** Reads on the stream's node in both clusters, so that these nodes know all writes. */
  async #catchUp({ node }: WatchPair): Promise<void> {
    if (this.#pair.nodes === 1) return;
    const asked = { method: "Range", request: { key: Buffer.from("a") } } as const;
    await Promise.all([this.#pair.etcd.call(asked, node), this.#pair.holdfast.call(asked, node)]);
  }

  async #compareEvents(): Promise<void> {
    const { revision } = this.#state;
    const isCaughtUp = (): true | undefined =>
      revision === 1 || lastRevision(this.#all.eventsOf("0")) >= revision ? true : undefined;
    await this.#all.wait(isCaughtUp, `all events up to revision ${revision}`);
    const all = this.#all.eventsOf("0").filter(isFields);
    for (const stream of this.#streams) await stream.compareEvents(all);
  }

  async #callBoth(asked: WireRequest): Promise<void> {
    const node = below(this.#random, this.#pair.nodes);
    const [etcd, holdfast] = await Promise.all([
      this.#pair.etcd.call(asked, node),
      this.#pair.holdfast.call(asked, node),
    ]);
    const compared = [comparable(etcd, asked), comparable(holdfast, asked)] as const;
    if (!isDeepStrictEqual(...compared) && excuseOf({ asked, etcd, holdfast }) === undefined)
      throw new WatchesDifferError(JSON.stringify(plainOf(asked.request)), ...compared);
    this.#state.record(asked, etcd);
  }
}
