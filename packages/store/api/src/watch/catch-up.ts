import {
  type Clock,
  type EventLoop,
  HoldfastError,
  type Logger,
  messageOf,
  type Revision,
  toByteString,
} from "@holdfast/base";
import type { ReadRefusal } from "@holdfast/protocol/commands";
import type { ReplicaApi } from "@holdfast/replica";
import { type HistoryPage, historyPageSteps, type RowLayout } from "@holdfast/state-machine";
import { mayShareAt } from "./pending-events.ts";
import { isTemporary, pauseBeforeRetry } from "./prev-kv-loader.ts";
import { RangeIndex } from "./range-index.ts";
import type { WatchLimits } from "./watch-messages.ts";
import type { PageDelivery, Watcher } from "./watcher.ts";

export interface CatchUpParts {
  readonly replica: ReplicaApi;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly logger: Logger;
  readonly layout: RowLayout;
  readonly limits: WatchLimits;
  /**
   * Makes a watch live if the events that it lacks are in memory. Returns whether it is live now.
   */
  tryMakeLive(watcher: Watcher): boolean;
  /** Called when the next events of the watch have been compacted. */
  compacted(watcher: Watcher, compactRevision: Revision): void;
}

const READ_MS = 10_000;
/** Watches that get the events that they lack from memory in one event-loop iteration. */
const WATCHES_PER_ITERATION = 16;

/**
 * Reads the history from disk for watches that are behind, page by page, until they are live. All
 * watches whose next events are in a page share it. The watches take turns, so that none waits for
 * another with a long history. A watch whose client does not read its messages causes no disk
 * reads.
 */
export class CatchUp {
  readonly #parts: CatchUpParts;
  readonly #ranges = new RangeIndex<Watcher>();
  /** The watches that are behind. The next page is for the first one whose stream is not full. */
  readonly #watchers = new Set<Watcher>();
  #isRunning = false;
  #isStopped = false;

  constructor(parts: CatchUpParts) {
    this.#parts = parts;
  }

  get count(): number {
    return this.#watchers.size;
  }

  add(watcher: Watcher): void {
    watcher.state = "behind";
    this.#watchers.add(watcher);
    this.#ranges.add(watcher.range, watcher);
    this.resume();
  }

  remove(watcher: Watcher): void {
    this.#watchers.delete(watcher);
    this.#ranges.remove(watcher.range, watcher);
  }

  /** Continues if a watch can take events. */
  resume(): void {
    if (this.#isRunning || this.#isStopped) return;
    this.#isRunning = true;
    this.#parts.eventLoop.defer(() => void this.#run());
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #run(): Promise<void> {
    try {
      let watcher = this.#next();
      for (let served = 1; watcher !== undefined && !this.#isStopped; served++) {
        const lacksEvents = !this.#parts.tryMakeLive(watcher) && !watcher.stream.isFull;
        if (lacksEvents) await this.#readFor(watcher);
        if (lacksEvents || served % WATCHES_PER_ITERATION === 0) await this.#parts.eventLoop.next();
        watcher = this.#next();
      }
    } finally {
      this.#isRunning = false;
    }
  }

  #next(): Watcher | undefined {
    for (const watcher of this.#watchers) if (!watcher.stream.isFull) return watcher;
    return undefined;
  }

  async #readFor(watcher: Watcher): Promise<void> {
    const { layout, limits } = this.#parts;
    const from = watcher.nextRevision;
    const pageLimits = { events: limits.pageEvents, bytes: limits.pageBytes };
    let page: HistoryPage | ReadRefusal;
    try {
      page = await this.#parts.replica.read(
        (point) => historyPageSteps(from, point, { layout, limits: pageLimits }),
        { linearizable: false, request: undefined, deadline: this.#parts.clock.now() + READ_MS },
      );
    } catch (failure) {
      await this.#readFailed(failure);
      return;
    }
    if (page.kind === "history") await this.#deliver(from, page);
    else if (page.reason === "compacted") this.#compacted(page.compactRevision);
  }

  /** Offers a page to all watches whose next events it contains. */
  async #deliver(from: Revision, { events, next }: HistoryPage): Promise<void> {
    const { sliceEvents } = this.#parts.limits;
    const page: PageDelivery = { splitRevision: undefined };
    const receivers = new Set<Watcher>();
    for (const watcher of this.#watchers) {
      if (watcher.nextRevision < from || watcher.nextRevision >= next) continue;
      watcher.page = page;
      receivers.add(watcher);
    }
    for (const [at, event] of events.entries()) {
      if (at > 0 && at % sliceEvents === 0) {
        const { modRevision } = event;
        const isSplit = events[at - 1]?.modRevision === modRevision;
        page.splitRevision = isSplit ? modRevision : undefined;
        await this.#parts.eventLoop.next();
      }
      const mayShare = mayShareAt(events, at);
      this.#ranges.visit(toByteString(event.key), (watcher) => {
        if (!receivers.has(watcher) || watcher.offer(event, mayShare)) return;
        watcher.nextRevision = event.modRevision;
        receivers.delete(watcher);
      });
    }
    page.splitRevision = undefined;
    for (const watcher of receivers) {
      watcher.stream.pageEnded();
      if (watcher.state !== "behind") continue;
      watcher.nextRevision = next;
      // Moves the watch to the end of the queue.
      this.#watchers.delete(watcher);
      this.#watchers.add(watcher);
      this.#parts.tryMakeLive(watcher);
    }
  }

  #compacted(compactRevision: Revision): void {
    for (const watcher of [...this.#watchers]) {
      if (watcher.nextRevision < compactRevision) this.#parts.compacted(watcher, compactRevision);
    }
  }

  /**
   * Pauses before a retry if the node is busy. Otherwise ends the streams of all watches that are
   * behind, or throws an unexpected failure.
   */
  async #readFailed(failure: unknown): Promise<void> {
    if (isTemporary(failure)) return pauseBeforeRetry(this.#parts.clock);
    this.#parts.logger.warn(
      { failure: messageOf(failure) },
      "could not read the history for watches that are behind",
    );
    if (!(failure instanceof HoldfastError)) throw failure;
    const streams = new Set(Array.from(this.#watchers, ({ stream }) => stream));
    for (const stream of streams) stream.failed(failure);
  }
}
