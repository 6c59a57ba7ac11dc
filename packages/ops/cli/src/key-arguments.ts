import type { KeySelector } from "@holdfast/client";
import { UsageError } from "./usage-error.ts";

/** The options that select several keys. */
export interface KeyOptions {
  readonly prefix?: boolean | undefined;
  /** The end of a range, exclusive. */
  readonly range?: string | undefined;
  readonly fromKey?: boolean | undefined;
}

/** The options of a command that may act on all keys. */
export interface Confirmation {
  readonly yes?: boolean | undefined;
  readonly dryRun?: boolean | undefined;
}

/**
 * An unset variable in a script becomes an empty argument, which selects all keys.
 *
 * @param start the first key or the prefix; `undefined` if the command line has none
 * @param effect such as "restore all keys"
 * @throws UsageError
 */
export function confirmAllKeys(
  start: string | undefined,
  { yes, dryRun }: Confirmation,
  effect: string,
): void {
  if (start !== "" || yes === true || dryRun === true) return;
  throw new UsageError(
    `an empty key or prefix starts at the first key, so this may ${effect}; add --yes to confirm`,
  );
}

/** Like {@link confirmAllKeys}, for a command that writes keys under another prefix. */
export function confirmPrefixes(
  options: Confirmation & {
    readonly prefix?: string | undefined;
    readonly into?: string | undefined;
  },
): void {
  confirmAllKeys(options.prefix, options, "write all keys of the file");
  confirmAllKeys(options.into, options, "overwrite any key");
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
