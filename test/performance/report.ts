/** One line of a benchmark's result. */
export interface Row {
  readonly title: string;
  /** The figure of each round. */
  readonly measured: readonly number[];
  /** The figures of the baseline, from the same rounds. */
  readonly against?: readonly number[];
  /** The numbers of failed requests. With one of its own, the row misses its target. */
  readonly failed?: { readonly measured: number; readonly against?: number };
  /** Applies to the median ratio to the baseline, or without one to the median figure. */
  readonly target?: { readonly atLeast: number } | { readonly atMost: number } | undefined;
}

export interface Report {
  /** A Markdown table. */
  readonly table: string;
  /** The number of rows that miss their target. */
  readonly misses: number;
}

/**
 * The ratio of a row is the median of its rounds' ratios, because only the two figures of one round
 * are measured together.
 */
export function report(rows: readonly Row[], baseline: string): Report {
  const head = ["case", baseline, "Holdfast", "ratio", "target", ""];
  const body = rows.map(cellsOf);
  const hasBaseline = rows.some(({ against }) => against !== undefined);
  const shown = (cells: readonly string[]) =>
    cells.filter((_, column) => hasBaseline || (column !== 1 && column !== 3));
  return {
    table: tableOf(shown(head), body.map(shown)),
    misses: body.filter((cells) => cells[5] === "MISS").length,
  };
}

/** Formats a Markdown table. */
export function tableOf(head: readonly string[], body: readonly (readonly string[])[]): string {
  const lines = [head, head.map(() => "---"), ...body];
  return lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

/** The ratio to the baseline in each round. */
function ratiosOf({ measured, against }: Row): readonly number[] | undefined {
  return against?.map((figure, round) => (measured[round] ?? Number.NaN) / figure);
}

function cellsOf(row: Row): readonly string[] {
  const { title, measured, against, failed, target } = row;
  const ratios = ratiosOf(row);
  const cells = [title, summary(against, failed?.against), summary(measured, failed?.measured)];
  if (target === undefined) return [...cells, summary(ratios), "", ""];
  const judged = median(ratios ?? measured);
  const [bound, isMet] =
    "atLeast" in target
      ? [`≥ ${target.atLeast}`, judged >= target.atLeast]
      : [`≤ ${target.atMost}`, judged <= target.atMost];
  return [...cells, summary(ratios), bound, isMet && !failed?.measured ? "PASS" : "MISS"];
}

/** The median, the lowest and the highest value, and the number of failed requests. */
export function summary(values: readonly number[] | undefined, failed = 0): string {
  if (values === undefined) return "";
  const [middle, low, high] = [median(values), Math.min(...values), Math.max(...values)];
  const digits = high >= 100 ? 0 : middle >= 0.1 ? 2 : 3;
  const notes = [
    ...(values.length > 1 ? [`${low.toFixed(digits)}–${high.toFixed(digits)}`] : []),
    ...(failed > 0 ? [`${failed} failed`] : []),
  ];
  return middle.toFixed(digits) + (notes.length > 0 ? ` (${notes.join(", ")})` : "");
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
}

/** Prints the progress or the result of a benchmark. */
export function show(text: string): void {
  process.stdout.write(`${text}\n`);
}
