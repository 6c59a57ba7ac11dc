import type { Clock, EventLoop, Logger, Random } from "@holdfast/base";
import {
  LeaderMonitor,
  NoLeaderError,
  OverloadedError,
  type ReplicaApi,
  ReplicaStoppedError,
} from "@holdfast/replica";
import type { RowLayout } from "@holdfast/state-machine";
import type { ReplicaCalls } from "../call-context.ts";
import type { Identity } from "../identity.ts";
import { FlushQueue } from "./flush-queue.ts";
import { PeerFeed } from "./peer-feed.ts";
import { PrevKvLoader } from "./prev-kv-loader.ts";
import { WatchHistory } from "./watch-history.ts";
import { WatchHub, type WatchHubDeps } from "./watch-hub.ts";
import { WATCH_LIMITS, type WatchLimits, type WatchSink } from "./watch-messages.ts";
import { WatchStream } from "./watch-stream.ts";

export interface WatchCounts {
  readonly streams: number;
  readonly watches: number;
  /** Watches that are behind, so that the node reads their events from disk. */
  readonly behind: number;
  /** Events sent since the start. */
  readonly events: number;
}

export interface WatchDeps extends Pick<WatchHubDeps, "memory"> {
  readonly replica: ReplicaApi;
  readonly calls: Pick<ReplicaCalls, "floor" | "forwarder">;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly random: Random;
  readonly logger: Logger;
  readonly layout: RowLayout;
  /** @default WATCH_LIMITS */
  readonly limits?: Partial<WatchLimits>;
}

export interface WatchOptions {
  readonly requireLeader: boolean;
  /** The client's user while authentication is on. */
  readonly identity?: Identity | undefined;
}

/** The watch streams of a node. */
export class WatchService {
  readonly hub: WatchHub;
  readonly history: WatchHistory;
  readonly feed: PeerFeed;
  readonly #deps: WatchDeps;
  readonly #flushes: FlushQueue;
  readonly #limits: WatchLimits;
  readonly #prevKvs: PrevKvLoader;
  /** Each stream with the function that ends its registration at `#leaderMonitor`. */
  readonly #streams = new Map<WatchStream, () => void>();
  readonly #leaderMonitor: LeaderMonitor;
  #events = 0;
  #isDraining = false;

  constructor(deps: WatchDeps) {
    this.#deps = deps;
    this.#limits = { ...WATCH_LIMITS, ...deps.limits };
    this.#flushes = new FlushQueue(deps.eventLoop, this.#limits.sliceMessages);
    // Registered before the hub: a watch without a permission must not get the events of this call.
    deps.replica.onRevisions(({ isAuthChanged }) => {
      if (isAuthChanged) for (const stream of [...this.#streams.keys()]) stream.checkPermissions();
    });
    const { clock, replica } = deps;
    const history = new WatchHistory({ ...deps, limits: this.#limits });
    this.history = history;
    this.#prevKvs = new PrevKvLoader(history, clock);
    this.hub = new WatchHub({
      ...{ ...deps, history, limits: this.#limits },
      compacted: (revision) => {
        this.#prevKvs.compacted(revision);
        for (const stream of this.#streams.keys()) stream.historyCompacted(revision);
      },
    });
    this.feed = new PeerFeed({
      ...{ ...deps, history, hub: this.hub },
      blocked: () => {
        for (const stream of [...this.#streams.keys()]) stream.delayed();
      },
    });
    this.#leaderMonitor = new LeaderMonitor(
      clock,
      () => replica.status().electionTimeoutMs,
      () => this.#isFed || replica.status().leader !== undefined,
    );
  }

  counts(): WatchCounts {
    const { watchers, watchersBehind } = this.hub;
    const events = this.#events;
    return { streams: this.#streams.size, watches: watchers, behind: watchersBehind, events };
  }

  /**
   * Opens a stream. With `requireLeader` it ends after three election timeouts without a leader, so
   * an election does not end it.
   *
   * @throws {NoLeaderError} if this node is still starting or joining, or if it reaches no quorum
   * and `requireLeader` is set.
   * @throws {OverloadedError} if the node is stopping.
   */
  open(sink: WatchSink, { requireLeader, identity }: WatchOptions): WatchStream {
    if (this.#isDraining)
      throw new OverloadedError("this node is shutting down; connect to another node");
    const { hasJoined, lacksQuorum, notServingReason } = this.#deps.replica.status();
    if (!hasJoined) {
      throw new NoLeaderError(
        `this node is not serving yet: ${notServingReason ?? "it is joining"}`,
      );
    }
    if (requireLeader && lacksQuorum && !this.#isFed)
      throw new NoLeaderError("quorum is unreachable");
    const stream = new WatchStream({
      ...this.#deps,
      hub: this.hub,
      prevKvs: this.#prevKvs,
      flushes: this.#flushes,
      limits: this.#limits,
      sink,
      identity,
      sent: (events) => {
        this.#events += events;
      },
      closed: (closed) => this.#remove(closed),
    });
    const lost = (failure: NoLeaderError): void => stream.failed(failure);
    this.#streams.set(stream, requireLeader ? this.#leaderMonitor.watch(lost) : () => undefined);
    return stream;
  }

  /** Ends all streams. Their clients continue on another node. */
  drain(): void {
    this.#isDraining = true;
    this.#leaderMonitor.stop();
    this.hub.stop();
    this.feed.stop();
    const stopping = new ReplicaStoppedError("this node is shutting down", "not-applied");
    for (const stream of [...this.#streams.keys()]) stream.failed(stopping);
  }

  /** Whether a peer makes up for the lack of a leader. */
  get #isFed(): boolean {
    return this.#deps.calls.forwarder.isActive && !this.feed.isBlocked;
  }

  #remove(stream: WatchStream): void {
    this.#streams.get(stream)?.();
    this.#streams.delete(stream);
  }
}
