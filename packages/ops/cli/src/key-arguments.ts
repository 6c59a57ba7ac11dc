import type { KeySelector } from "@holdfast/client";
import { UsageError } from "./usage-error.ts";

/** The options that select several keys. */
export interface KeyOptions {
  readonly prefix?: boolean | undefined;
  /** The end of a range, exclusive. */
  readonly range?: string | undefined;
  readonly fromKey?: boolean | undefined;
}

export function isSingleKey({ prefix, range, fromKey }: KeyOptions): boolean {
  return prefix !== true && fromKey !== true && range === undefined;
}

/** @throws UsageError if several of the options are given, or the single key is empty */
export function selectKeys(key: string, options: KeyOptions): KeySelector {
  const { prefix = false, range, fromKey = false } = options;
  const given = [prefix, range !== undefined, fromKey].filter(Boolean).length;
  if (given > 1) throw new UsageError("specify only one of --prefix, --range and --from-key");
  if (prefix) return { prefix: key };
  if (fromKey) return { from: key };
  if (range !== undefined) return { from: key, to: range };
  if (key === "")
    throw new UsageError('a key must not be empty; use --prefix "" to select all keys');
  return key;
}
