import { z } from "zod";
import { COMPACTION_DEFAULT, type CompactionConfig } from "./cluster-config.ts";
import { durationMs } from "./duration.ts";

const HOUR_MS = 3_600_000;

/** The longest retention: a year. */
export const RETENTION_MS_MAX: number = 366 * 24 * HOUR_MS;
/**
 * The shortest retention. With less, clients that read a large range page by page would often fail.
 */
export const RETENTION_MS_MIN = 1000;

const MODE_EXPECTED = "one of periodic, revision";
const RETENTION_EXPECTED =
  "0 to disable compaction; in periodic mode, a duration such as 30m or 1h30m from 1s to 366 days (a bare number is hours); in revision mode, a number of revisions";

export const compactionModeSchema: z.ZodType<"periodic" | "revision"> = z.enum(
  ["periodic", "revision"],
  { error: MODE_EXPECTED },
);

/**
 * A text or a number, as in etcd's `--auto-compaction-retention`. Its meaning depends on the mode.
 */
export const retentionSchema: z.ZodType<string | number> = z.union([z.string(), z.number()], {
  error: RETENTION_EXPECTED,
});

export interface WrittenCompaction {
  readonly mode?: "periodic" | "revision" | undefined;
  readonly retention?: string | number | undefined;
}

/** Why a retention is invalid. */
export interface BrokenRetention {
  readonly expected: string;
  readonly found: string;
}

/**
 * Interprets the settings as etcd does: a bare number means hours, or revisions, and 0 disables
 * compaction.
 */
export function readCompaction(
  written: WrittenCompaction | undefined,
): CompactionConfig | BrokenRetention {
  if (written === undefined) return COMPACTION_DEFAULT;
  const { mode = "periodic", retention } = written;
  if (retention === undefined) {
    return mode === "periodic"
      ? COMPACTION_DEFAULT
      : {
          expected: "the number of revisions to retain, because mode is revision",
          found: "nothing",
        };
  }
  const text = String(retention).trim();
  const count = /^\d{1,15}$/.test(text) ? Number(text) : undefined;
  const broken = { expected: RETENTION_EXPECTED, found: JSON.stringify(retention) };
  if (count === 0) return { mode: "off" };
  if (mode === "revision") return count === undefined ? broken : { mode, revisions: count };
  const retentionMs = count === undefined ? durationMs(text) : count * HOUR_MS;
  if (retentionMs === 0) return { mode: "off" };
  const fits =
    retentionMs !== undefined && retentionMs >= RETENTION_MS_MIN && retentionMs <= RETENTION_MS_MAX;
  return fits ? { mode, retentionMs } : broken;
}

/** The inverse of {@link readCompaction}. */
export function writtenCompaction(
  compaction: CompactionConfig,
): Required<WrittenCompaction> | { readonly retention: 0 } {
  switch (compaction.mode) {
    case "periodic":
      return { mode: "periodic", retention: `${compaction.retentionMs}ms` };
    case "revision":
      return { mode: "revision", retention: compaction.revisions };
    case "off":
      return { retention: 0 };
  }
}
