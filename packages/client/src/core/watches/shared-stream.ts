import type { Cancel, Clock, Revision } from "@holdfast/protocol/runtime";
import type {
  ReportedChange,
  StreamEndListener,
  WatchFailure,
  WatchRequest,
  WatchStream,
  WatchTransport,
} from "./watch-transport.ts";

/** A stream sends further watches only when the node has answered half of this many. */
export const UNANSWERED_MAX = 256;
/**
 * The pause after a progress request, in ms for each watch. The response updates every watch, so
 * many mirrors that each ask would otherwise cause quadratic work.
 */
const PROGRESS_PAUSE_MS_PER_WATCH = 0.002;

/** A watch, as its stream sees it. */
export interface StreamedWatch {
  /** The request that starts at the watch's present position. */
  request(): WatchRequest;
  /** Whether its start may be far in the future, and not only ahead of a node that lags. */
  mayBeAhead(): boolean;
  created(revision: Revision): void;
  /** Takes whole revisions. The node has now reported all changes up to `revision`. */
  changed(changes: readonly ReportedChange[], revision: Revision): void;
}

export interface SharedStreamOwner<Watch> extends StreamEndListener {
  /**
   * The watches with which the stream begins. It takes them from this live set as the node answers,
   * so an attempt on a node that is down costs the same for any number of watches.
   */
  readonly watches: ReadonlySet<Watch>;
  acceptsCluster(clusterId: number): boolean;
  /** Called before the watch learns that the node has accepted it. */
  created(watch: Watch): void;
  /** Called when the node has rejected or ended a watch. It has left the stream. */
  canceled(watch: Watch, failure: WatchFailure): void;
  /** Called before the watches get a response, which may be a progress notification. */
  received(scope: "changes" | "progress of one" | "progress of all"): void;
}

/** One request for a watch, and the node's watch that results from it. */
interface Subscription<Watch> {
  readonly watch: Watch;
  /** Replaces a start in the future. The watch drops the changes before its own start. */
  readonly earlyStart: Revision | undefined;
  id: number | undefined;
  /** Changes of a revision that continues in the next response. */
  incomplete: ReportedChange[] | undefined;
}

const NO_CHANGES: readonly ReportedChange[] = Object.freeze([]);

/** Multiplexes watches on one stream to one node. It never waits for a consumer. */
export class SharedStream<Watch extends StreamedWatch> {
  readonly #clock: Clock;
  readonly #owner: SharedStreamOwner<Watch>;
  readonly #stream: WatchStream;
  readonly #subscriptions = new Map<Watch, Subscription<Watch>>();
  /** The rest of the first watches. Later ones, such as that of a lock, go before them. */
  #backlog: Iterator<Watch, undefined> | undefined;
  readonly #unsent = new Set<Subscription<Watch>>();
  /** Oldest first, which is the order of the node's answers. Includes removed watches. */
  readonly #unanswered: Subscription<Watch>[] = [];
  readonly #accepted = new Map<number, Subscription<Watch>>();
  #isProgressWanted = false;
  #cancelPause: Cancel | undefined;

