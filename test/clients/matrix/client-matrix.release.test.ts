// Under each fault, no client fares worse on Holdfast than on etcd. test/README.md has the
// settings.
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { CELLS, cellsNamed } from "./cells.ts";
import { type CellResult, judgeCell, judgedPairs } from "./judge-cell.ts";
import { buildPrograms, LIBRARIES, librariesNamed } from "./libraries.ts";
import { formatTables } from "./tables.ts";
import { regressionsOf } from "./verdict.ts";

const { MATRIX_CELLS, MATRIX_CLIENTS, MATRIX_CHECKOUT, MATRIX_RESULTS } = process.env;
const cells = MATRIX_CELLS ? cellsNamed(MATRIX_CELLS.split(",")) : CELLS;
const libraries = MATRIX_CLIENTS ? librariesNamed(MATRIX_CLIENTS.split(",")) : LIBRARIES;
const checkout = MATRIX_CHECKOUT ? resolve(MATRIX_CHECKOUT) : undefined;
const directory = resolve(MATRIX_RESULTS || (await mkdtemp(join(tmpdir(), "holdfast-matrix-"))));

const results: CellResult[] = [];
let building: Promise<void> | undefined;

for (const cell of cells) {
  test(cell.name, async (context) => {
    requireTool("pinned-etcd", context);
    requireTool("netns", context);
    requireTool("iptables", context);
    if (cell.fault.needsMachines) requireTool("loop", context);
    for (const tool of libraries.flatMap(({ tools }) => tools)) requireTool(tool, context);
    building ??= buildPrograms(libraries);
    await building;

    const result = await judgeCell(cell, { libraries, directory, checkout });
    results.push(result);
    await writeFile(join(directory, "results.json"), JSON.stringify(results, undefined, 2));

    const regressions = judgedPairs(cell, result.pairs).flatMap(regressionsOf);
    expect(regressions.length, `worse than etcd:\n${regressions.join("\n")}\n`).toBe(0);
  });
}

afterAll(async () => {
  if (results.length === 0) return;
  const tables = formatTables(results);
  await writeFile(join(directory, "tables.md"), tables);
  process.stdout.write(`\n${tables}\nThe tables, results.json and all logs are in ${directory}\n`);
});
