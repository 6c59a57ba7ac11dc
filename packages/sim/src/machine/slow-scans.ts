import type { Clock } from "@holdfast/base";
import type { Engine } from "@holdfast/storage";
import type { Dice } from "../dice.ts";

/** The average duration of a scan. */
const SCAN_MS = 1;

/** Gives the scans of an engine's snapshots a duration, so that a member applies entries during its reads and loads. */
export function withSlowScans(engine: Engine, clock: Clock, dice: Dice): Engine {
  return {
    ...engine,
    snapshot: () => {
      const snapshot = engine.snapshot();
      return {
        ...snapshot,
        scan: async (scan) => {
          const rows = await snapshot.scan(scan);
          await new Promise<void>((resume) => clock.timer(dice.exponential(SCAN_MS), resume));
          return rows;
        },
      };
    },
  };
}