  constructor(
    { clock, transport }: { readonly clock: Clock; readonly transport: WatchTransport },
    address: string,
    owner: SharedStreamOwner<Watch>,
  ) {
    this.#clock = clock;
    this.#owner = owner;
    this.#stream = transport.open(address, {
      acceptsCluster: owner.acceptsCluster,
      ended: owner.ended,
      notLoggedIn: owner.notLoggedIn,
      failed: owner.failed,
      created: (id, revision) => this.#created(id, revision),
      rejected: (failure) => this.#canceled(this.#takeUnanswered(), failure),
      changed: (id, changes, revision) => this.#changed(id, changes, revision),
      progressed: (revision) => this.#progressed(revision),
      canceled: (id, failure) => this.#canceled(this.#accepted.get(id), failure),
    });
    this.#backlog = owner.watches.values();
    this.#sendMore();
  }

  add(watch: Watch, earlyStart?: Revision): void {
    const subscription = this.#subscribe(watch, earlyStart);
    if (this.#unsent.size === 0 && this.#unanswered.length < UNANSWERED_MAX)
      this.#send(subscription);
    else this.#unsent.add(subscription);
  }

  remove(watch: Watch): void {
    const id = this.#forget(watch);
    if (id !== undefined) this.#stream.cancel(id);
  }

  /** The response covers all watches that were added before this call. */
  requestProgress(): void {
    this.#isProgressWanted = true;
    this.#askForProgress();
  }

  close(): void {
    this.#cancelPause?.();
    this.#isProgressWanted = false;
    this.#subscriptions.clear();
    this.#backlog = undefined;
    this.#unsent.clear();
    this.#accepted.clear();
    this.#stream.close();
  }

  #subscribe(watch: Watch, earlyStart?: Revision): Subscription<Watch> {
    const subscription = { watch, earlyStart, id: undefined, incomplete: undefined };
    this.#subscriptions.set(watch, subscription);
    return subscription;
  }

  /** Returns the watch's id, if the node has accepted it. */
  #forget(watch: Watch): number | undefined {
    const subscription = this.#subscriptions.get(watch);
    if (subscription === undefined) return undefined;
    this.#subscriptions.delete(watch);
    this.#unsent.delete(subscription);
    if (subscription.id !== undefined) this.#accepted.delete(subscription.id);
    return subscription.id;
  }

  #isCurrent(subscription: Subscription<Watch>): boolean {
    return this.#subscriptions.get(subscription.watch) === subscription;
  }

  #send(subscription: Subscription<Watch>): void {
    const { watch, earlyStart: startRevision } = subscription;
    this.#unanswered.push(subscription);
    const request = watch.request();
    this.#stream.create(startRevision === undefined ? request : { ...request, startRevision });
  }

  /** Returns `undefined` if the watch was removed while its request was in flight. */
  #takeUnanswered(): Subscription<Watch> | undefined {
    const answered = this.#unanswered.shift();
    if (this.#unanswered.length <= UNANSWERED_MAX / 2) this.#sendMore();
    return answered !== undefined && this.#isCurrent(answered) ? answered : undefined;
  }

  #sendMore(): void {
    for (const subscription of this.#unsent) {
      if (this.#unanswered.length >= UNANSWERED_MAX) break;
      this.#unsent.delete(subscription);
      this.#send(subscription);
    }
    while (this.#backlog !== undefined && this.#unanswered.length < UNANSWERED_MAX) {
      const { value: watch } = this.#backlog.next();
      if (watch === undefined) this.#backlog = undefined;
      else if (!this.#subscriptions.has(watch)) this.#send(this.#subscribe(watch));
    }
    this.#askForProgress();
  }

  #askForProgress(): void {
    if (!this.#isProgressWanted || this.#cancelPause !== undefined) return;
    if (this.#backlog !== undefined || this.#unsent.size > 0) return;
    this.#isProgressWanted = false;
    this.#stream.requestProgress();
    const pauseMs = Math.floor(this.#subscriptions.size * PROGRESS_PAUSE_MS_PER_WATCH);
    if (pauseMs === 0) return;
    this.#cancelPause = this.#clock.timer(pauseMs, () => {
      this.#cancelPause = undefined;
      this.#askForProgress();
    });
  }

  #created(id: number, revision: Revision): void {
    const subscription = this.#takeUnanswered();
    if (subscription === undefined) return this.#stream.cancel(id);
    const { watch, earlyStart } = subscription;
    subscription.id = id;
    this.#accepted.set(id, subscription);
    // A watch that waits for a future revision would block the progress notifications of all.
    const isAhead = watch.mayBeAhead() && watch.request().startRevision > revision + 1;
    if (isAhead && earlyStart === undefined) {
      this.remove(watch);
      this.add(watch, revision + 1);
    }
    this.#owner.created(watch);
    watch.created(revision);
  }

  #canceled(subscription: Subscription<Watch> | undefined, failure: WatchFailure): void {
    if (subscription === undefined) return;
    const { watch, earlyStart } = subscription;
    this.#forget(watch);
    const hasLostNothing =
      earlyStart !== undefined &&
      failure.kind === "compacted" &&
      failure.compactRevision <= watch.request().startRevision;
    if (hasLostNothing) this.add(watch);
    else this.#owner.canceled(watch, failure);
  }

  /**
   * Reports the changes of a revision when all of them have arrived. If the stream breaks earlier,
   * the next node sends them again.
   */
  #changed(id: number, part: readonly ReportedChange[], revision: Revision | undefined): void {
    const subscription = this.#accepted.get(id);
    if (subscription === undefined) return;
    this.#owner.received(part.length > 0 ? "changes" : "progress of one");
    const { watch, incomplete } = subscription;
    if (incomplete === undefined && revision !== undefined) return watch.changed(part, revision);
    const changes = incomplete ?? [];
    for (const change of part) changes.push(change);
    subscription.incomplete = revision === undefined ? changes : undefined;
    if (revision !== undefined) return watch.changed(changes, revision);
    const lastRevision = changes.at(-1)?.kv.modRevision;
    if (changes[0]?.kv.modRevision === lastRevision) return;
    const count = changes.findIndex(({ kv }) => kv.modRevision === lastRevision);
    const complete = changes.splice(0, count);
    watch.changed(complete, (complete.at(-1) as ReportedChange).kv.modRevision);
  }

  #progressed(revision: Revision): void {
    this.#owner.received("progress of all");
    for (const { watch, incomplete } of this.#accepted.values())
      if (incomplete === undefined) watch.changed(NO_CHANGES, revision);
  }
}
