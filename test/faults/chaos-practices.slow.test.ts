import { CHAPTERS } from "@holdfast/chaos";
import { expect, test } from "vitest";

/** These practices need the whole machine, or repeat what other tests do. */
const ONLY_IN_SOAK = new Set([
  "balancing",
  "circuit-breaker",
  "decentralized",
  "degradation",
  "documentation",
  "failover",
  "immutable",
  "isolation",
  "recovery",
  "replication",
  "scaling",
  "sessions",
  "shutdown",
  "tenants",
  "zones",
]);
const IS_SOAK = process.env["TESTS"] === "soak";
const tested = CHAPTERS.flatMap(({ practices }) => practices).filter(
  ({ id }) => IS_SOAK || !ONLY_IN_SOAK.has(id),
);

// The budgets depend on the speed of the machine, so `holdfast resilience` checks them, and not this test.
test.for(tested)("$name: the cluster keeps its promises", { timeout: 300_000 }, async ({ run }) => {
  const shown = await run(() => undefined);

  expect(shown).toMatchObject({ isCorrect: true });
});
