import { backoffMs, below, type Millis } from "@holdfast/protocol/runtime";
import { type ComparisonResult, isMuchSlower, NodeComparison } from "./node-comparison.ts";
import type { ProbeDeps } from "./node-probe.ts";

/** Two separate slow responses within this time start a comparison, in ms. */
const SUSPICION_MS = 10_000;
/** The pause after a comparison that found nothing: this many round trips, within bounds in ms. */
const COOLDOWN = { roundTrips: 100, min: 2000, max: 30_000 } as const;
/** The backoff before a slow node is compared again, in ms. It doubles each time. */
const RECHECK_MS = { min: 5000, max: 60_000 } as const;
/** How long a comparison affects the expected latency and the recheck backoff, in ms. */
const MEMORY_MS = 120_000;
/** The weight of the latest response in the moving average. */
const LATENCY_WEIGHT = 0.1;
/** The number of responses over which the client measures its traffic. */
const RESPONSES_MAX = 16;
/**
 * How long no comparison starts after an outage, in ms. Nodes that have just started and take all
 * clients back are slow for that reason alone. The time is random, so that not all clients resume
 * at once.
 */
const RECOVERY_MS = { min: 15_000, max: 30_000 } as const;

class NodeRecord {
  averageMs: Millis | undefined;
  /** A latency at which the peers have proved no faster. */
  expectedMs: Millis = 0;
  servedAt: Millis = Number.NEGATIVE_INFINITY;
  slowResponseAt: Millis = Number.NEGATIVE_INFINITY;
  comparedAt: Millis = Number.NEGATIVE_INFINITY;
  nextComparisonAt: Millis = Number.NEGATIVE_INFINITY;
  comparison: NodeComparison | undefined;
  isSlow = false;
  rechecks = 0;
  /** Consecutive comparisons without a result. */
  failures = 0;
}

/**
 * The nodes that a client avoids: those that the cluster reports as degraded, and those that are
 * slow from this client. Slow responses only raise a suspicion, because the load may be the cause.
 * Probes decide, and also detect the recovery, so that no user call has to.
 */
export class SlowNodes {
  readonly #deps: ProbeDeps;
  readonly #changed: () => void;
  readonly #records = new Map<string, NodeRecord>();
  #degraded: readonly string[] = [];
  #leader = "";
  /** The times of the latest responses and watch events, oldest first. */
  readonly #responsesAt: Millis[] = [];
  #recoveredAt: Millis = Number.NEGATIVE_INFINITY;

  /** `changed` is called when probes have marked or cleared a node. */
  constructor(deps: ProbeDeps, changed: () => void) {
    this.#deps = deps;
    this.#changed = changed;
  }

