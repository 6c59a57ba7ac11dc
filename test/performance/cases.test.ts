import { expect, test } from "vitest";
import { CASES, type Figures, type Measured, rowsOf } from "./cases.ts";
import { report } from "./report.ts";

const compare = (measured: Measured) => report(rowsOf(measured), "etcd");

const figures = (answered: number, p50Ms: number, failed = 0): Figures => ({
  answered,
  p50Ms,
  p99Ms: p50Ms,
  cpuMs: p50Ms,
  residentMiB: p50Ms,
  failed,
});

/** Each case gets the same rounds: the figures of etcd and those of Holdfast. */
const rounds = (...pairs: readonly [Figures, Figures][]): Measured =>
  new Map(
    CASES.map((one) => [one, pairs.map(([baseline, candidate]) => ({ baseline, candidate }))]),
  );

test("a case misses its target if the median ratio is too low, or too high for latencies", () => {
  const [usual, slow, fast] = [figures(1000, 2), figures(900, 9), figures(5000, 1)];

  const equal = compare(rounds([usual, usual], [slow, slow], [fast, fast]));
  const faster = compare(
    rounds([usual, figures(10_000, 0.2)], [slow, figures(11_000, 0.1)], [fast, figures(1, 9)]),
  );
  const failing = compare(rounds([usual, figures(90_000, 0.1, 1)]));

  expect(equal.table).toContain(
    "| puts/s, 256 in flight | 1000 (900–5000) | 1000 (900–5000) | 1.00 (1.00–1.00) | ≥ 1.3 | MISS |",
  );
  expect(equal.misses).toBe(14);
  expect(faster.table).toContain(
    "| 2.00 (1.00–9.00) | 0.20 (0.10–9.00) | 0.10 (0.01–9.00) | ≤ 0.1 | PASS |",
  );
  expect(faster.misses).toBe(0);
  expect(failing.misses).toBe(23);
});

test("a ratio compares only figures of the same round", () => {
  const { table } = compare(
    rounds(
      [figures(1000, 1), figures(1100, 1)],
      [figures(2000, 1), figures(6000, 1)],
      [figures(4000, 1), figures(4400, 1)],
    ),
  );

  expect(table).toContain(
    "| 2000 (1000–4000) | 4400 (1100–6000) | 1.10 (1.10–3.00) | ≥ 1.3 | MISS |",
  );
});

test("without a baseline, the target applies to the median figure", () => {
  const { table, misses } = report(
    [
      { title: "pause", measured: [20, 90, 30], target: { atMost: 50 } },
      { title: "rate", measured: [900], target: { atLeast: 1000 } },
    ],
    "",
  );

  expect(table.split("\n")).toEqual([
    "| case | Holdfast | target |  |",
    "| --- | --- | --- | --- |",
    "| pause | 30.00 (20.00–90.00) | ≤ 50 | PASS |",
    "| rate | 900 | ≥ 1000 | MISS |",
  ]);
  expect(misses).toBe(1);
});
