import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

// The run that test-report.slow.test.ts examines.
export default defineConfig({
  root: fileURLToPath(new URL("../../..", import.meta.url)),
  test: {
    include: ["test/support/sample-run/sample.ts"],
    setupFiles: ["test/support/show-logs.ts"],
    reporters: ["default", "./scripts/test/closing-line-reporter.mjs"],
  },
});
