import { below } from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../base/client-limits.ts";
import { isTemporary, type RequestError } from "../base/request-error.ts";
import { AddressBook } from "../connection/address-book.ts";
import type { AddressFacts } from "../connection/address-policy.ts";
import { Backoff, type BackoffDeps } from "../connection/backoff.ts";
import { RetryBudget } from "../connection/retry-budget.ts";
import { RetryTimer } from "../connection/retry-timer.ts";
import type { SessionClient } from "../connection/session-client.ts";
import { StreamSwitcher } from "../connection/stream-switcher.ts";
import { SharedStream, type StreamedWatch } from "./shared-stream.ts";
import type { WatchFailure, WatchTransport } from "./watch-transport.ts";

/** How long watches wait for a progress notification before they leave a slow node, in ms. */
const PROGRESS_WAIT_MS = 500;

export interface WatchDeps extends BackoffDeps {
  readonly transport: WatchTransport;
}

export interface RouterParts {
  readonly limits: ClientLimits;
  /**
   * The addresses that the client knows now. A watch may outlive all nodes that existed when it
   * began.
   */
  knownAddresses(): readonly string[];
  /**
   * Without it, all addresses count as reachable, the watches leave only a node that fails, and
   * they fail if a second cluster responds.
   */
  readonly session?: SessionClient;
}

/** Where a router begins. */
interface FirstChoice {
  /** The position of the preferred address among the known ones: any non-negative integer. */
  readonly start: number;
  /** The addresses to try last. */
  readonly rejectedBy: readonly string[];
}

interface RouterOwner<Watch> {
  acceptsCluster(address: string, clusterId: number): boolean;
  /** @param isFirst whether no other watch was accepted on that stream before */
  created(watch: Watch, isFirst: boolean): void;
  /** Called when the node has rejected or ended a watch. The owner must remove it. */
  canceled(watch: Watch, failure: WatchFailure): void;
  /** Called when none of the watches can continue. The owner must remove them. */
  failed(failure: RequestError): void;
}

interface NodeStream<Watch extends StreamedWatch> {
  readonly address: string;
  readonly watches: SharedStream<Watch>;
  hasResponded: boolean;
  hasAccepted: boolean;
  hasStaleLogin: boolean;
  close(): void;
}

/**
 * Keeps the watches of one stream connected to a node that works and is not slow. It knows no
 * revisions. During a handover, the watches get their changes from two nodes.
 */
export class WatchRouter<Watch extends StreamedWatch> {
  readonly #deps: WatchDeps;
  readonly #parts: RouterParts;
  readonly #addresses: AddressBook;
  readonly #session: SessionClient | undefined;
  readonly #owner: RouterOwner<Watch>;
  readonly #retry: RetryTimer;
  readonly #backoff: Backoff;
  readonly #switcher: StreamSwitcher<NodeStream<Watch>>;
  readonly #watches = new Set<Watch>();
  readonly #stopped = new AbortController();
  #stream: NodeStream<Watch> | undefined;
  #wasConnected = false;
  /** Nodes that rejected the login, in this round. */
  #rejections = 0;

