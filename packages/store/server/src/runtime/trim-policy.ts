import type { Millis } from "@holdfast/base";

/** Below these shares of one core, the load is light, or the node is idle. */
const CPU_SHARE = { light: 0.3, idle: 0.025 };
/** An idle node allocates too little to be worth a check every second. */
export const CHECK_MS = { active: 1_000, idle: 5_000 } as const;
/** Free memory is returned after this long without heavy load. */
const TRIM_AFTER_MS: Millis = 15_000;
/** Less work than this since the last trim has freed too little to return. */
const TRIM_AFTER_CPU_MS: Millis = 500;

export interface TrimObservation {
  /** The share of one core that the process has used since the last check. */
  readonly cpuShare: number;
  /** The time since the last trim or heavy load, whichever was later. */
  readonly quietMs: Millis;
  readonly cpuSinceTrimMs: Millis;
}

export interface TrimStep {
  readonly load: "heavy" | "light" | "idle";
  /** Whether to return free chunks and allocator pages to the system. */
  readonly shouldTrim: boolean;
  readonly nextCheckMs: Millis;
}

/** Decides what one check of `MemoryTrimmer` does (decision 79). */
export function nextTrimStep({ cpuShare, quietMs, cpuSinceTrimMs }: TrimObservation): TrimStep {
  if (cpuShare > CPU_SHARE.light)
    return { load: "heavy", shouldTrim: false, nextCheckMs: CHECK_MS.active };
  const shouldTrim = quietMs >= TRIM_AFTER_MS && cpuSinceTrimMs >= TRIM_AFTER_CPU_MS;
  return cpuShare < CPU_SHARE.idle
    ? { load: "idle", shouldTrim, nextCheckMs: CHECK_MS.idle }
    : { load: "light", shouldTrim, nextCheckMs: CHECK_MS.active };
}
