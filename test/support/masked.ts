import { tmpdir } from "node:os";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/** For {@link masked}: sizes, times, revisions and process IDs, but not the 1 in `n1`. */
export const NUMBERS: RegExp = /\b\d+(\.\d+)?\b/g;
/** For {@link masked}, where a node's name depends on an election. */
export const NODE_NAMES: RegExp = /\bn\d\b/g;

/**
 * Prepares output for a snapshot of its wording. Replaces addresses, directories and hexadecimal
 * IDs, the column widths that depend on them, and the matches of the global patterns in `varying`.
 */
export function masked(text: string, ...varying: readonly RegExp[]): string {
  const common = text
    .replaceAll(ROOT, "")
    .replaceAll(tmpdir(), "TMP")
    .replace(/TMP[\\/]holdfast-\w+/g, "DIRECTORY")
    .replace(/127\.0\.0\.1:\d+/g, "ADDRESS")
    .replace(/\b(?!\d{1,11}\b)[0-9a-f]{6,}\b/g, "ID")
    .replace(/ {2,}/g, "  ");
  return varying.reduce((rest, pattern) => rest.replace(pattern, "…"), common).trimEnd();
}
