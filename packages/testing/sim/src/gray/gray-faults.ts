import type { Millis } from "@holdfast/base";
import type { DegradedNode } from "@holdfast/replica-host";
import { leaderOf } from "../cluster-status.ts";
import type { Machine } from "../machine/machine.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";

/** Linux's minimum TCP retransmission timeout. */
const RETRANSMIT_MS: Millis = 200;

export interface GrayFault {
  /** The expected verdict. An isolated node gets none, because nobody hears it. */
  readonly cause: DegradedNode["cause"] | undefined;
  /** Whether the victim's own clients must be unharmed too. */
  readonly isMasked: boolean;
  /** @param degree 1 is as severe as in `npm run bench -- gray`. Some faults have no degrees. */
  inject(cluster: SimulatedCluster, victim: Machine, degree: number, forMs: Millis): void;
}

export type GrayFaultName =
  | "delay"
  | "loss"
  | "pauses"
  | "cpu-quota"
  | "slow-disk"
  | "frozen-disk"
  | "cut-link"
  | "isolation";

export const GRAY_FAULTS: Readonly<Record<GrayFaultName, GrayFault>> = {
  delay: {
    cause: "network",
    isMasked: false,
    inject: ({ network }, { slot }, degree, forMs) =>
      network.slowDown(slot, () => 50 * degree, forMs),
  },
  loss: {
    cause: "network",
    isMasked: false,
    inject: ({ network }, { slot }, degree, forMs) =>
      network.slowDown(slot, (dice) => (dice.chance(0.1 * degree) ? RETRANSMIT_MS : 0), forMs),
  },
  pauses: pauses(1_000, (degree) => Math.min(900, 600 * degree)),
  "cpu-quota": pauses(100, (degree) => Math.min(98, 95 * degree)),
  "slow-disk": {
    cause: "disk",
    isMasked: true,
    inject: (_, { disk }, degree, forMs) => disk.slowDown(40 * degree, forMs),
  },
  "frozen-disk": {
    cause: "disk",
    isMasked: true,
    inject: ({ timeline }, { disk }, _, forMs) => disk.stall(timeline.now + forMs),
  },
  "cut-link": {
    cause: "link",
    isMasked: true,
    inject: (cluster, victim, _, forMs) =>
      cut(cluster, victim, leaderOf(cluster.machines) as Machine, forMs),
  },
  isolation: {
    cause: undefined,
    isMasked: false,
    inject: (cluster, victim, _, forMs) => {
      for (const peer of cluster.machines) if (peer !== victim) cut(cluster, victim, peer, forMs);
    },
  },
};

function pauses(periodMs: Millis, pauseMs: (degree: number) => Millis): GrayFault {
  return {
    cause: "cpu",
    isMasked: false,
    inject: (cluster, victim, degree, forMs) => {
      for (let at = 0; at < forMs; at += periodMs)
        cluster.timeline.after(at, () => void cluster.pause(victim, pauseMs(degree)));
    },
  };
}

function cut({ network, timeline }: SimulatedCluster, a: Machine, b: Machine, forMs: Millis): void {
  network.cut(a.slot, b.slot, timeline.now + forMs);
  network.cut(b.slot, a.slot, timeline.now + forMs);
}
