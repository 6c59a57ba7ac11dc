import type { Clock, Revision } from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";
import { Backoff } from "../connection/backoff.ts";
import { clusterChangedError } from "../connection/cluster-identity.ts";
import type { SessionClient } from "../connection/session-client.ts";
import type { StreamedWatch } from "./shared-stream.ts";
import { WatchBudget } from "./watch-budget.ts";
import { type RouterParts, type WatchDeps, WatchRouter } from "./watch-router.ts";
import type { WatchFailure } from "./watch-transport.ts";

/**
 * The size of the requests that create the watches of one stream. It fits into the 1 MiB that nginx
 * allows for a stream. A larger watch, which a node may answer by ending the stream, gets its own.
 */
const STREAM_BYTES_MAX: number = 512 * 1024;
/** The size of such a request without its keys. */
const REQUEST_OVERHEAD_BYTES = 32;
/** A lane opens a further stream to escape slow nodes only while fewer than this have room. */
const SLOW_STREAMS_MAX = 3;
/** Each busy watch gets its own stream until there are this many. Further ones share them. */
export const BUSY_STREAMS_MAX = 8;

/**
 * Only watches of one lane share a stream. While a watch catches up, it fills its stream and delays
 * the stream's progress notifications.
 *
 * - `current`: it starts at the store's revision.
 * - `sink`: it feeds a mirror or a lock queue. Mirrors often ask for progress, and each response
 *   visits all watches of the stream.
 * - `positioned`: it starts at a given revision, which may be old.
 * - `slow`: its consumer has fallen so far behind that it had to drop changes.
 * - `busy`: it has received so much that it may fall behind on its node.
 */
export type Lane = "current" | "sink" | "positioned" | "slow" | "busy";

/** A watch, as the pool sees it. */
export interface PooledWatch extends StreamedWatch {
  readonly keyBytes: number;
  lane(): Lane;
  /** Whether a node has ever accepted it. */
  hasStarted(): boolean;
  /** Ends the watch, which then removes itself from the pool. So does {@link fail}. */
  compacted(compactRevision: Revision): void;
  fail(failure: RequestError): void;
}

/** Watches that share a stream. */
interface Group {
  lane: Lane;
  readonly router: WatchRouter<PooledWatch>;
  requestBytes: number;
}

/** Distributes the watches of a client over a few streams (decision 88). */
export class WatchPool {
  readonly budget: WatchBudget;
  readonly clock: Clock;
  readonly session: SessionClient | undefined;
  readonly #deps: WatchDeps;
  readonly #parts: RouterParts;
  readonly #groups = new Set<Group>();
  readonly #groupOf = new Map<PooledWatch, Group>();
  /** The full nodes that have rejected a watch in its present round. */
  readonly #rejections = new Map<PooledWatch, readonly string[]>();
  /** Started watches for which no node has room. They wait for one backoff together. */
  readonly #waiting = new Set<PooledWatch>();
  readonly #backoff: Backoff;
  #pause: AbortController | undefined;
  /** Without a session: the first cluster that has responded, and the last node. */
  #firstClusterId: number | undefined;
  #lastAddress = "";

  constructor(deps: WatchDeps, parts: RouterParts) {
    this.#deps = deps;
    this.#parts = parts;
    this.clock = deps.clock;
    this.session = parts.session;
    this.budget = new WatchBudget(parts.limits.watchBytesMax);
    this.#backoff = new Backoff(deps, "a watch");
  }

  /** The cluster that serves the watches. */
  get clusterId(): number {
    return this.session?.cluster.id ?? this.#firstClusterId ?? 0;
  }

  /** Keeps the watch on a node until {@link remove}. */
  add(watch: PooledWatch): void {
    const rejectedBy = this.#rejections.get(watch) ?? [];
    const group = this.#findGroup(watch, rejectedBy) ?? this.#openGroup(watch.lane(), rejectedBy);
    this.#groupOf.set(watch, group);
    group.requestBytes += requestBytesOf(watch);
    group.router.add(watch);
  }

  remove(watch: PooledWatch): void {
    this.#rejections.delete(watch);
    if (this.#waiting.delete(watch) && this.#waiting.size === 0) {
      this.#pause?.abort("no watch is waiting");
      this.#pause = undefined;
    }
    const group = this.#groupOf.get(watch);
    if (group === undefined) return;
    this.#groupOf.delete(watch);
    group.requestBytes -= requestBytesOf(watch);
    if (group.router.watches.size > 1) return group.router.remove(watch);
    this.#groups.delete(group);
    group.router.stop();
  }

