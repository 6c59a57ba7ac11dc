import {
  type Clock,
  type EventLoop,
  HoldfastError,
  type Logger,
  messageOf,
  type Revision,
  toByteString,
} from "@holdfast/base";
import type { ReadRejection } from "@holdfast/protocol/commands";
import type { ReplicaApi } from "@holdfast/replica";
import type { HistoryPage } from "@holdfast/state-machine";
import { mayShareAt } from "./pending-events.ts";
import { isTemporary, pauseBeforeRetry } from "./prev-kv-loader.ts";
import { RangeIndex } from "./range-index.ts";
import type { WatchHistory } from "./watch-history.ts";
import type { WatchLimits } from "./watch-messages.ts";
import type { PageDelivery, Watcher } from "./watcher.ts";

export interface CatchUpDeps {
  readonly replica: ReplicaApi;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly logger: Logger;
  readonly history: WatchHistory;
  readonly limits: WatchLimits;
  /**
   * Makes a watch live if the events that it lacks are in memory. Returns whether it is live now.
   */
  tryMakeLive(watcher: Watcher): boolean;
  /** Called when the next events of the watch have been compacted. */
  compacted(watcher: Watcher, compactRevision: Revision): void;
}

/** Watches that get the events that they lack from memory in one event-loop iteration. */
const WATCHES_PER_ITERATION = 16;

/**
 * Reads the history from disk for watches that are behind, page by page, until they are live. All
 * watches whose next events are in a page share it. The watches take turns, so that none waits for
 * another with a long history. A watch whose client does not read its messages causes no disk
 * reads.
 */
export class CatchUp {
  readonly #deps: CatchUpDeps;
  readonly #ranges = new RangeIndex<Watcher>();
  /** The watches that are behind. The next page is for the first one whose stream is not full. */
  readonly #watchers = new Set<Watcher>();
  #isRunning = false;
  #isStopped = false;

  constructor(deps: CatchUpDeps) {
    this.#deps = deps;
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
    this.#deps.eventLoop.defer(() => void this.#run());
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #run(): Promise<void> {
    try {
      let watcher = this.#next();
      for (let served = 1; watcher !== undefined && !this.#isStopped; served++) {
        const lacksEvents = !this.#deps.tryMakeLive(watcher) && !watcher.stream.isFull;
        if (lacksEvents) await this.#readFor(watcher);
        if (lacksEvents || served % WATCHES_PER_ITERATION === 0) await this.#deps.eventLoop.next();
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
    const from = watcher.nextRevision;
    let page: HistoryPage | ReadRejection;
    try {
      page = await this.#deps.history.page(from);
    } catch (error) {
      await this.#readFailed(error);
      return;
    }
    if (page.kind === "history") await this.#deliver(from, page);
    else if (page.reason === "compacted") this.#compacted(page.compactRevision);
  }

  /** Offers a page to all watches whose next events it contains. */
  async #deliver(from: Revision, { events, next }: HistoryPage): Promise<void> {
    const { sliceEvents } = this.#deps.limits;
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
        await this.#deps.eventLoop.next();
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
      this.#deps.tryMakeLive(watcher);
    }
  }

  #compacted(compactRevision: Revision): void {
    for (const watcher of [...this.#watchers]) {
      if (watcher.nextRevision < compactRevision) this.#deps.compacted(watcher, compactRevision);
    }
  }

  /**
   * Pauses before a retry if the node is busy. Otherwise ends the streams of all watches that are
   * behind, or throws an unexpected failure.
   */
  async #readFailed(failure: unknown): Promise<void> {
    if (isTemporary(failure)) return pauseBeforeRetry(this.#deps.clock);
    this.#deps.logger.warn(
      { failure: messageOf(failure) },
      "failed to read history for lagging watches",
    );
    if (!(failure instanceof HoldfastError)) throw failure;
    const streams = new Set(Array.from(this.#watchers, ({ stream }) => stream));
    for (const stream of streams) stream.failed(failure);
  }
}
