import { below } from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../client-limits.ts";
import { isTemporary, RequestError, rejected } from "../request-error.ts";
import { Backoff, type BackoffDeps } from "../resilience/backoff.ts";
import { RetryBudget } from "../resilience/retry-budget.ts";
import { RetryTimer } from "../resilience/retry-timer.ts";
import type { MonitoredWatch } from "../resilience/watch-monitor.ts";
import type { AddressBook } from "../session/address-book.ts";
import type { AddressFacts } from "../session/address-policy.ts";
import type { SessionClient } from "../session/session-client.ts";
import { StreamSwitcher } from "../session/stream-switcher.ts";
import type { OpenWatch, WatchListener } from "./watch-transport.ts";

/** How long a watch waits for a progress notification before it leaves a slow node, in ms. */
const PROGRESS_WAIT_MS = 500;

export interface RouterParts {
  readonly addresses: AddressBook;
  readonly limits: ClientLimits;
  /**
   * The addresses that the client knows now. A watch may outlive all nodes that existed when it
   * began.
   */
  knownAddresses(): readonly string[];
  /**
   * Without it, all addresses count as reachable, the watch leaves only a node that fails, and it
   * fails if a second cluster responds.
   */
  readonly session?: SessionClient;
}

/** During a handover, `created` and `changed` come from two nodes. */
interface RoutedWatch
  extends Pick<WatchListener, "created" | "changed" | "compacted" | "rejected"> {
  /** Opens a stream that starts at the watch's position. */
  open(address: string, listener: WatchListener): OpenWatch;
  acceptsCluster(address: string, clusterId: number): boolean;
}

interface NodeStream extends OpenWatch {
  readonly address: string;
  readonly listener: WatchListener;
  readonly monitored: MonitoredWatch | undefined;
}

/** Keeps a watch connected to a node that works and is not slow. It knows no revisions. */
export class WatchRouter {
  readonly #parts: RouterParts;
  readonly #addresses: AddressBook;
  readonly #session: SessionClient | undefined;
  readonly #watch: RoutedWatch;
  readonly #retry: RetryTimer;
  readonly #backoff: Backoff;
  readonly #switcher: StreamSwitcher<NodeStream>;
  #stream: NodeStream | undefined;
  #stopped = new AbortController();
  #wasAccepted = false;
  /** Nodes that rejected the watch for lack of capacity or of a login, in this round. */
  #rejections = 0;

