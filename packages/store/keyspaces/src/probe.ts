import type { Millis } from "@holdfast/base";
import type { PeerNotification } from "@holdfast/replica";
import { z } from "zod";

/** One node's measurements of its connection to a peer. */
export interface LinkVitals {
  readonly peer: string;
  /** The time since the peer's last probe. */
  readonly silentMs: Millis;
  /** The round-trip time without queueing and retransmissions. Absent until it is measured. */
  readonly rttMs?: Millis | undefined;
  /** By how much the fastest and the slowest round trips exceed what is normal for this link. */
  readonly delayMs?: Millis | undefined;
  readonly excessMs?: Millis | undefined;
}

/** A node's measurements of itself. Latencies are sustained values: see `SampleWindow`. */
export interface Vitals {
  /** The mean and the peak event-loop lag, whatever its cause. */
  readonly lagMs: Millis;
  readonly peakLagMs: Millis;
  /** The part of the peak lag that the process's own CPU time does not explain. */
  readonly stallMs?: Millis | undefined;
  /** WAL fsync latency. Absent without recent writes. */
  readonly fsyncMs?: Millis | undefined;
  /** The time from commit to apply. Absent without recent writes. */
  readonly applyMs?: Millis | undefined;
  readonly links: readonly LinkVitals[];
  /** The members that it has no connection to. */
  readonly unreachable: readonly string[];
  /** The leader of `default`. */
  readonly leader?: string | undefined;
  /** The keyspaces whose replicas on this node cannot serve promptly. */
  readonly stale: readonly string[];
  readonly isDiskLow: boolean;
}

/** The last time that a degraded node gave up its leaderships. */
export interface Eviction {
  readonly agoMs: Millis;
  /** The minimum time from that eviction to the next. */
  readonly backoffMs: Millis;
}

export interface Probe {
  readonly bootId: string;
  /** On the sender's monotonic clock. */
  readonly sentAt: Millis;
  /**
   * Arrival time minus `sentAt` for the slowest recent probe of the receiving process. The clock
   * offset cancels out in the sum of both directions, as in NTP (RFC 5905, section 8).
   */
  readonly echo?: { readonly bootId: string; readonly transitMs: Millis } | undefined;
  /** The sender has seen an anomaly, and asks its peers to probe at the fast rate. */
  readonly isSuspicious: boolean;
  readonly vitals: Vitals;
  readonly eviction?: Eviction | undefined;
}

const MS = z.number().min(0);

/** Exchanged between all pairs of nodes (decision 86). */
export const PROBE: PeerNotification<Probe> = {
  name: "probe",
  request: z.object({
    bootId: z.string(),
    sentAt: z.number(),
    echo: z.object({ bootId: z.string(), transitMs: z.number() }).optional(),
    isSuspicious: z.boolean(),
    vitals: z.object({
      lagMs: MS,
      peakLagMs: MS,
      stallMs: MS.optional(),
      fsyncMs: MS.optional(),
      applyMs: MS.optional(),
      links: z.array(
        z.object({
          peer: z.string(),
          silentMs: MS,
          rttMs: MS.optional(),
          delayMs: MS.optional(),
          excessMs: MS.optional(),
        }),
      ),
      unreachable: z.array(z.string()),
      leader: z.string().optional(),
      stale: z.array(z.string()),
      isDiskLow: z.boolean(),
    }),
    eviction: z.object({ agoMs: MS, backoffMs: MS }).optional(),
  }),
};
