// Formats the saved figures for the README, the performance page and its chart.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { ROOT } from "../../release/parts.ts";
import { median } from "../report.ts";
import { chart, factorOf } from "./chart.ts";
import type { PublishedRow } from "./published-row.ts";
import { SECTIONS } from "./sections.ts";

/** The latest measurement of one section. */
interface SavedRun {
  readonly commit: string;
  /** The versions of Node.js and etcd. */
  readonly node: string;
  readonly etcd: string;
  readonly cores: number;
  readonly rounds: number;
  readonly about: string;
  readonly rows: readonly PublishedRow[];
}

export const FIGURES_FILE: string = join(ROOT, "test/performance/publish/figures.json");
export const README: string = join(ROOT, "README.md");
export const PAGE: string = join(ROOT, "docs/reference/performance.md");
/** Two clusters of the same store differ by about this factor. */
export const EQUAL_FACTOR = 1.15;
const COLUMNS = 120;
const PEERS = { zookeeper: "ZooKeeper", nats: "NATS", valkey: "Valkey" };
const HEAD = "| case | etcd | Holdfast | better |\n| --- | ---: | ---: | --- |";

/** The saved runs by section. A section that was never measured has none. */
export async function savedRuns(): Promise<Readonly<Record<string, SavedRun>>> {
  return JSON.parse(await readFile(FIGURES_FILE, "utf8"));
}

/** Returns the text that each document must have for the saved runs, by its absolute path. */
export async function publishedFiles(): Promise<ReadonlyMap<string, string>> {
  const saved = await savedRuns();
  const runs = Object.entries(SECTIONS).flatMap(([name, { heading, readmeRows }]) =>
    saved[name] === undefined ? [] : [{ heading, readmeRows, ...saved[name] }],
  );
  const inReadme = runs.filter(({ readmeRows }) => readmeRows > 0);
  const highlights = inReadme.flatMap(({ rows, readmeRows }) => rows.slice(0, readmeRows));
  const summary = `${table(highlights, false)}\n\nMedians of ${conditionsOf(inReadme)}.`;
  const details = runs.flatMap((run) => [
    `### ${run.heading}`,
    wrap(run.about),
    run.rows.some(({ peers }) => peers) ? peersTable(run.rows) : table(run.rows, true),
    `Commit \`${run.commit}\`: ${conditionsOf([run])}.`,
  ]);
  const bars = highlights.map((row) => ({ label: row.title, advantage: advantageOf(row) }));
  return new Map([
    [README, await replaced(README, /^\| case \| etcd.*?^Medians of [^\n]*/ms, summary)],
    [PAGE, await replaced(PAGE, /^### .*?(?=\n\n## )/ms, details.join("\n\n"))],
    [join(ROOT, "docs/reference/performance.svg"), chart(bars)],
  ]);
}

function conditionsOf(runs: readonly SavedRun[]): string {
  const all = (name: "rounds" | "cores" | "node" | "etcd") =>
    [...new Set(runs.map((run) => run[name]))].join(" or ");
  return `${all("rounds")} rounds on ${all("cores")} cores, with Node.js ${all("node")} and etcd ${all("etcd")}`;
}

function table(rows: readonly PublishedRow[], withRanges: boolean): string {
  const lines = rows.map((row) => {
    const cells = [row.against ?? [], row.measured].map((figures) => {
      const [low, middle, high] = [Math.min(...figures), median(figures), Math.max(...figures)].map(
        (figure) => printed(figure).toLocaleString("en"),
      );
      const range = withRanges && figures.length > 1 ? `(${low}–${high})` : undefined;
      return [middle, row.unit, range].filter(Boolean).join(" ");
    });
    const advantage = advantageOf(row);
    const better =
      Math.max(advantage, 1 / advantage) < EQUAL_FACTOR
        ? "about equal"
        : `${advantage > 1 ? "Holdfast" : "etcd"}, ${factorOf(advantage)}`;
    return `| ${[row.title, ...cells, better].join(" | ")} |`;
  });
  return [HEAD, ...lines].join("\n");
}

/** Formats the medians of all stores. A cell is empty if that store does not run the workload. */
function peersTable(rows: readonly PublishedRow[]): string {
  const lines = rows.map(({ title, measured, against, peers = {} }) => {
    const all = [measured, against, ...Object.keys(PEERS).map((name) => peers[name])];
    const cells = all.map((figures) => figures && printed(median(figures)).toLocaleString("en"));
    return [title, ...cells];
  });
  const stores = ["Holdfast", "etcd", ...Object.values(PEERS)];
  return [["workload", ...stores], ["---", ...stores.map(() => "---:")], ...lines]
    .map((cells) => `|${cells.map((cell) => (cell ? ` ${cell} |` : " |")).join("")}`)
    .join("\n");
}

/** Divides the medians as printed, so that a reader can check the result. */
function advantageOf({ measured, against = [], unit }: PublishedRow): number {
  const [ours, theirs] = [printed(median(measured)), printed(median(against))];
  return unit === undefined ? ours / theirs : theirs / ours;
}

function printed(figure: number): number {
  return Number(figure.toFixed(figure < 1 ? 2 : figure < 20 ? 1 : 0));
}

function wrap(text: string): string {
  return text.replace(new RegExp(`(.{1,${COLUMNS}})(?: |$)`, "g"), "$1\n").trimEnd();
}

async function replaced(path: string, generated: RegExp, text: string): Promise<string> {
  const before = await readFile(path, "utf8");
  if (!generated.test(before)) throw new Error(`${path} has no text that matches ${generated}`);
  return before.replace(generated, () => text);
}
