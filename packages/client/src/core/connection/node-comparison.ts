import type { Cancel, Millis } from "@holdfast/protocol/runtime";
import { NodeProbe, PROBE_TIMEOUT_MS, type ProbeDeps } from "./node-probe.ts";

/** Enough rounds to notice 10% packet loss. */
const ROUNDS = 40;
/** A client with little traffic settles for the rounds that fit into this time, in ms. */
const COMPARISON_MS_MAX = 60_000;
/** The lost rounds that make a node slow, once enough rounds have shown its peers' jitter. */
const LOSSES = 3;
const ROUNDS_MIN = 8;
/** This many timeouts need no further rounds. */
const TIMEOUTS = 2;
/** A lost round counts only if it is also much slower than this quantile of the peers. */
const JITTER_QUANTILE = 0.85;
/** The number of peers that rotate as the reference. */
const REFERENCES_MAX = 2;
/** The pause between rounds, in ms. It is at most `quiet` in the rounds that follow a loss. */
export const PROBE_PAUSE_MS = { busy: 50, quiet: 250, max: 5000 } as const;
/**
 * Other rounds are this many responses apart. When the whole cluster is slow, all clients compare
 * at once, so their probes must stay a share of their normal load.
 */
const RESPONSES_PER_ROUND = 3;
/**
 * Probes back off on a loaded cluster: the pause is at least this many round trips, up to `maxMs`.
 */
const LOADED_PAUSE = { roundTrips: 10, maxMs: 1000 } as const;
/** Smaller differences are scheduling noise, in ms. */
const NOISE_MS = 25;

export function isMuchSlower(ms: Millis, referenceMs: Millis): boolean {
  return ms > 2 * referenceMs + NOISE_MS;
}

/** `unknown`: the node, or all of its peers, could not be measured. */
export type ComparisonResult = "slow" | "normal" | "unknown";

interface ComparisonOptions {
  readonly address: string;
  /** In order of preference. */
  readonly peers: readonly string[];
  /** A node that was slow stays so if it loses a single round. */
  readonly wasSlow: boolean;
  /** The recent mean time between the client's responses and watch events. */
  responseIntervalMs(): Millis;
  /** `referenceMs` is the lower latency of the last round. */
  done(result: ComparisonResult, referenceMs: Millis): void;
}

interface Reference {
  readonly probe: NodeProbe;
  /** The node's latencies in the rounds that it lost against this peer. */
  lossesMs: Millis[];
}

/**
 * Decides whether a node is slower than its peers. Each round probes the node and one peer at the
 * same moment, so that a slow cluster or a blocked client affects both alike.
 */
export class NodeComparison {
  readonly #deps: ProbeDeps;
  readonly #options: ComparisonOptions;
  readonly #probe: NodeProbe;
  readonly #endsAt: Millis;
  #references: readonly Reference[];
  readonly #peerLatenciesMs: Millis[] = [];
  #rounds = 0;
  /** The rounds up to this one follow promptly, because they check a loss or replace a peer. */
  #promptUntil = 0;
  #referenceMs: Millis = 0;
  #cancelPause: Cancel;
  #isStopped = false;

  constructor(deps: ProbeDeps, options: ComparisonOptions) {
    this.#deps = deps;
    this.#options = options;
    this.#probe = new NodeProbe(deps, options.address);
    this.#endsAt = deps.clock.now() + COMPARISON_MS_MAX;
    this.#references = options.peers.map((peer) => ({
      probe: new NodeProbe(deps, peer),
      lossesMs: [],
    }));
    this.#cancelPause = deps.clock.timer(0, () => void this.#round());
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelPause();
    this.#probe.close();
    for (const { probe } of this.#references) probe.close();
  }

  async #round(): Promise<void> {
    const turn = this.#rounds++ % Math.min(REFERENCES_MAX, this.#references.length);
    const reference = this.#references[turn];
    if (reference === undefined) return this.#finish("unknown");
    const [ms, referenceMs] = await Promise.all([this.#probe.measure(), reference.probe.measure()]);
    if (this.#isStopped) return;
    if (ms === undefined) return this.#finish("unknown");
    this.#score(reference, ms, referenceMs);
    if (this.#isSlow()) return this.#finish("slow");
    const { clock } = this.#deps;
    const isPrompt = this.#rounds < this.#promptUntil;
    const isOverdue = !isPrompt && clock.now() >= this.#endsAt;
    if (this.#rounds === ROUNDS || isOverdue) return this.#finish("normal");
    this.#cancelPause = clock.timer(this.#pauseMs(isPrompt), () => void this.#round());
  }

  #score(reference: Reference, ms: Millis, referenceMs: Millis | undefined): void {
    if (referenceMs === undefined || referenceMs >= PROBE_TIMEOUT_MS) {
      reference.probe.close();
      this.#references = this.#references.filter((other) => other !== reference);
      this.#promptUntil = Math.max(this.#promptUntil, this.#rounds + 1);
      return;
    }
    this.#peerLatenciesMs.push(referenceMs);
    this.#referenceMs = Math.min(ms, referenceMs);
    if (isMuchSlower(ms, referenceMs)) {
      reference.lossesMs.push(ms);
      if (isMuchSlower(ms, this.#jitterMs())) this.#promptUntil = this.#rounds + ROUNDS_MIN;
    } else if (isMuchSlower(referenceMs, ms)) {
      // A peer that is just as erratic is no better place to go.
      reference.lossesMs = [];
      this.#promptUntil = 0;
    }
  }

  #isSlow(): boolean {
    const losses = this.#references.flatMap(({ lossesMs }) => lossesMs);
    if (this.#options.wasSlow) return losses.length > 0;
    if (losses.filter((ms) => ms >= PROBE_TIMEOUT_MS).length >= TIMEOUTS) return true;
    const jitterMs = this.#jitterMs();
    return (
      this.#rounds >= ROUNDS_MIN &&
      losses.filter((ms) => isMuchSlower(ms, jitterMs)).length >= LOSSES
    );
  }

  #jitterMs(): Millis {
    const sorted = this.#peerLatenciesMs.toSorted((a, b) => a - b);
    return sorted[Math.floor(JITTER_QUANTILE * sorted.length)] ?? 0;
  }

  #pauseMs(isPrompt: boolean): Millis {
    const { busy, quiet, max } = PROBE_PAUSE_MS;
    const intervalMs = this.#options.responseIntervalMs();
    const pacedMs = isPrompt
      ? Math.min(quiet, intervalMs)
      : Math.min(max, RESPONSES_PER_ROUND * intervalMs);
    const loadedMs = Math.min(LOADED_PAUSE.maxMs, LOADED_PAUSE.roundTrips * this.#referenceMs);
    return Math.max(busy, loadedMs, pacedMs);
  }

  #finish(result: ComparisonResult): void {
    this.stop();
    this.#options.done(result, this.#referenceMs);
  }
}
