import type { Change, Entry, RangeResponse } from "@holdfast/client";
import type { Terminal } from "../terminal.ts";
import { printable } from "./printable.ts";
import { table } from "./table.ts";

const HEAD = ["KEY", "VALUE", "REVISION", "CREATED", "VERSION"];

/** Formats entries as a table. A line below it says if there are more. */
export function entryTable(terminal: Terminal, { entries, more, count }: RangeResponse): string {
  const rows = entries.map((entry) => [
    printable(entry.keyBytes),
    printable(entry.value),
    String(entry.modRevision),
    String(entry.createRevision),
    String(entry.version),
  ]);
  const rest = more ? `${entries.length} of ${count} keys; use --limit 0 to show all\n` : "";
  return rows.length === 0 ? "no keys\n" : table(terminal, HEAD, rows) + rest;
}

/** Formats each entry as a line `KEY<tab>VALUE`, for other programs. */
export function entryLines(
  entries: readonly Entry[],
  { keysOnly }: { readonly keysOnly: boolean },
): string {
  return entries
    .map(({ keyBytes, value }) =>
      keysOnly ? `${printable(keyBytes)}\n` : `${printable(keyBytes)}\t${printable(value)}\n`,
    )
    .join("");
}

/**
 * Formats a change as one line with tabs: revision, PUT or DELETE, key, value, and the previous
 * value if present.
 */
export function changeLine(
  { colours }: Pick<Terminal, "colours">,
  { kind, revision, keyBytes, entry, previous }: Change,
): string {
  const what = kind === "put" ? colours.green("PUT") : colours.red("DELETE");
  const parts = [String(revision), what, printable(keyBytes)];
  if (entry !== undefined) parts.push(printable(entry.value));
  if (previous !== undefined) parts.push(colours.dim(`was ${printable(previous.value)}`));
  return parts.join("\t");
}
