import { CHAPTERS } from "@holdfast/chaos";
import { expect, test } from "vitest";

const built = CHAPTERS.flatMap(({ practices }) => practices).filter(({ run }) => run !== undefined);

// The budgets depend on the speed of the machine, so `holdfast resilience` checks them, and not this test.
test.for(built)("$name: the cluster keeps its promises", { timeout: 300_000 }, async ({ run }) => {
  const shown = await run?.(() => undefined);

  expect(shown).toMatchObject({ isCorrect: true });
});
