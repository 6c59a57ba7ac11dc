import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { byScenario, CHAPTERS } from "@holdfast/chaos";
import { expect, onTestFinished, test, vi } from "vitest";

const SLOW_OPENING = new URL("slow-state-opening.mjs", import.meta.url);
const PRACTICES = CHAPTERS.flatMap(({ practices }) => practices);
const OF_PRACTICES = readFileSync(
  new URL("../../packages/testing/chaos/src/practices.ts", import.meta.url),
  "utf8",
);
const OTHER_SCENARIOS = readdirSync(new URL("../../cluster-configs/chaos", import.meta.url))
  .map((file) => basename(file, ".yaml"))
  .filter((name) => !OF_PRACTICES.includes(`byScenario("${name}")`));
const tested = [...PRACTICES, ...OTHER_SCENARIOS.map((name) => ({ name, run: byScenario(name) }))];

// Time budgets depend on the speed of the machine, so only `holdfast resilience` checks them. Rate
// budgets follow from a configured limit or from the run's own load, and hold on any machine.
test.for(tested)("$name: the cluster keeps its promises", { timeout: 300_000 }, async ({ run }) => {
  const shown = await run(() => undefined);

  expect(shown, shown.found).toMatchObject({ isCorrect: true });
  for (const budget of shown.budgets)
    if ("perSecond" in budget)
      expect(budget.perSecond, budget.what).toBeLessThanOrEqual(budget.limitPerSecond);
});

test("continuous monitoring finds the corruption on a node that starts slowly", {
  timeout: 300_000,
}, async () => {
  vi.stubEnv("NODE_OPTIONS", `${process.env["NODE_OPTIONS"] ?? ""} --import=${SLOW_OPENING}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const practice = PRACTICES.find(({ id }) => id === "continuous-monitoring");

  expect(await practice?.run(() => undefined)).toMatchObject({ isCorrect: true });
});
