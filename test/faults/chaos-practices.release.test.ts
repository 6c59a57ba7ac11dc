import { CHAPTERS } from "@holdfast/chaos";
import { expect, onTestFinished, test, vi } from "vitest";

/** These practices need the whole machine, or repeat what other tests do. */
const ONLY_IN_SOAK = new Set([
  "balancing",
  "circuit-breaker",
  "continuous-monitoring",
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
const IS_RELEASE = process.env["TESTS"] === "release";
const SLOW_OPENING = new URL("slow-state-opening.mjs", import.meta.url);
const PRACTICES = CHAPTERS.flatMap(({ practices }) => practices);
const tested = PRACTICES.filter(({ id }) => IS_RELEASE || !ONLY_IN_SOAK.has(id));

// The budgets depend on the speed of the machine, so `holdfast resilience` checks them, and not
// this test.
test.for(tested)("$name: the cluster keeps its promises", { timeout: 300_000 }, async ({ run }) => {
  const shown = await run(() => undefined);

  expect(shown, shown.found).toMatchObject({ isCorrect: true });
});

test("continuous monitoring finds the damage on a node that starts slowly", {
  timeout: 300_000,
}, async () => {
  vi.stubEnv("NODE_OPTIONS", `${process.env["NODE_OPTIONS"] ?? ""} --import=${SLOW_OPENING}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const practice = PRACTICES.find(({ id }) => id === "continuous-monitoring");

  expect(await practice?.run(() => undefined)).toMatchObject({ isCorrect: true });
});