  /** Call this when the watch has entered the lane `busy`. */
  isolate(watch: PooledWatch): void {
    const group = this.#groupOf.get(watch);
    if (group === undefined) return;
    // A watch that is alone keeps its stream, so the node sends nothing twice.
    if (group.router.watches.size === 1 && this.#mayAddBusyStream) group.lane = "busy";
    else this.#move(watch);
  }

  get #mayAddBusyStream(): boolean {
    return [...this.#groups].filter(({ lane }) => lane === "busy").length < BUSY_STREAMS_MAX;
  }

  requestProgress(watch: PooledWatch): void {
    this.#groupOf.get(watch)?.router.requestProgress();
  }

  #findGroup(watch: PooledWatch, rejectedBy: readonly string[]): Group | undefined {
    const lane = watch.lane();
    if (lane === "busy" && this.#mayAddBusyStream) return undefined;
    const bytesMax = STREAM_BYTES_MAX - requestBytesOf(watch);
    const slow: Group[] = [];
    for (const group of this.#groups) {
      if (group.lane !== lane || group.requestBytes > bytesMax) continue;
      const { address, hasStaleLogin } = group.router;
      if (hasStaleLogin || rejectedBy.includes(address)) continue;
      if (this.session?.slowNodes.isAvoided(address) !== true) return group;
      slow.push(group);
    }
    return slow.length < SLOW_STREAMS_MAX ? undefined : slow[0];
  }

  #openGroup(lane: Lane, rejectedBy: readonly string[]): Group {
    const start =
      this.session === undefined
        ? Math.max(0, this.#parts.knownAddresses().indexOf(this.#lastAddress))
        : this.#deps.random.uint32();
    const router: Group["router"] = new WatchRouter(
      this.#deps,
      { ...this.#parts, start, rejectedBy },
      {
        acceptsCluster: (address, clusterId) => this.#acceptsCluster(address, clusterId),
        created: (watch, isFirst) => {
          this.#rejections.delete(watch);
          this.#lastAddress = router.address;
          if (isFirst) this.#replaceStaleLogins(group);
        },
        canceled: (watch, failure) => this.#canceled(watch, router.address, failure),
        failed: (failure) => {
          for (const watch of [...router.watches]) watch.fail(failure);
        },
      },
    );
    const group: Group = { lane, router, requestBytes: 0 };
    this.#groups.add(group);
    return group;
  }

  #acceptsCluster(address: string, clusterId: number): boolean {
    if (this.session !== undefined)
      return this.session.cluster.check(address, clusterId) === undefined;
    this.#firstClusterId ??= clusterId;
    if (clusterId === this.#firstClusterId) return true;
    for (const watch of [...this.#groupOf.keys()]) watch.fail(clusterChangedError(address));
    return false;
  }

  /**
   * Each expired token would otherwise leave a stream behind. The watches move only after a new
   * login has worked, because on their old stream they outlast a change of the password.
   */
  #replaceStaleLogins(loggedIn: Group): void {
    for (const group of [...this.#groups]) {
      if (group === loggedIn || group.lane !== loggedIn.lane || !group.router.hasStaleLogin)
        continue;
      for (const watch of [...group.router.watches]) this.#move(watch);
    }
  }

  #move(watch: PooledWatch): void {
    this.remove(watch);
    this.add(watch);
  }

  #canceled(watch: PooledWatch, address: string, failure: WatchFailure): void {
    switch (failure.kind) {
      case "compacted":
        return watch.compacted(failure.compactRevision);
      case "rejected":
        return watch.fail(failure.errorFor?.(watch.request()) ?? rejectedError(failure.reason));
      case "stale-login":
        return this.#move(watch);
      case "full":
        return this.#rejectedByFullNode(watch, address, failure.reason);
    }
  }

  /**
   * After a whole round, a new watch fails. A started one waits, because it must outlast the
   * failure of a node.
   */
  #rejectedByFullNode(watch: PooledWatch, address: string, reason: string): void {
    const rejectedBy = [...(this.#rejections.get(watch) ?? []), address];
    this.remove(watch);
    if (rejectedBy.length < this.#parts.knownAddresses().length) {
      this.#rejections.set(watch, rejectedBy);
      return this.add(watch);
    }
    const message = `no node has room for another watch; mirrors, locks and elections need one too; close unused watches in any client, or replace watches of single keys with one of a prefix: ${reason}`;
    if (!watch.hasStarted()) return watch.fail(rejectedError(message));
    this.#waiting.add(watch);
    if (this.#pause === undefined) void this.#retryWaiting(message);
  }

  async #retryWaiting(message: string): Promise<void> {
    this.#pause = new AbortController();
    const { signal } = this.#pause;
    const failure = new RequestError({ ...rejected("OVERLOADED", message), retryable: true });
    await this.#backoff.after(failure, signal);
    if (signal.aborted) return;
    for (const watch of [...this.#waiting]) this.#move(watch);
  }
}

function requestBytesOf({ keyBytes }: PooledWatch): number {
  return REQUEST_OVERHEAD_BYTES + keyBytes;
}

function rejectedError(reason: string): RequestError {
  return new RequestError(rejected("WATCH_REFUSED", reason));
}
