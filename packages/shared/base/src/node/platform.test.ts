import { expect, test } from "vitest";
import { assertRuntimeRunsNodes } from "./platform.ts";

test.for([
  { node: "26.0.0" },
  { bun: "1.4.0" },
  { bun: "1.10.2" },
  { bun: "2.0.0" },
  { deno: "2.8.3" },
])("%o runs nodes", (versions) => {
  expect(() => assertRuntimeRunsNodes(versions)).not.toThrow();
});

test("Bun 1.3 is rejected with the version to upgrade to", () => {
  expect(() => assertRuntimeRunsNodes({ bun: "1.3.14" })).toThrowErrorMatchingInlineSnapshot(
    `[UnsupportedPlatformError: Bun 1.3.14 cannot run a Holdfast node: upgrade to Bun 1.4 or later, or use Node.js. connect() works on this version]`,
  );
});
