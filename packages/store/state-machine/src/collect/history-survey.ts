import {
  type ByteString,
  below,
  needRows,
  type Random,
  type Revision,
  type Steps,
} from "@holdfast/base";
import { BlockTable, readBlockEvent, rowBytesOf } from "../rows/block.ts";
import { blockKey, type EventReference, type RowLayout } from "../rows/row-layout.ts";
import { historyGarbage } from "./garbage.ts";

/** A survey reads at most this many obsolete versions, and as many current ones. */
const SAMPLES_MAX = 256;

export interface CompactionEstimate {
  readonly revision: Revision;
  /** The share of the state that compacting to `revision` frees, from 0 to 1. */
  readonly freedShare: number;
}

interface Sample {
  readonly event: EventReference;
  readonly releasedAt: Revision;
  /** The size of all versions that this sample represents; `undefined` until it is read. */
  bytes?: number;
}

/**
 * Estimates how much space a compaction would free, from a random sample of the stored versions
 * (decision 16). It works with shares, because compression makes sizes on disk unpredictable.
 */
export class HistorySurvey {
  readonly #layout: RowLayout;
  readonly #bounds: { readonly collected: Revision; readonly compactRevision: Revision };
  readonly #obsolete: Reservoir;
  readonly #live: Reservoir;
  #resume: ByteString | undefined;
  #lastReleasedAt: Revision = 0;

  /** Considers compactions after the revision `after`, up to and including `upTo`. */
  constructor(
    layout: RowLayout,
    random: Random,
    range: Readonly<Record<"after" | "upTo", Revision>>,
  ) {
    this.#layout = layout;
    this.#bounds = { collected: range.after, compactRevision: range.upTo };
    this.#obsolete = new Reservoir(random);
    this.#live = new Reservoir(random);
    this.#resume = layout.currentPrefix;
  }

  /** Reads one page or one sample, from any view of the state. Returns false when it is done. */
  *advance(): Steps<boolean> {
    if (this.#resume !== undefined) {
      const page = yield* historyGarbage(this.#layout, this.#resume, this.#bounds);
      for (const event of page.live) this.#live.add(event, Number.POSITIVE_INFINITY);
      for (const [at, releasedAt] of page.releasedAt.entries()) {
        this.#obsolete.add(page.events[at] as EventReference, releasedAt);
        this.#lastReleasedAt = Math.max(this.#lastReleasedAt, releasedAt);
      }
      this.#resume = page.resume;
      return true;
    }
    if (this.#obsolete.count === 0) return false;
    for (const { samples, count } of [this.#obsolete, this.#live]) {
      const sample = samples.find(({ bytes }) => bytes === undefined);
      if (sample === undefined) continue;
      sample.bytes = ((yield* this.#bytesOf(sample.event)) * count) / samples.length;
      return true;
    }
    return false;
  }

  /**
   * The smallest compaction that frees `share` of the state, or else all obsolete versions.
   * Returns `undefined` if there are none.
   */
  compactionFor(share: number): CompactionEstimate | undefined {
    if (this.#lastReleasedAt <= Math.max(0, this.#bounds.collected)) return undefined;
    const obsolete = this.#obsolete.samples.toSorted((a, b) => a.releasedAt - b.releasedAt);
    const total = [...obsolete, ...this.#live.samples].reduce(
      (sum, { bytes = 0 }) => sum + bytes,
      1,
    );
    let freedShare = 0;
    for (const { releasedAt, bytes = 0 } of obsolete) {
      freedShare += bytes / total;
      if (freedShare >= share) return { revision: releasedAt, freedShare };
    }
    return { revision: this.#lastReleasedAt, freedShare };
  }

  /** Returns 0 if a concurrent compaction has removed the version. */
  *#bytesOf(event: EventReference): Steps<number> {
    const [block] = yield* needRows([blockKey(this.#layout, event)]);
    if (block === undefined) return 0;
    const table = new BlockTable(block);
    if (event.ordinal >= table.count || table.isGarbageCollected(event.ordinal)) return 0;
    return rowBytesOf(readBlockEvent(event, block, event.ordinal));
  }
}

/** A uniform sample of a stream (Vitter, 1985, algorithm R). */
class Reservoir {
  readonly samples: Sample[] = [];
  count = 0;
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  add({ blockRevision, blockSub, ordinal }: EventReference, releasedAt: Revision): void {
    const at = this.count < SAMPLES_MAX ? this.count : below(this.#random, this.count + 1);
    this.count++;
    if (at < SAMPLES_MAX)
      this.samples[at] = { event: { blockRevision, blockSub, ordinal }, releasedAt };
  }
}
