import type { Millis } from "@holdfast/base";
import type { LinkVitals, Probe } from "@holdfast/keyspaces";
import { SampleWindow } from "./sample-window.ts";

/** A link that stays slower for this long has a new route, and gets a new baseline. */
const BASELINE_MS: Millis = 3_600_000;
/** Round trips up to this multiple of the baseline are normal jitter. */
const JITTER_FACTOR = 2;
/** Long enough for several probes of an idle cluster. */
const EXPIRY_MS: Millis = 45_000;

interface ProbeTiming {
  /** How much longer the probe was in transit than the previous one. */
  readonly delayMs: Millis;
  /** `undefined` unless the probe echoes one from this process. */
  readonly rttMs: Millis | undefined;
}

/** Measures the round trips to one peer. The baseline survives the peer's restarts. */
export class LinkMeter {
  /** The peer's latest probe. */
  probe: Probe;
  receivedAt: Millis;
  readonly #self: string;
  readonly #roundTrips = new SampleWindow(EXPIRY_MS);
  #echo: Probe["echo"];
  #baseline = { ms: Number.POSITIVE_INFINITY, confirmedAt: 0 };

  /** @param self The name of this node. */
  constructor(self: string, first: Probe, now: Millis) {
    this.#self = self;
    this.probe = first;
    this.receivedAt = now;
  }

  received(probe: Probe, ownBootId: string, now: Millis): ProbeTiming {
    const { bootId, sentAt, echo } = probe;
    const isSameProcess = bootId === this.probe.bootId;
    if (isSameProcess && sentAt < this.probe.sentAt) return { delayMs: 0, rttMs: undefined };
    const transitMs = now - sentAt;
    const delayMs = isSameProcess ? transitMs - (this.receivedAt - this.probe.sentAt) : 0;
    if (this.#echo?.bootId !== bootId || transitMs > this.#echo.transitMs)
      this.#echo = { bootId, transitMs };
    const rttMs = echo?.bootId === ownBootId ? Math.max(0, transitMs + echo.transitMs) : undefined;
    if (rttMs !== undefined) this.#roundTrips.add(rttMs, now);
    this.probe = probe;
    this.receivedAt = now;
    return { delayMs, rttMs };
  }

  takeEcho(): Probe["echo"] {
    const echo = this.#echo;
    this.#echo = undefined;
    return echo;
  }

  /** @param isBusy Probes queue behind bulk replication, so only the fastest ones count. */
  measure(peer: string, isBusy: boolean, now: Millis): LinkVitals {
    const silentMs = now - this.receivedAt;
    const rttMs = this.#roundTrips.sustained("min", now);
    if (rttMs === undefined) return { peer, silentMs };
    const baseline = this.#baseline;
    // Clock drift between a probe and its echo lowers one end's samples, and raises the other's.
    // A baseline that is too low would make the link look slow, so both ends must confirm it.
    const reverse = this.probe.vitals.links.find((link) => link.peer === this.#self);
    const confirmedMs = Math.max(rttMs, reverse?.rttMs ?? Number.POSITIVE_INFINITY);
    if (confirmedMs < baseline.ms || now - baseline.confirmedAt > BASELINE_MS)
      baseline.ms = confirmedMs;
    const normalMs = JITTER_FACTOR * baseline.ms;
    if (rttMs <= normalMs) baseline.confirmedAt = now;
    const slowMs = isBusy ? rttMs : (this.#roundTrips.sustained("max", now) ?? rttMs);
    return {
      peer,
      silentMs,
      rttMs,
      delayMs: Math.max(0, rttMs - normalMs),
      excessMs: Math.max(0, slowMs - normalMs),
    };
  }
}
