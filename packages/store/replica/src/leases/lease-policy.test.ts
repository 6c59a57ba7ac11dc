import { expect, test } from "vitest";
import { CHECKPOINT_MS, checkpointDueAt, renewalAction } from "./lease-policy.ts";

const LEASE = { ttlSeconds: 10, remainingSeconds: 10 };
const SETTLED = { isInherited: false, hasProposal: false };

test.for([
  ["an ordinary lease", "extend", {}, {}],
  ["an inherited lease", "extend-and-log", {}, { isInherited: true }],
  ["a lease with an expiry in flight", "extend-and-log", {}, { hasProposal: true }],
  ["a checkpointed lease", "extend-and-log", { remainingSeconds: 4 }, {}],
  ["a key TTL", "log", { writtenAtMs: 1 }, {}],
] as const)("renewing %s: %s", ([, action, lease, observed]) => {
  expect(renewalAction({ ...LEASE, ...lease }, { ...SETTLED, ...observed })).toBe(action);
});

test("a renewal postpones a long lease's checkpoint, but not the closing of a shared lease", () => {
  const times = { now: 500, closesAt: 510 };

  expect(checkpointDueAt({ ttlSeconds: 60 }, times)).toBeUndefined();
  expect(checkpointDueAt({ ttlSeconds: 61 }, times)).toBe(500 + CHECKPOINT_MS);
  expect(checkpointDueAt({ ttlSeconds: 61, isOpen: true }, times)).toBe(510);
});
