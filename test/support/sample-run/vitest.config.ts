import { defineConfig } from "vitest/config";

// The run that test-report.slow.test.ts examines.
export default defineConfig({
  root: new URL("../../..", import.meta.url).pathname,
  test: {
    include: ["test/support/sample-run/sample.ts"],
    setupFiles: ["test/support/show-logs.ts"],
    reporters: ["default", "./scripts/closing-line-reporter.mjs"],
  },
});