  constructor(deps: BackoffDeps, parts: RouterParts, watch: RoutedWatch) {
    const { clock, random } = deps;
    this.#parts = parts;
    this.#addresses = parts.addresses;
    this.#session = parts.session;
    this.#watch = watch;
    this.#backoff = new Backoff(deps, "a watch");
    const budget = new RetryBudget(clock, random, parts.limits);
    this.#retry = new RetryTimer(clock, budget, () => this.#open());
    this.#switcher = new StreamSwitcher(clock, parts.session?.records, {
      connect: (address) => this.#connect(address),
      switchTo: (stream) => this.#switchTo(stream),
    });
    // New watches spread over all nodes that may be reachable.
    const { isAvoided, reachabilityOf, replicas } = this.#facts;
    if (replicas.length > 0)
      this.#addresses.choose(replicas[below(random, replicas.length)] as string);
    this.#addresses.chooseBest({
      isAvoided,
      reachabilityOf: (one) => (reachabilityOf(one) === "silent" ? "silent" : "proven"),
      replicas,
    });
    this.#session?.watchMonitor.connecting(this);
  }

  /** Connects, and reconnects until {@link stop}. */
  start(): void {
    this.#stopped = new AbortController();
    this.#session?.watchMonitor.connecting(this);
    this.#open();
  }

  stop(): void {
    this.#stopped.abort("the watch was stopped");
    this.#retry.stop();
    this.#drop();
    this.#session?.watchMonitor.connected(this);
  }

  requestProgress(): void {
    this.#stream?.requestProgress();
  }

  get #facts(): Required<AddressFacts> {
    return {
      isAvoided: (address) => this.#session?.slowNodes.isAvoided(address) === true,
      reachabilityOf: (address) => this.#session?.records.reachability(address) ?? "proven",
      replicas: this.#session?.replicaAddresses ?? [],
    };
  }

  #nextAddress(): string {
    this.#addresses.adopt(this.#parts.knownAddresses());
    this.#addresses.advance(this.#facts);
    return this.#addresses.current;
  }

  #open(): void {
    const address = this.#addresses.current;
    this.#addresses.noteTried();
    this.#stream = this.#connect(address);
    this.#switcher.hedge(address);
  }

  /** The watch gets the changes of a candidate, but none of its failures. */
  #connect(address: string): NodeStream {
    const monitor = this.#session?.watchMonitor;
    const isCandidate = (): boolean => this.#switcher.candidate?.listener === listener;
    const ending =
      <Reason>(end: (reason: Reason) => void) =>
      (reason: Reason): void =>
        isCandidate() ? this.#candidateFailed() : end(reason);
    let isAccepted = false;
    const listener: WatchListener = {
      acceptsCluster: (clusterId) => this.#watch.acceptsCluster(address, clusterId),
      created: (revision) => {
        isAccepted = true;
        if (isCandidate()) this.#switcher.accepted();
        this.#accepted(address);
        this.#watch.created(revision);
        // A node accepts a watch before it looks for its history.
        if (isCandidate()) this.#switcher.candidate?.requestProgress();
      },
      changed: (changes, revision) => {
        // A progress notification shows that the candidate has caught up.
        if (changes.length === 0 && isCandidate()) this.#switcher.complete();
        this.#stream?.monitored?.received();
        // A proxy may end a stream that has worked, and accept the next one.
        this.#addresses.startRound();
        this.#watch.changed(changes, revision);
      },
      compacted: ending(this.#watch.compacted),
      rejected: ending(this.#watch.rejected),
      ended: ending((reason) => {
        if (!isAccepted) monitor?.failedToOpen(address, reason);
        monitor?.connecting(this);
        this.#retryOnNextNode();
      }),
      // The node may belong to another cluster, with other users.
      notLoggedIn: ending((rejection) => void this.#rejectedByNode(rejection)),
      overloaded: ending((reason) => void this.#rejectedByNode(overloadedError(reason))),
    };
    const move = (): void => (isCandidate() ? this.#switcher.cancel() : this.#move());
    const monitored = monitor?.add(address, { move });
    const stream = this.#watch.open(address, listener);
    const close = (): void => {
      stream.close();
      monitored?.close();
    };
    return { address, listener, monitored, requestProgress: () => stream.requestProgress(), close };
  }

  #accepted(address: string): void {
    this.#session?.records.worked(address);
    // A proxy may end each quiet stream before its first progress notification. Only a session's
    // watch asks: etcd before 3.5.13 may report progress ahead of the events.
    if (this.#wasAccepted && this.#session !== undefined) this.requestProgress();
    this.#wasAccepted = true;
    this.#rejections = 0;
    this.#addresses.startRound();
    this.#addresses.noteTried();
    this.#retry.succeeded();
    this.#session?.watchMonitor.connected(this);
  }

  /** Keeps the slow stream until another has caught up. The monitor repeats a failed move. */
  #move(): void {
    if (this.#switcher.state !== "idle") return;
    // The last change of a quiet watch may be compacted, so it needs a recent revision to resume.
    this.requestProgress();
    this.#switcher.handOverAfter(PROGRESS_WAIT_MS, () => this.#nextAddress());
  }

  #candidateFailed(): void {
    if (this.#switcher.purpose === "hedge" && this.#stream !== undefined)
      this.#switcher.hedge(this.#stream.address);
    else this.#switcher.cancel();
  }

  #switchTo(stream: NodeStream): void {
    this.#drop();
    this.#stream = stream;
    this.#addresses.choose(stream.address);
  }

  async #rejectedByNode(rejection: RequestError): Promise<void> {
    const { signal } = this.#stopped;
    this.#drop();
    this.#session?.watchMonitor.connected(this);
    // One node may be full or have stale users, so a rejection counts only after a whole round.
    this.#rejections = (this.#rejections + 1) % this.#addresses.size;
    if (this.#rejections === 0) {
      if (!isTemporary(rejection)) return this.#watch.rejected(rejection);
      await this.#backoff.after(rejection, signal);
    }
    if (!signal.aborted) this.#retryOnNextNode();
  }

  #retryOnNextNode(): void {
    this.#drop();
    if (this.#stopped.signal.aborted) return;
    this.#nextAddress();
    this.#retry.schedule();
  }

  #drop(): void {
    this.#stream?.close();
    this.#stream = undefined;
    this.#switcher.cancel();
  }
}

function overloadedError(reason: string): RequestError {
  const message = `all nodes have reached their watch limit: ${reason}`;
  return new RequestError({ ...rejected("OVERLOADED", message), retryable: true });
}
