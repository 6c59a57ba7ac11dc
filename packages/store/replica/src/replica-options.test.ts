import { expect, test } from "vitest";
import { BUILD_LEVELS } from "./replica-options.ts";

test("NEWEST_LEVEL covers all levels in BUILD_LEVELS", () => {
  const { newest, operations, messages } = BUILD_LEVELS;
  const levels = [...Object.values(operations), ...Object.values(messages)];

  expect(newest).toBeGreaterThanOrEqual(Math.max(1, ...levels));
});
