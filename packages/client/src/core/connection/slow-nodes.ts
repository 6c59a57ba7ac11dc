import { backoffMs, below, type Millis } from "@holdfast/protocol/runtime";
import { type AddressRecords, NodeSpeed } from "./address-records.ts";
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

/**
 * The nodes that a client avoids: those that the cluster reports as degraded, and those that are
 * slow from this client. Slow responses only raise a suspicion, because the load may be the cause.
 * Probes decide, and also detect the recovery, so that no user call has to.
 */
export class SlowNodes {
  readonly #deps: ProbeDeps;
  readonly #changed: () => void;
  readonly #records: AddressRecords;
  /** The connected node's view of the cluster. */
  #serving: readonly string[] = [];
  #degraded: readonly string[] = [];
  #leader = "";
  /** The times of the latest responses and watch events, oldest first. */
  readonly #responsesAt: Millis[] = [];
  #recoveredAt: Millis = Number.NEGATIVE_INFINITY;

  /** `changed` is called when probes have marked or cleared a node. */
  constructor(deps: ProbeDeps, records: AddressRecords, changed: () => void) {
    this.#deps = deps;
    this.#records = records;
    this.#changed = changed;
  }

  /** The nodes that are not avoided. */
  get preferred(): readonly string[] {
    return this.#serving.filter((address) => !this.isAvoided(address));
  }

  /** Whether there is another node to move to. */
  get hasChoice(): boolean {
    return this.#serving.length > 1;
  }

  /** Whether a better node exists. Never true for all nodes. */
  isAvoided(address: string): boolean {
    const penalty = this.#penalty(address);
    return penalty > 0 && this.#serving.some((one) => this.#penalty(one) < penalty);
  }

  /** Whether a node has responded to a call that needs a quorum within the last `ms`. */
  hasServedCall(address: string, ms: Millis): boolean {
    const speed = this.#speedOf(address);
    return speed !== undefined && this.#deps.clock.now() - speed.servedAt < ms;
  }

  /** Adopts the connected node's view of the cluster. */
  update(addresses: readonly string[], leader: string, degraded: readonly string[]): void {
    for (const [address, record] of this.#records.all) {
      if (addresses.includes(address)) continue;
      record.speed?.comparison?.stop();
      record.speed = undefined;
    }
    for (const address of addresses) {
      const record = this.#records.of(address);
      record.speed ??= new NodeSpeed();
      // A slow leader makes all nodes look alike, so a new one voids earlier comparisons.
      if (leader === this.#leader) continue;
      record.speed.expectedMs = 0;
      record.speed.nextComparisonAt = Number.NEGATIVE_INFINITY;
    }
    this.#serving = addresses;
    this.#leader = leader;
    this.#degraded = degraded;
  }

  /** Records the response time of a user call. */
  noteCall(address: string, ms: Millis, isSerializable: boolean): void {
    this.noteResponse();
    const speed = this.#speedOf(address);
    if (speed !== undefined && !isSerializable) speed.servedAt = this.#deps.clock.now();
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
    for (const { speed } of this.#records.all.values()) {
      if (speed === undefined) continue;
      speed.comparison?.stop();
      speed.comparison = undefined;
    }
  }

  /** Records a response time. Returns true if one more slow response would start a comparison. */
  observe(address: string, ms: Millis): boolean {
    const speed = this.#speedOf(address);
    const now = this.#deps.clock.now();
    if (speed === undefined || now < this.#recoveredAt) return false;
    // Without a timer, so that an idle client sends nothing.
    for (const [other, record] of this.#records.all) if (record.speed?.isSlow) this.suspect(other);
    const { averageMs = ms, slowResponseAt } = speed;
    speed.averageMs = averageMs + LATENCY_WEIGHT * (ms - averageMs);
    speed.expectedMs =
      now - speed.comparedAt > MEMORY_MS ? 0 : Math.min(speed.expectedMs, speed.averageMs);
    // One hiccup delays all requests in flight, and counts once.
    if (!isMuchSlower(ms, speed.expectedMs) || now - ms < slowResponseAt) return false;
    speed.slowResponseAt = now;
    if (now - slowResponseAt > SUSPICION_MS) return true;
    this.suspect(address);
    return false;
  }

  /** Compares a node with its peers, unless that was done recently. */
  suspect(address: string): void {
    const speed = this.#speedOf(address);
    if (speed === undefined || speed.comparison !== undefined || !this.hasChoice) return;
    if (this.#deps.clock.now() < Math.max(speed.nextComparisonAt, this.#recoveredAt)) return;
    const peers = this.preferred.filter((peer) => peer !== address);
    const first = below(this.#deps.random, Math.max(1, peers.length));
    speed.comparison = new NodeComparison(this.#deps, {
      address,
      peers: [...peers.slice(first), ...peers.slice(0, first)],
      wasSlow: speed.isSlow,
      responseIntervalMs: () => this.#responseIntervalMs(),
      done: (result, referenceMs) => this.#compared(speed, result, referenceMs),
    });
  }

  /** Forgets all nodes, and stops probing. */
  clear(): void {
    this.update([], "", []);
  }

  #compared(speed: NodeSpeed, result: ComparisonResult, referenceMs: Millis): void {
    const now = this.#deps.clock.now();
    const wasSlow = speed.isSlow;
    if (now - speed.comparedAt > MEMORY_MS) speed.rechecks = 0;
    if (result !== "unknown") speed.isSlow = result === "slow";
    if (speed.isSlow) speed.averageMs = undefined;
    if (result !== "unknown") speed.expectedMs = speed.averageMs ?? 0;
    speed.comparison = undefined;
    speed.comparedAt = now;
    // Peers may be unreachable permanently, as behind a tunnel.
    speed.failures = result === "unknown" ? speed.failures + 1 : 0;
    const cooldownMs = Math.max(COOLDOWN.min, COOLDOWN.roundTrips * referenceMs);
    const pauseMs = speed.isSlow
      ? backoffMs(speed.rechecks++, RECHECK_MS.min, RECHECK_MS.max)
      : backoffMs(Math.max(0, speed.failures - 1), cooldownMs, COOLDOWN.max);
    speed.nextComparisonAt = now + pauseMs;
    if (speed.isSlow !== wasSlow) this.#changed();
  }

  #responseIntervalMs(): Millis {
    const [oldest = Number.NEGATIVE_INFINITY] = this.#responsesAt;
    return (this.#deps.clock.now() - oldest) / Math.max(1, this.#responsesAt.length - 1);
  }

  #penalty(address: string): number {
    if (this.#degraded.includes(address)) return 2;
    return this.#speedOf(address)?.isSlow ? 1 : 0;
  }

  #speedOf(address: string): NodeSpeed | undefined {
    return this.#records.all.get(address)?.speed;
  }
}
