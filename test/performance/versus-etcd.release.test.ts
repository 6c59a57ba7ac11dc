import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { CASES, LARGE_CASES, type Measured } from "./cases.ts";
import { measureGrowth } from "./growth.ts";
import { measure, measureLarge } from "./measure.ts";

/** Long enough to compile the load program and the modules that it imports. */
const TIMEOUT_MS = 300_000;
const SHORT = { rounds: 1, seconds: 0.2, warmUpSeconds: 0.2 };

test("both stores answer requests of each case", { timeout: TIMEOUT_MS }, async (context) => {
  requireTool("go", context);
  requireTool("etcd", context);

  expectFigures(CASES, await measure({ ...SHORT, kills: 3, keysMax: 1_000 }));
});

test("both stores are measured with many keys", { timeout: TIMEOUT_MS }, async (context) => {
  requireTool("go", context);
  requireTool("etcd", context);

  const measured = await measureLarge({ ...SHORT, memoryKeys: 1_000, manyKeys: 20_000 });

  expectFigures(LARGE_CASES, measured);
});

test("the cost of puts and events is measured", { timeout: TIMEOUT_MS }, async (context) => {
  requireTool("go", context);

  const rows = await measureGrowth(SHORT, [1_000, 2_000]);

  expect(rows).toHaveLength(2 * 16);
  for (const { title, measured } of rows) expect(measured[0], title).toBeGreaterThan(0);
});

function expectFigures(cases: typeof CASES, measured: Measured): void {
  expect([...measured.keys()]).toEqual(cases);
  for (const [{ title, figure }, [pair]] of measured) {
    // A busy machine may reject some requests.
    expect(pair?.baseline[figure], title).toBeGreaterThan(0);
    expect(pair?.candidate[figure], title).toBeGreaterThan(0);
  }
}
