import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { messageOf } from "@holdfast/base";
import { writeFileDurably } from "@holdfast/base/node";
import { ArgumentError } from "./argument-error.ts";
import {
  count,
  describeBudget,
  type Practice,
  type PracticeLine,
  runPractice,
  type Verdict,
} from "./practice.ts";
import { CHAPTERS, PRACTICES } from "./practices.ts";
import { resultPage } from "./report/result-page.ts";

export interface ResilienceOptions {
  /** The id of the only practice to run. Default: all. */
  readonly only?: string | undefined;
  readonly json: boolean;
  /** The file for the HTML page. */
  readonly page: string;
  /**
   * Whether to show the current step, in a line that the next step overwrites. Only for terminals.
   */
  readonly isInteractive: boolean;
}

const NAME_WIDTH = 32;
const VERDICT_WIDTH = 6;

/**
 * `holdfast resilience`: tests each resilience practice, such as failover or backups, on a real
 * cluster, one after the other.
 *
 * Returns the exit status: 1 if a practice fails.
 */
export async function resilienceCommand(options: ResilienceOptions): Promise<number> {
  const chosen = choose(options.only);
  const print = (text: string): boolean => options.json || process.stdout.write(text);
  const lines: PracticeLine[] = [];
  for (const { title, practices } of CHAPTERS) {
    const shown = practices.filter((practice) => chosen.includes(practice));
    if (shown.length === 0) continue;
    print(`\n${title}\n`);
    for (const practice of shown) {
      const line = await tryPractice(practice, (step) => {
        if (options.isInteractive) print(`\r\u001b[K  ... ${practice.name}: ${step.trim()}`);
      });
      if (options.isInteractive) print("\r\u001b[K");
      print(formatLine(line));
      lines.push(line);
    }
  }
  const withVerdict = (verdict: Verdict): number =>
    lines.filter((line) => line.verdict === verdict).length;
  const command = `npx --no holdfast resilience${options.only === undefined ? "" : ` --only ${options.only}`}`;
  await writeFileDurably(options.page, resultPage({ title: "Resilience", command, lines }));
  const total = `${withVerdict("PASS")} passed, ${withVerdict("FAIL")} failed`;
  if (options.json)
    process.stdout.write(`${JSON.stringify(lines.map(withoutCharts), undefined, 2)}\n`);
  print(`\n${total}\ncharts: ${options.page}\n`);
  return withVerdict("FAIL") === 0 ? 0 : 1;
}

function choose(only: string | undefined): readonly Practice[] {
  if (only === undefined) return PRACTICES;
  const found = PRACTICES.filter(({ id }) => id === only);
  if (found.length > 0) return found;
  const names = PRACTICES.map(({ id }) => id).join(", ");
  throw new ArgumentError(`unknown practice '${only}'; --only expects one of ${names}`);
}

/** A run that fails does not keep the later practices from running. */
function tryPractice(practice: Practice, print: (line: string) => void): Promise<PracticeLine> {
  // This process measures latencies, which the garbage of earlier practices would add to.
  setFlagsFromString("--expose-gc");
  runInNewContext("gc")();
  const startedAt = performance.now();
  print("starting a cluster");
  return runPractice(practice, print).catch((failure: unknown) => ({
    id: practice.id,
    practice: practice.name,
    verdict: "FAIL",
    seconds: Math.round((performance.now() - startedAt) / 1000),
    shown: undefined,
    failure: messageOf(failure),
  }));
}

function formatLine({ practice, verdict, seconds, shown, failure }: PracticeLine): string {
  const start = `  ${verdict.padEnd(VERDICT_WIDTH)}${practice.padEnd(NAME_WIDTH)}`;
  if (failure !== undefined) return `${start}${failure}\n`;
  if (shown === undefined) return `${start.trimEnd()}\n`;
  const indent = " ".repeat(VERDICT_WIDTH + 2);
  const details = [shown.found, ...shown.budgets.map(describeBudget)];
  return `${start}${shown.did} (${count(seconds)} s)\n${details.map((text) => `${indent}${text}\n`).join("")}`;
}

function withoutCharts({ shown, ...line }: PracticeLine): object {
  if (shown === undefined) return line;
  const { outcomes: _, ...rest } = shown;
  return { ...line, ...rest };
}
