import { expect, test } from "vitest";
import { requireTool } from "../require-tool.ts";
import { CASES, compare, type Figures, LARGE_CASES } from "./cases.ts";
import { chartPage } from "./chart.ts";
import { measureGrowth } from "./growth.ts";
import { type Measured, measure, measureLarge } from "./measure.ts";

/** Long enough to compile the load program and the modules that it imports. */
const TIMEOUT_MS = 300_000;
const SHORT = { rounds: 1, seconds: 0.2, warmUpSeconds: 0.2 };

test("both stores answer requests of each case", { timeout: TIMEOUT_MS }, async (context) => {
  requireTool("go", context);
  requireTool("etcd", context);

  expectFigures(CASES, await measure({ ...SHORT, kills: 3 }));
});

test("both stores are measured with many keys", { timeout: TIMEOUT_MS }, async (context) => {
  requireTool("go", context);
  requireTool("etcd", context);

  const measured = await measureLarge({ ...SHORT, memoryKeys: 1_000, manyKeys: 20_000 });

  expectFigures(LARGE_CASES, measured);
});

test("the cost of puts and events is measured", { timeout: TIMEOUT_MS }, async (context) => {
  requireTool("go", context);

  const table = await measureGrowth(SHORT, [1_000, 2_000]);

  const rows = table.split("\n").slice(2);
  expect(rows).toHaveLength(16);
  for (const row of rows) expect(row).toMatch(/^\| .* \| [1-9]\d* \| [\d.]+ \|$/);
});

function expectFigures(cases: typeof CASES, { etcd, holdfast }: Measured): void {
  for (const one of cases) {
    // A busy machine may refuse some requests.
    expect(etcd[0]?.get(one.load)?.[one.figure], one.title).toBeGreaterThan(0);
    expect(holdfast[0]?.get(one.holdfast ?? one.load)?.[one.figure], one.title).toBeGreaterThan(0);
  }
}

const round = (answered: number, p50Ms: number, failed = 0): ReadonlyMap<string, Figures> =>
  new Map(
    CASES.flatMap(({ load, holdfast = load }) => [load, holdfast]).map((load) => [
      load,
      { answered, p50Ms, failed },
    ]),
  );

test("a case misses its target if the ratio of the medians is too low, or too high for latencies", () => {
  const etcd = [round(1000, 2), round(900, 1), round(5000, 9)];

  const equal = compare(CASES, etcd, etcd);
  const faster = compare(CASES, etcd, [round(10_000, 0.2), round(11_000, 0.1), round(1, 9)]);
  const failing = compare(CASES, etcd, [round(90_000, 0.1, 1)]);

  expect(equal.table).toContain(
    "| puts/s, 256 in flight | 1000 (900–5000) | 1000 (900–5000) | 1.00 | ≥ 1.3 | MISS |",
  );
  expect(equal.misses).toBe(8);
  expect(faster.table).toContain("| 2.00 (1.00–9.00) | 0.20 (0.10–9.00) | 0.10 | ≤ 0.1 | PASS |");
  expect(faster.misses).toBe(0);
  expect(failing.misses).toBe(10);
});

test("the page shows each load of both stores, and needs no other file", () => {
  const page = chartPage([round(1000, 2)], [round(2000, 1)], { notes: ["two cores"] });

  expect(page).toContain("etcd, 1024 in flight: 1000/s, 2.00 ms");
  expect(page).toContain("Holdfast, 1024 in flight: 2000/s, 1.00 ms");
  expect(page).not.toMatch(/https?:|src=|href=/);
});
