import CliTable from "cli-table3";
import type { Terminal } from "../terminal.ts";

const NO_BORDERS = {
  top: "",
  "top-mid": "",
  "top-left": "",
  "top-right": "",
  bottom: "",
  "bottom-mid": "",
  "bottom-left": "",
  "bottom-right": "",
  left: "",
  "left-mid": "",
  mid: "",
  "mid-mid": "",
  right: "",
  "right-mid": "",
  middle: "  ",
};

/** The library's time grows with the square of the rows, so it aligns this many at a time. */
const BLOCK_ROWS = 1000;

/** Formats a table without borders. The caller must escape control characters in the cells. */
export function table(
  terminal: Terminal,
  head: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const dimHead = head.map(terminal.colours.dim);
  const blocks = [linesOf([dimHead, ...rows.slice(0, BLOCK_ROWS)])];
  for (let from = BLOCK_ROWS; from < rows.length; from += BLOCK_ROWS)
    blocks.push(linesOf([dimHead, ...rows.slice(from, from + BLOCK_ROWS)]).slice(1));
  return `${blocks.flat().join("\n")}\n`;
}

function linesOf(rows: readonly (readonly string[])[]): readonly string[] {
  const made = new CliTable({
    chars: NO_BORDERS,
    style: { head: [], border: [], "padding-left": 0, "padding-right": 0 },
  });
  made.push(...rows.map((row) => [...row]));
  const lines = made.toString().split("\n");
  return lines.map((line) => line.trimEnd());
}
