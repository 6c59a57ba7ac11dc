import type { Operation } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";
import { BUILD_LEVELS } from "./replica-options.ts";

/** The compiler requires a line for each new operation. Its level is the one after the latest release (decision 20). */
const OPERATION_LEVELS: Record<Operation["kind"], number> = {
  put: 1,
  "delete-range": 1,
  txn: 1,
  compact: 1,
  "raise-revision": 1,
  "session-open": 1,
  "session-expire": 1,
  "lease-grant": 1,
  "lease-revoke": 1,
  "lease-renew": 1,
  "lease-checkpoint": 1,
  alarm: 1,
  auth: 1,
};

test("BUILD_LEVELS lists each operation that the first level lacks", () => {
  const later = Object.entries(OPERATION_LEVELS).filter(([, level]) => level > 1);

  expect(BUILD_LEVELS.operations).toEqual(Object.fromEntries(later));
});

test("NEWEST_LEVEL covers all levels in BUILD_LEVELS", () => {
  const { newest, operations, messages } = BUILD_LEVELS;
  const levels = [...Object.values(operations), ...Object.values(messages)];

  expect(newest).toBeGreaterThanOrEqual(Math.max(1, ...levels));
});
