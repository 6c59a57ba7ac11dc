import type { Cancel, Millis } from "@holdfast/protocol/runtime";
import { PROBE_PAUSE_MS } from "./node-comparison.ts";
import { NodeProbe, type ProbeDeps } from "./node-probe.ts";
import type { SlowNodes } from "./slow-nodes.ts";

/** The probe interval for a node whose watches are silent, in ms. */
const IDLE_PROBE_MS = 3000;
/** Busy watches add one probe for this many responses, at most four a second. */
const RESPONSES_PER_PROBE = 8;
/** After a slow probe, up to this many responses each trigger another one. */
const FOLLOW_UPS = 20;

/** Watches that have had no node for this long cause a warning, in ms. */
const DISCONNECTED_MS = 5000;

interface MonitoredSession {
  /** The connected node. */
  address(): string | undefined;
  /** Why the session has no node. */
  lastFailure(): string | undefined;
  warn(message: string): void;
}

interface MovableWatch {
  /** Continues on another node. */
  move(): void;
}

/** A watch stream's registration with its node. */
export interface MonitoredWatch {
  received(): void;
  close(): void;
}

/**
 * Probes the nodes that serve a client's watches, and moves the watches off slow ones. A watch
 * cannot tell on its own whether its events are late, or whether silence means that nothing
 * changed. Watches that share a stream register once, and move together.
 */
export class WatchMonitor {
  readonly #deps: ProbeDeps;
  readonly #slowNodes: SlowNodes;
  readonly #session: MonitoredSession;
  readonly #nodes = new Map<string, WatchedNode>();
  /** The watches that no node has accepted since their last stream ended. */
  readonly #connecting = new Set<object>();
  /** Why they could not connect, by address. */
  readonly #failures = new Map<string, string>();
  #cancelWarning: Cancel | undefined;

  constructor(deps: ProbeDeps, slowNodes: SlowNodes, session: MonitoredSession) {
    this.#deps = deps;
    this.#slowNodes = slowNodes;
    this.#session = session;
  }

  /** Call this when a node has not accepted a watch. If it is silent, later watches avoid it. */
  failedToOpen(address: string, reason: string): void {
    this.#failures.set(address, `${address}: ${reason}`);
    this.#slowNodes.suspect(address);
  }

  /** Warns once if watches stay without a node: their consumers cannot tell that from silence. */
  connecting(watch: object): void {
    this.#connecting.add(watch);
    this.#cancelWarning ??= this.#deps.clock.timer(DISCONNECTED_MS, () => {
      const why = [...this.#failures.values()].join("; ") || this.#session.lastFailure();
      if (why === undefined) this.#cancelWarning = undefined;
      else
        this.#session.warn(
          `a watch has reached no node for ${DISCONNECTED_MS} ms, and is still retrying: ${why}`,
        );
    });
  }

  /** Call this when a node has responded to the watch, or when the watch has ended. */
  connected(watch: object): void {
    if (!this.#connecting.delete(watch) || this.#connecting.size > 0) return;
    this.#cancelWarning?.();
    this.#cancelWarning = undefined;
    this.#failures.clear();
  }

  add(address: string, watch: MovableWatch): MonitoredWatch {
    const node =
      this.#nodes.get(address) ??
      new WatchedNode(this.#deps, this.#slowNodes, { address, review: () => this.review() });
    this.#nodes.set(address, node);
    node.watches.add(watch);
    return {
      received: () => node.received(),
      close: () => {
        if (!node.watches.delete(watch) || node.watches.size > 0) return;
        node.stop();
        this.#nodes.delete(address);
      },
    };
  }

  /** Moves the watches off avoided nodes, once the session proves a better node reachable. */
  review(): void {
    const connected = this.#session.address();
    if (connected === undefined || this.#slowNodes.isAvoided(connected)) return;
    for (const [address, { watches }] of this.#nodes)
      if (this.#slowNodes.isAvoided(address)) for (const watch of watches) watch.move();
  }
}

class WatchedNode {
  readonly watches = new Set<MovableWatch>();
  readonly #deps: ProbeDeps;
  readonly #slowNodes: SlowNodes;
  readonly #address: string;
  readonly #review: () => void;
  readonly #probe: NodeProbe;
  /** `undefined` while a probe is in flight. */
  #cancelTimer: Cancel | undefined;
  #checkedAt: Millis;
  #responses = 0;
  #followUps = 0;

  constructor(
    deps: ProbeDeps,
    slowNodes: SlowNodes,
    { address, review }: { readonly address: string; readonly review: () => void },
  ) {
    this.#deps = deps;
    this.#slowNodes = slowNodes;
    this.#address = address;
    this.#review = review;
    this.#probe = new NodeProbe(deps, address);
    this.#checkedAt = deps.clock.now();
    this.#schedule(IDLE_PROBE_MS);
  }

  received(): void {
    this.#slowNodes.noteResponse();
    const sinceMs = this.#deps.clock.now() - this.#checkedAt;
    const isDue =
      this.#followUps > 0
        ? sinceMs >= PROBE_PAUSE_MS.busy
        : ++this.#responses >= RESPONSES_PER_PROBE && sinceMs >= PROBE_PAUSE_MS.quiet;
    if (isDue && this.#cancelTimer !== undefined) void this.#check();
  }

  stop(): void {
    this.#cancelTimer?.();
    this.#probe.close();
  }

  #schedule(delayMs: Millis): void {
    this.#cancelTimer = this.#deps.clock.timer(delayMs, () => void this.#check());
  }

  async #check(): Promise<void> {
    const { clock } = this.#deps;
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    // The session's own calls already measure its node.
    const isMeasured = this.#slowNodes.hasServedCall(this.#address, PROBE_PAUSE_MS.quiet);
    const isNeeded = this.#slowNodes.hasChoice && !isMeasured;
    const ms = isNeeded ? await this.#probe.measure() : undefined;
    if (this.watches.size === 0) return;
    const isSuspicious = ms !== undefined && this.#slowNodes.observe(this.#address, ms);
    this.#followUps = isSuspicious ? FOLLOW_UPS : Math.max(0, this.#followUps - 1);
    this.#responses = 0;
    // After a failure, events must not cause a reconnect each.
    this.#checkedAt = clock.now() + (isNeeded && ms === undefined ? IDLE_PROBE_MS : 0);
    this.#schedule(isSuspicious ? PROBE_PAUSE_MS.quiet : IDLE_PROBE_MS);
    this.#review();
  }
}
