import { messageOf } from "@holdfast/base";
import { z } from "zod";
import { ConfigError } from "./config-error.ts";
import { parseChecked } from "./parse-cluster-config.ts";

/** A fault of one direction of a link. */
export interface DirectionFault {
  /** Holds back all bytes, like a firewall that drops packets. */
  readonly blocked?: boolean | undefined;
  readonly delayMs?: number | undefined;
  /** A random additional delay of up to this time, in ms. */
  readonly jitterMs?: number | undefined;
}

export interface LinkFault {
  readonly send?: DirectionFault | undefined;
  readonly receive?: DirectionFault | undefined;
}

/** At most one of the fields is set. */
export interface DiskFault {
  /** Delays each write and each sync. */
  readonly delayMs?: number | undefined;
  /** Writes and syncs wait until the fault ends. */
  readonly stalled?: true | undefined;
  /** No disk space is free (`ENOSPC`). */
  readonly full?: true | undefined;
  /** Writes and syncs fail (`EIO`). */
  readonly failing?: true | undefined;
}

/** The faults that a node started with `--enable-faults` injects into itself. */
export interface Faults {
  /** By the name of the other member; `*` is for all members without an own entry. */
  readonly links?: Readonly<Record<string, LinkFault>> | undefined;
  readonly disk?: DiskFault | undefined;
  /** Shifts the wall clock of the process. */
  readonly clockOffsetMs?: number | undefined;
  /** Blocks the event loop once. */
  readonly stallMs?: number | undefined;
  /** All faults end after this time. */
  readonly forMs?: number | undefined;
}

/**
 * A fault of the whole process of a node. Its supervisor injects it, because the process cannot.
 */
export interface ProcessFault {
  /**
   * `killed` as with `kill -9`, and not started again; or `paused`, so that connections stay open
   * without a response.
   */
  readonly state: "killed" | "paused";
  /** The process continues after this time. */
  readonly forMs: number;
}

/** All faults end after this time, so that a lost controller cannot leave a node with faults. */
export const FAULTS_MS_MAX = 600_000;
export const FAULT_DELAY_MS_MAX = 60_000;
/** Longer than the default of `limits.stallLimitMs`, after which the node ends itself. */
export const FAULT_STALL_MS_MAX = 60_000;
const YEAR_MS = 366 * 24 * 3_600_000;

const directionSchema = z.strictObject({
  blocked: z.boolean({ error: "true or false" }).optional(),
  delayMs: milliseconds(0, FAULT_DELAY_MS_MAX).optional(),
  jitterMs: milliseconds(0, FAULT_DELAY_MS_MAX).optional(),
});

const onlyTrue = z.literal(true, { error: "true, or no such field" }).optional();
const DISK_EXPECTED = "only one of the fields delayMs, stalled, full, failing";

const faultsSchema: z.ZodType<Faults> = z.strictObject({
  links: z
    .record(
      z.string(),
      z.strictObject({ send: directionSchema.optional(), receive: directionSchema.optional() }),
      { error: "an object with the names of members, or *" },
    )
    .optional(),
  disk: z
    .strictObject({
      delayMs: milliseconds(0, FAULT_DELAY_MS_MAX).optional(),
      stalled: onlyTrue,
      full: onlyTrue,
      failing: onlyTrue,
    })
    .refine((disk) => Object.keys(disk).length <= 1, { error: DISK_EXPECTED })
    .optional(),
  clockOffsetMs: milliseconds(-YEAR_MS, YEAR_MS).optional(),
  stallMs: milliseconds(1, FAULT_STALL_MS_MAX).optional(),
  forMs: milliseconds(1, FAULTS_MS_MAX).optional(),
});

const processFaultSchema: z.ZodType<ProcessFault> = z.strictObject({
  state: z.enum(["killed", "paused"], { error: "killed or paused" }),
  forMs: milliseconds(1, FAULTS_MS_MAX).default(FAULTS_MS_MAX),
});

/**
 * Parses and checks the JSON text of faults.
 *
 * @throws ConfigError with all problems
 */
export function parseFaults(text: string): Faults {
  return parseWith(faultsSchema, text);
}

/** @throws ConfigError with all problems */
export function parseProcessFault(text: string): ProcessFault {
  return parseWith(processFaultSchema, text);
}

function parseWith<Parsed>(schema: z.ZodType<Parsed>, text: string): Parsed {
  try {
    JSON.parse(text);
  } catch (error) {
    const found = text === "" ? "nothing" : `an error: ${messageOf(error)}`;
    throw new ConfigError("faults", [{ path: "", line: undefined, expected: "JSON", found }]);
  }
  return parseChecked(text, "faults", schema).data;
}

function milliseconds(min: number, max: number): z.ZodType<number> {
  const error = `a whole number of milliseconds from ${min} to ${max}`;
  return z.int({ error }).min(min, { error }).max(max, { error });
}