  /** Connects, and reconnects until {@link stop}. */
  constructor(deps: WatchDeps, parts: RouterParts & FirstChoice, owner: RouterOwner<Watch>) {
    const { clock, random } = deps;
    const { limits, session, start } = parts;
    this.#deps = deps;
    this.#parts = parts;
    this.#addresses = new AddressBook(parts.knownAddresses(), { max: limits.addressesMax, start });
    this.#session = session;
    this.#owner = owner;
    this.#backoff = new Backoff(deps, "a watch");
    this.#retry = new RetryTimer(clock, new RetryBudget(clock, random, limits), () => this.#open());
    this.#switcher = new StreamSwitcher(clock, session?.records, {
      connect: (address) => this.#connect(address),
      switchTo: (stream) => this.#switchTo(stream),
    });
    this.#chooseFirst(parts.rejectedBy);
    session?.watchMonitor.connecting(this);
    this.#open();
  }

  get watches(): ReadonlySet<Watch> {
    return this.#watches;
  }

  /** The node of the stream, or of the next attempt. */
  get address(): string {
    return this.#stream?.address ?? this.#addresses.current;
  }

  /** Whether the stream keeps its watches, but its token can start no others. */
  get hasStaleLogin(): boolean {
    return this.#stream?.hasStaleLogin === true;
  }

  add(watch: Watch): void {
    this.#watches.add(watch);
    this.#stream?.watches.add(watch);
    this.#switcher.candidate?.watches.add(watch);
  }

  remove(watch: Watch): void {
    this.#watches.delete(watch);
    this.#stream?.watches.remove(watch);
    this.#switcher.candidate?.watches.remove(watch);
  }

  stop(): void {
    this.#stopped.abort("the watches were stopped");
    this.#retry.stop();
    this.#drop();
    this.#session?.watchMonitor.connected(this);
  }

  requestProgress(): void {
    this.#stream?.watches.requestProgress();
  }

  get #facts(): Required<AddressFacts> {
    return {
      isAvoided: (address) => this.#session?.slowNodes.isAvoided(address) === true,
      reachabilityOf: (address) => this.#session?.records.reachability(address) ?? "proven",
      replicas: this.#session?.replicaAddresses ?? [],
    };
  }

  /** New streams spread over all nodes that may be reachable. */
  #chooseFirst(rejectedBy: readonly string[]): void {
    const addresses = this.#addresses;
    for (const address of rejectedBy) {
      addresses.choose(address);
      addresses.noteTried();
    }
    const { isAvoided, reachabilityOf, replicas } = this.#facts;
    if (replicas.length > 0)
      addresses.choose(replicas[below(this.#deps.random, replicas.length)] as string);
    addresses.chooseBest({
      // A slow node is better than a full one.
      isAvoided: (one) => rejectedBy.length === 0 && isAvoided(one),
      reachabilityOf: (one) => (reachabilityOf(one) === "silent" ? "silent" : "proven"),
      replicas,
    });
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

  #isCandidate(stream: NodeStream<Watch>): boolean {
    return this.#switcher.candidate === stream;
  }

  /** The watches get the changes of a candidate, but none of its failures. */
  #connect(address: string): NodeStream<Watch> {
    const ending =
      <Reason>(end: (reason: Reason) => void) =>
      (reason: Reason): void =>
        this.#isCandidate(stream) ? this.#candidateFailed() : end(reason);
    const move = (): void => (this.#isCandidate(stream) ? this.#switcher.cancel() : this.#move());
    const monitored = this.#session?.watchMonitor.add(address, { move });
    const watches = new SharedStream<Watch>(this.#deps, address, {
      watches: this.#watches,
      acceptsCluster: (clusterId) => this.#owner.acceptsCluster(address, clusterId),
      created: (watch) => this.#created(stream, watch),
      canceled: (watch, failure) => this.#canceled(stream, watch, failure),
      received: (scope) => {
        // This notification shows that the candidate has caught up.
        if (scope === "progress of all" && this.#isCandidate(stream)) this.#switcher.complete();
        // A node omits the other watches' notifications when they would fill the stream.
        if (scope === "progress of one" && this.#watches.size > 1) watches.requestProgress();
        monitored?.received();
        // A proxy may end a stream that has worked, and accept the next one.
        this.#addresses.startRound();
      },
      ended: ending((reason) => this.#ended(stream, reason)),
      // The node may belong to another cluster, with other users.
      notLoggedIn: ending((rejection) => void this.#loginRejected(rejection)),
      failed: ending(this.#owner.failed),
    });
    const stream: NodeStream<Watch> = {
      address,
      watches,
      hasResponded: false,
      hasAccepted: false,
      hasStaleLogin: false,
      close: () => {
        watches.close();
        monitored?.close();
      },
    };
    return stream;
  }

  #created(stream: NodeStream<Watch>, watch: Watch): void {
    const isFirst = !stream.hasAccepted;
    stream.hasAccepted = true;
    this.#responded(stream);
    this.#owner.created(watch, isFirst);
  }

  #canceled(stream: NodeStream<Watch>, watch: Watch, failure: WatchFailure): void {
    const isCandidate = this.#isCandidate(stream);
    const isLoginBad = failure.kind === "stale-login" && !stream.hasAccepted;
    if (isCandidate && (isLoginBad || this.#switcher.purpose === "handover"))
      return this.#candidateFailed();
    // Without a backoff, a token that never works would cause a busy loop.
    if (isLoginBad) return this.#ended(stream, failure.reason);
    stream.hasStaleLogin ||= failure.kind === "stale-login";
    this.#responded(stream);
    this.#owner.canceled(watch, failure);
  }

  #responded(stream: NodeStream<Watch>): void {
    if (stream.hasResponded) return;
    stream.hasResponded = true;
    if (this.#isCandidate(stream)) this.#switcher.accepted();
    this.#session?.records.worked(stream.address);
    // A node accepts a watch before it looks for its history, so a candidate has to show its
    // progress. And a proxy may end each quiet stream before its first progress notification. Only
    // a session's stream asks: etcd before 3.5.13 may report progress ahead of the events.
    if (this.#session !== undefined && (this.#wasConnected || this.#isCandidate(stream)))
      stream.watches.requestProgress();
    this.#wasConnected = true;
    this.#rejections = 0;
    this.#addresses.startRound();
    this.#addresses.noteTried();
    this.#retry.succeeded();
    this.#session?.watchMonitor.connected(this);
  }

  #ended({ address, hasResponded }: NodeStream<Watch>, reason: string): void {
    if (this.#stopped.signal.aborted) return;
    const monitor = this.#session?.watchMonitor;
    if (!hasResponded) monitor?.failedToOpen(address, reason);
    monitor?.connecting(this);
    this.#retryOnNextNode();
  }

  /** Keeps the slow stream until another has caught up. The monitor repeats a failed move. */
  #move(): void {
    // A node that lagged behind a watch has not answered the last request.
    if (this.#switcher.state === "handing-over")
      this.#switcher.candidate?.watches.requestProgress();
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

  #switchTo(stream: NodeStream<Watch>): void {
    this.#drop();
    this.#stream = stream;
    this.#addresses.choose(stream.address);
  }

  async #loginRejected(rejection: RequestError): Promise<void> {
    const { signal } = this.#stopped;
    this.#drop();
    this.#session?.watchMonitor.connected(this);
    // One node may have stale users, so a rejection counts only after a whole round.
    this.#rejections = (this.#rejections + 1) % this.#addresses.size;
    if (this.#rejections === 0) {
      if (!isTemporary(rejection)) return this.#owner.failed(rejection);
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
