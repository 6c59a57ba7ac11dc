import type { Millis } from "@holdfast/base";
import type { Dice } from "../dice.ts";

/** The continuous backup of a run, and the faults of its target. */
export interface BackupPlan {
  readonly isOn: boolean;
  readonly snapshotEveryMs: Millis;
  readonly retentionMs: Millis;
  readonly drillEveryMs: Millis;
  /** The mean duration of a request to the target. */
  readonly latencyMs: Millis;
  /** The share of writes that the target rejects, delays or repeats. */
  readonly faultProbability: number;
  /** The share of writes that the target acknowledges and loses, or of which it keeps a part. */
  readonly lossProbability: number;
  /**
   * How many times, at the end of the run, a whole cluster is wiped, copied, set back in time or
   * restored.
   */
  readonly disasters: number;
  /** Whether the target denies deletes, and the nodes know it. Default: false. */
  readonly isAppendOnly?: boolean;
}

export function drawBackup(dice: Dice): BackupPlan {
  return {
    isOn: dice.chance(0.25),
    snapshotEveryMs: dice.pick([8_000, 30_000, 3_600_000]),
    retentionMs: dice.pick([15_000, 60_000, 3_600_000]),
    drillEveryMs: dice.pick([20_000, 3_600_000]),
    latencyMs: dice.logarithmic(1, 100),
    faultProbability: dice.pick([0, 0.05, 0.3]),
    lossProbability: dice.pick([0, 0, 0.02, 0.1]),
    disasters: dice.between(0, 4),
    isAppendOnly: false,
  };
}
