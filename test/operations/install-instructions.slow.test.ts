import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";

test("the instructions for a new cluster in docs/guides/deploy.md work as they are written", {
  timeout: 180_000,
}, async () => {
  await using directory = await temporaryDirectory();

  const args = ["resilience", "--only", "documentation", "-o", "json"];
  const { code, stdout, stderr } = await holdfast(args, { cwd: directory.path });

  expect(code, stdout + stderr).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject([
    { verdict: "PASS", found: expect.stringMatching(/\b6\b/) },
  ]);
});
