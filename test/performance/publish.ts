// The case `publish` of the benchmark: one run that writes all figures of the documentation.
import { readFile, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { git, ROOT } from "../release/parts.ts";
import { chart, factorOf } from "./chart.ts";
import { measureEveryday } from "./everyday.ts";
import type { BenchFlags } from "./options.ts";
import { median, type Row, ratiosOf, report } from "./report.ts";
import { measureStore } from "./store.ts";

type Section = "everyday" | "loopback" | "distant" | "cold";

interface PublishedRun {
  /** One sentence about the code and the machine. */
  readonly conditions: string;
  readonly sections: Readonly<Record<Section, readonly Row[]>>;
}

const RUN_FILE = join(ROOT, "test/performance/published-run.json");
/** Two clusters of the same store differ by about this factor. */
const EQUAL_FACTOR = 1.15;

/** The rows of the README and of the chart. Less is better in those with a unit. */
const HIGHLIGHTS: readonly (readonly [
  Section,
  titleStart: string,
  label: string,
  unit?: string,
])[] = [
  ["everyday", "steady state: median put", "steady state: median put", "ms"],
  ["everyday", "steady state: CPU", "steady state: CPU per member", "ms/s"],
  ["everyday", "lock handovers", "steady state: lock handovers/s"],
  ["everyday", "idle: CPU", "idle: CPU per member", "ms/s"],
  ["loopback", "puts/s, 256 ", "puts/s, 256 in flight"],
  ["loopback", "linearizable gets/s, 128 ", "linearizable gets/s, 128 in flight"],
  ["loopback", "paged list of 100,000", "list 100,000 keys in pages, keys/s"],
  ["loopback", "count of 100,000", "count 100,000 keys, calls/s"],
  ["loopback", "failover", "failover after `kill -9` of the leader", "ms"],
  ["loopback", "lease renewals/s, 1 ", "lease renewals/s, one at a time"],
  ["distant", "puts/s, 1 ", "TLS, members 60 ms apart: puts/s, one at a time"],
  ["distant", "puts/s, 256 ", "TLS, members 60 ms apart: puts/s, 256 in flight"],
  ["cold", "puts/s, 256 ", "TLS, cold start: puts/s, 256 in flight"],
  ["cold", "1 MB puts/s", "TLS, cold start: 1 MB puts/s"],
];

/** Measures all sections against etcd, saves the figures, and writes the documents from them. */
export async function publish({
  rounds = "3",
  seconds = "5",
}: BenchFlags): Promise<readonly Row[]> {
  const given = { vs: "etcd", rounds, seconds };
  const deployed = { ...given, tls: true, cold: true };
  const measurements: Record<Section, () => Promise<readonly Row[]>> = {
    everyday: () => measureEveryday({ rounds }),
    loopback: () => measureStore(given),
    distant: () => measureStore({ ...deployed, rtt: "60" }),
    cold: () => measureStore(deployed),
  };
  const conditions = `Commit \`${git("rev-parse", "--short", "HEAD")}\`, Node.js ${process.versions.node}, ${availableParallelism()} cores, \`--rounds ${rounds} --seconds ${seconds}\`.`;
  const rounded = (_: string, value: unknown) =>
    typeof value === "number" ? Number(value.toPrecision(6)) : value;
  const sections: Record<string, readonly Row[]> = {};
  for (const [name, measure] of Object.entries(measurements)) {
    sections[name] = await measure();
    // The failure of a later section must not lose these figures.
    await writeFile(RUN_FILE, `${JSON.stringify({ conditions, sections }, rounded)}\n`);
  }
  for (const [path, text] of await publishedFiles()) await writeFile(path, text);
  return Object.values(sections).flat();
}

/** Returns the text that each document must have for the saved run, by its absolute path. */
export async function publishedFiles(): Promise<ReadonlyMap<string, string>> {
  const saved = await readFile(RUN_FILE, "utf8");
  // JSON has null for a figure that is not finite.
  const { conditions, sections }: PublishedRun = JSON.parse(saved, (_, v) => v ?? Number.NaN);
  const highlights = HIGHLIGHTS.map((highlight) => highlightOf(sections, highlight));
  const head = ["| case | etcd | Holdfast | better |", "| --- | ---: | ---: | --- |"];
  const summary = [...head, ...highlights.map(({ line }) => line)].join("\n");
  const tables = Object.values(sections).map((rows) => report(rows, "etcd").table);
  const [readme, page] = [join(ROOT, "README.md"), join(ROOT, "docs/reference/performance.md")];
  return new Map([
    [readme, await withTables(readme, [summary])],
    [page, (await withTables(page, tables)).replace(/^Commit `.*$/m, conditions)],
    [join(ROOT, "docs/reference/performance.svg"), chart(highlights)],
  ]);
}

function highlightOf(
  sections: PublishedRun["sections"],
  [section, titleStart, label, unit]: (typeof HIGHLIGHTS)[number],
) {
  const row = sections[section].find(({ title }) => title.startsWith(titleStart));
  if (row === undefined) throw new Error(`the section ${section} has no row "${titleStart}"`);
  if (row.failed?.measured || row.failed?.against)
    throw new Error(`requests failed in "${row.title}", so it has no winner: repeat the run`);
  const ratio = median(ratiosOf(row) ?? []);
  const advantage = unit === undefined ? ratio : 1 / ratio;
  const figures = [row.against ?? [], row.measured].map(median).map((figure) => {
    const text = figure.toLocaleString("en", { maximumFractionDigits: figure < 20 ? 1 : 0 });
    return unit === undefined ? text : `${text} ${unit}`;
  });
  const better =
    Math.max(ratio, 1 / ratio) < EQUAL_FACTOR
      ? "about equal"
      : `${advantage > 1 ? "Holdfast" : "etcd"}, ${factorOf(advantage)}`;
  return { label, advantage, line: `| ${[label, ...figures, better].join(" | ")} |` };
}

/** Replaces the tables that compare with etcd, in their order. */
async function withTables(path: string, tables: readonly string[]): Promise<string> {
  const prose = (await readFile(path, "utf8")).split(/^\| case \| etcd.*(?:\n\|.*)+/m);
  if (prose.length !== tables.length + 1)
    throw new Error(`${path} must have ${tables.length} tables that begin with "| case | etcd"`);
  return prose.map((text, at) => text + (tables[at] ?? "")).join("");
}
