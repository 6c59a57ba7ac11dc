import { backoffMs, type Clock, HoldfastError, type Millis, RepeatedTask } from "@holdfast/base";
import { NoLeaderError, type ReplicaApi } from "@holdfast/replica";
import type { HistoryPage } from "@holdfast/state-machine";
import type { ReplicaCalls } from "../call-context.ts";
import {
  authVersionOf,
  type HistoryRequest,
  type HistoryResponse,
  wireEvent,
} from "../forwarding/forwarded-requests.ts";
import { STEP_MS_MAX } from "../forwarding/request-forwarder.ts";
import type { WatchHistory } from "./watch-history.ts";
import type { WatchHub } from "./watch-hub.ts";
import { weightOf } from "./watch-messages.ts";

interface PeerFeedDeps {
  readonly replica: ReplicaApi;
  readonly calls: Pick<ReplicaCalls, "floor">;
  readonly clock: Clock;
  readonly hub: WatchHub;
  readonly history: WatchHistory;
  /** Called after each failed request. */
  blocked(): void;
}

/** The pause between two requests, in ms. Without watches, only the latest revision matters. */
const PAUSE_MS = { watched: 5, unwatched: 100 };
/** The pause after a failed request doubles from the first value to the second, in ms. */
const RETRY_MS = { first: 100, max: 1_000 };
/** How long a peer waits for the next revision before it sends an empty page, in ms. */
const POLL_MS: Millis = STEP_MS_MAX / 2;
/** A page is never split inside a revision. Watches wait for the local replica at a larger one. */
export const FEED_PAGE_BYTES_MAX: number = 8 * 1024 * 1024;

/**
 * Feeds the hub from a peer while the local replica is stale: one feed for all watches. The hub
 * takes each revision from whichever source has it first, so a switch needs no coordination
 * (decision 86).
 */
export class PeerFeed {
  readonly #deps: PeerFeedDeps;
  readonly #task: RepeatedTask;
  #isWanted = false;
  #failures = 0;
  /** The start of the last page that was too large to serve, so that it is not read again. */
  #tooLargeFrom = 0;

  constructor(deps: PeerFeedDeps) {
    this.#deps = deps;
    this.#task = new RepeatedTask(deps.clock, () => this.#poll());
  }

  /**
   * Whether no peer supplies the next revision: it is compacted or too large, the users have
   * changed, or the peers run an older version.
   */
  get isBlocked(): boolean {
    return this.#isWanted && this.#failures > 0;
  }

  follow(isWanted: boolean): void {
    if (isWanted === this.#isWanted) return;
    this.#isWanted = isWanted;
    this.#failures = 0;
    if (isWanted) this.#task.wake();
  }

  stop(): void {
    void this.#task.stop();
  }

  /** Serves a request of another member from the local replica. */
  async serve({ from, purpose, authVersion }: HistoryRequest): Promise<HistoryResponse> {
    const { replica, calls, clock } = this.#deps;
    await calls.floor.untilChange(from, clock.now() + POLL_MS);
    const { applied } = calls.floor;
    const isEmpty = purpose === "revision" || from > applied;
    if (!isEmpty && from === this.#tooLargeFrom) throw tooLarge();
    const page: HistoryResponse = isEmpty
      ? { kind: "history", events: [], next: Math.max(from, applied + 1) }
      : await this.#page(from, purpose);
    // Checked after the read, because the sender may show these events to any of its watches.
    if (authVersion !== authVersionOf(replica.auth))
      throw new NoLeaderError("the members have different users or roles");
    if (page.kind === "compacted") return page;
    if (page.events.reduce((sum, event) => sum + weightOf(event), 0) <= FEED_PAGE_BYTES_MAX)
      return { ...page, events: page.events.map((event) => wireEvent(event)) };
    this.#tooLargeFrom = from;
    throw tooLarge();
  }

  async #page(from: number, purpose: HistoryRequest["purpose"]): Promise<HistoryResponse> {
    const { replica, hub, history } = this.#deps;
    // Live watches must not depend on history that a compaction has removed meanwhile.
    const recent = purpose === "live" ? hub.recentPage(from) : undefined;
    if (recent !== undefined) return recent;
    const page = await history.page(from);
    const { compactRevision } = replica.status();
    // The compacted revision itself may have lost some of its events.
    const isComplete = purpose !== "live" || from > compactRevision;
    return page.kind === "history" && isComplete ? page : { kind: "compacted", compactRevision };
  }

  async #poll(): Promise<Millis | undefined> {
    if (!this.#isWanted) return undefined;
    const { hub } = this.#deps;
    const isWatched = hub.watchers > 0;
    const page = await this.#nextPage(isWatched);
    if (page === undefined) {
      const pauseMs = backoffMs(this.#failures++, RETRY_MS.first, RETRY_MS.max);
      this.#deps.blocked();
      return pauseMs;
    }
    this.#failures = 0;
    if (isWatched) hub.received(page);
    else hub.skipTo(page.next - 1);
    return hub.watchers > 0 ? PAUSE_MS.watched : PAUSE_MS.unwatched;
  }

  /** After a compaction on the peer, the watches wait for the local replica, which has the log. */
  async #nextPage(isWatched: boolean): Promise<HistoryPage | undefined> {
    const { hub, history } = this.#deps;
    try {
      const page = await history.fromPeer(hub.revision + 1, isWatched ? "live" : "revision");
      return page.kind === "history" ? page : undefined;
    } catch (error) {
      if (error instanceof HoldfastError) return undefined;
      throw error;
    }
  }
}

function tooLarge(): NoLeaderError {
  return new NoLeaderError(`a revision exceeds ${FEED_PAGE_BYTES_MAX} bytes`);
}
