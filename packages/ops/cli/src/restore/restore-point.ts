import type { RestorePoint } from "@holdfast/backup";
import { epochMsOf } from "../epoch-ms.ts";
import { wholeNumber } from "../global-options.ts";
import { UsageError } from "../usage-error.ts";

export interface PointOptions {
  readonly revision?: string | undefined;
  readonly at?: string | undefined;
}

/** RFC 3339, with optional seconds. */
const TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|[+-]\d\d:?\d\d)?$/i;

/**
 * Returns the state that `--revision` or `--at` names.
 *
 * @param now in ms since 1970
 * @throws UsageError
 */
export function restorePoint({ revision, at }: PointOptions, now: number): RestorePoint {
  if (revision !== undefined && at !== undefined)
    throw new UsageError("--revision cannot be used with --at");
  if (revision !== undefined)
    return { revision: wholeNumber("--revision", revision, 1, Number.MAX_SAFE_INTEGER) };
  if (at === undefined) return {};
  const time = timeOf(at);
  if (time <= now) return { time, now };
  throw new UsageError(
    `--at ${at} is in the future (the current time is ${new Date(now).toISOString()}): check the time zone, or omit --at for the latest state`,
  );
}

function timeOf(text: string): number {
  const [, day, clock, zone] = TIME.exec(text) ?? [];
  const time = epochMsOf(`${day}T${clock}${zone ?? "Z"}`);
  if (time === undefined) {
    throw new UsageError(`--at expects a time such as 2026-12-24T15:00:00Z, not ${text}`);
  }
  if (zone !== undefined) return time;
  throw new UsageError(
    `--at ${text} is missing a time zone: use ${day}T${clock}Z for UTC, as in the logs, or add an offset such as -05:00`,
  );
}