  /** The nodes that are not avoided. */
  get preferred(): readonly string[] {
    return [...this.#records.keys()].filter((address) => !this.isAvoided(address));
  }

  /** Whether there is another node to move to. */
  get hasChoice(): boolean {
    return this.#records.size > 1;
  }

  /** Whether a better node exists. Never true for all nodes. */
  isAvoided(address: string): boolean {
    const penalty = this.#penalty(address);
    return penalty > 0 && [...this.#records.keys()].some((one) => this.#penalty(one) < penalty);
  }

  /** Whether a node has responded to a call that needs a quorum within the last `ms`. */
  hasServedCall(address: string, ms: Millis): boolean {
    const record = this.#records.get(address);
    return record !== undefined && this.#deps.clock.now() - record.servedAt < ms;
  }

  /** Adopts the connected node's view of the cluster. */
  update(addresses: readonly string[], leader: string, degraded: readonly string[]): void {
    for (const [address, record] of this.#records) {
      // A slow leader makes all nodes look alike, so a new one voids earlier comparisons.
      if (leader !== this.#leader) {
        record.expectedMs = 0;
        record.nextComparisonAt = Number.NEGATIVE_INFINITY;
      }
      if (addresses.includes(address)) continue;
      record.comparison?.stop();
      this.#records.delete(address);
    }
    for (const address of addresses)
      if (!this.#records.has(address)) this.#records.set(address, new NodeRecord());
    this.#leader = leader;
    this.#degraded = degraded;
  }

  /** Records the response time of a user call. */
  noteCall(address: string, ms: Millis, isSerializable: boolean): void {
    this.noteResponse();
    const record = this.#records.get(address);
    if (record !== undefined && !isSerializable) record.servedAt = this.#deps.clock.now();
    this.observe(address, ms);
  }

  /** Counts a response or a watch event toward the traffic that paces the probes. */
  noteResponse(): void {
    this.#responsesAt.push(this.#deps.clock.now());
    if (this.#responsesAt.length > RESPONSES_MAX) this.#responsesAt.shift();
  }

  /** Call this whenever the client finds that no node can serve it. */
  noteOutage(): void {
    const { clock, random } = this.#deps;
    const { min, max } = RECOVERY_MS;
    this.#recoveredAt = clock.now() + min + below(random, max - min);
    for (const record of this.#records.values()) {
      record.comparison?.stop();
      record.comparison = undefined;
    }
  }

  /** Records a response time. Returns true if one more slow response would start a comparison. */
  observe(address: string, ms: Millis): boolean {
    const record = this.#records.get(address);
    const now = this.#deps.clock.now();
    if (record === undefined || now < this.#recoveredAt) return false;
    // Without a timer, so that an idle client sends nothing.
    for (const [other, { isSlow }] of this.#records) if (isSlow) this.suspect(other);
    const { averageMs = ms, slowResponseAt } = record;
    record.averageMs = averageMs + LATENCY_WEIGHT * (ms - averageMs);
    record.expectedMs =
      now - record.comparedAt > MEMORY_MS ? 0 : Math.min(record.expectedMs, record.averageMs);
    // One hiccup delays all requests in flight, and counts once.
    if (!isMuchSlower(ms, record.expectedMs) || now - ms < slowResponseAt) return false;
    record.slowResponseAt = now;
    if (now - slowResponseAt > SUSPICION_MS) return true;
    this.suspect(address);
    return false;
  }

  /** Compares a node with its peers, unless that was done recently. */
  suspect(address: string): void {
    const record = this.#records.get(address);
    if (record === undefined || record.comparison !== undefined || !this.hasChoice) return;
    if (this.#deps.clock.now() < Math.max(record.nextComparisonAt, this.#recoveredAt)) return;
    const peers = this.preferred.filter((peer) => peer !== address);
    const first = below(this.#deps.random, Math.max(1, peers.length));
    record.comparison = new NodeComparison(this.#deps, {
      address,
      peers: [...peers.slice(first), ...peers.slice(0, first)],
      wasSlow: record.isSlow,
      responseIntervalMs: () => this.#responseIntervalMs(),
      done: (result, referenceMs) => this.#compared(record, result, referenceMs),
    });
  }

  /** Forgets all nodes, and stops probing. */
  clear(): void {
    this.update([], "", []);
  }

  #compared(record: NodeRecord, result: ComparisonResult, referenceMs: Millis): void {
    const now = this.#deps.clock.now();
    const wasSlow = record.isSlow;
    if (now - record.comparedAt > MEMORY_MS) record.rechecks = 0;
    if (result !== "unknown") record.isSlow = result === "slow";
    if (record.isSlow) record.averageMs = undefined;
    if (result !== "unknown") record.expectedMs = record.averageMs ?? 0;
    record.comparison = undefined;
    record.comparedAt = now;
    // Peers may be unreachable permanently, as behind a tunnel.
    record.failures = result === "unknown" ? record.failures + 1 : 0;
    const cooldownMs = Math.max(COOLDOWN.min, COOLDOWN.roundTrips * referenceMs);
    const pauseMs = record.isSlow
      ? backoffMs(record.rechecks++, RECHECK_MS.min, RECHECK_MS.max)
      : backoffMs(Math.max(0, record.failures - 1), cooldownMs, COOLDOWN.max);
    record.nextComparisonAt = now + pauseMs;
    if (record.isSlow !== wasSlow) this.#changed();
  }

  #responseIntervalMs(): Millis {
    const [oldest = Number.NEGATIVE_INFINITY] = this.#responsesAt;
    return (this.#deps.clock.now() - oldest) / Math.max(1, this.#responsesAt.length - 1);
  }

  #penalty(address: string): number {
    if (this.#degraded.includes(address)) return 2;
    return this.#records.get(address)?.isSlow ? 1 : 0;
  }
}
