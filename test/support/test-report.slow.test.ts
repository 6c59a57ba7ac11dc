import { fileURLToPath } from "node:url";
import { Subprocess } from "@holdfast/testkit";
import { expect, test } from "vitest";

const SKIPPED =
  'skipped "needs a tool" in test/support/sample-run/sample.ts: needs no-such-tool: install no-such-tool';

async function runSample(pattern: string, CI?: string) {
  const config = "test/support/sample-run/vitest.config.ts";
  const vitest = new Subprocess({
    command: ["node_modules/.bin/vitest", "run", "--config", config, "-t", pattern],
    cwd: fileURLToPath(new URL("../..", import.meta.url)),
    env: { CI, NO_COLOR: "1", RECORD_SECONDS: undefined },
  });
  const code = await vitest.exited;
  return { code, lastLines: vitest.stdout.split("\n").slice(-3, -1), errors: vitest.stderr };
}

test("the last lines say what was skipped and why", async () => {
  expect(await runSample("passes|tool")).toMatchObject({
    code: 0,
    lastLines: [SKIPPED, "1 passed, 0 failed, 1 skipped"],
  });
});

test("in CI, a missing tool fails the run", async () => {
  expect(await runSample("passes|tool", "true")).toMatchObject({
    code: 1,
    lastLines: [`failed: ${SKIPPED}`, "1 passed, 1 failed"],
  });
});

test("the error of a failed test has the end of each node's log", async () => {
  const { code, errors } = await runSample("fails");

  expect(code).toBe(1);
  expect(errors).toMatch(/to be 'wrong'.*\n--- n1 .*\n(\{.*\n)*.*"event":"start"/);
});
