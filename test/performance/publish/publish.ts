// The case `publish` of the benchmark: measures the figures that the documentation shows.
import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { buildEtcdTools, etcdTool } from "../../etcd/etcd-tools.ts";
import { git } from "../../release/parts.ts";
import { type BenchFlags, UsageError } from "../options.ts";
import { type Row, show } from "../report.ts";
import { FIGURES_FILE, publishedFiles, savedRuns } from "./documents.ts";
import type { PublishedRow } from "./published-row.ts";
import { SECTIONS } from "./sections.ts";

const ROUNDS_DEFAULT = 5;
const KEYS_DEFAULT = 1_000_000;

/**
 * Measures the sections in `--only`, or else all. After each one, it replaces that section's saved
 * figures and rewrites the documents.
 *
 * @throws Error if a request fails or a figure is missing. The section then keeps its old figures.
 */
export async function publish(given: BenchFlags): Promise<readonly Row[]> {
  const known = Object.keys(SECTIONS);
  const only = given.only?.flatMap((names) => names.split(",")) ?? known;
  if (only.some((name) => !known.includes(name)))
    throw new UsageError(`--only takes ${known.join(", ")}`);
  if (only.includes("gray") && process.getuid?.() !== 0)
    throw new UsageError("the section gray needs root; select the others with --only");
  await buildEtcdTools();
  const version = execFileSync(etcdTool("etcd"), ["--version"], { encoding: "utf8" });
  const conditions = {
    commit: git("rev-parse", "--short", "HEAD").join(),
    node: process.versions.node,
    etcd: /[\d.]+/.exec(version)?.[0],
    cores: availableParallelism(),
    rounds: Number(given.rounds ?? ROUNDS_DEFAULT),
  };
  const all: Row[] = [];
  for (const [name, section] of Object.entries(SECTIONS).filter(([one]) => only.includes(one))) {
    show(`section ${name}`);
    const since = performance.now();
    const sizes = {
      rounds: conditions.rounds,
      seconds: Number(given.seconds ?? section.seconds),
      keys: Number(given.keys ?? KEYS_DEFAULT),
    };
    const rows = (await section.measure(sizes)).map(toSaved);
    const run = { ...conditions, about: section.about(sizes), rows };
    await writeFile(FIGURES_FILE, `${JSON.stringify({ ...(await savedRuns()), [name]: run })}\n`);
    for (const [path, text] of await publishedFiles()) await writeFile(path, text);
    show(`saved ${name} after ${Math.round((performance.now() - since) / 1000)} s`);
    all.push(...rows);
  }
  return all;
}

function toSaved({ title, unit, measured, against, peers, failed }: PublishedRow): PublishedRow {
  if (failed?.measured || failed?.against)
    throw new Error(`requests failed in "${title}", so it has no winner: repeat the section`);
  const rounded = (figures: readonly number[]) => {
    if (figures.length === 0 || !figures.every((one) => Number.isFinite(one) && one > 0))
      throw new Error(`"${title}" lacks a figure in [${figures}]: repeat the section`);
    return figures.map((one) => Number(one.toPrecision(6)));
  };
  return {
    title,
    unit,
    measured: rounded(measured),
    ...(against && { against: rounded(against) }),
    peers:
      peers && Object.fromEntries(Object.entries(peers).map(([name, all]) => [name, rounded(all)])),
  };
}
