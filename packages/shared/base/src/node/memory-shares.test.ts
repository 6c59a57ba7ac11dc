import { expect, test } from "vitest";
import { MemoryBudget } from "./memory-budget.ts";
import { MEMORY_SHARES, type MemoryPool } from "./memory-shares.ts";

const MIB = 1024 * 1024;
const POOLS = Object.keys(MEMORY_SHARES) as MemoryPool[];

function totalMiB(pools: readonly MemoryPool[], budgetMiB: number): number {
  const budget = new MemoryBudget(0, false, budgetMiB * MIB);
  return pools.reduce((sum, pool) => sum + budget.part(pool), 0) / MIB;
}

// Decision 79 states these totals, and says what to run before you raise them.
test.each([
  [256, 128, 268],
  [1152, 1024, 2512],
])(
  "a budget of %d MiB has %d MiB for data, and its shares add up to %d MiB",
  (budget, data, sum) => {
    const outermost = POOLS.filter((pool) => MEMORY_SHARES[pool].within === undefined);
    const used = outermost.filter((pool) => data < 1024 || !MEMORY_SHARES[pool].isForSmallBudgets);
    expect(totalMiB(used, budget)).toBe(sum);
  },
);

test("logged-in clients can fill the pools within theirs at the same time", () => {
  const inner = POOLS.filter((pool) => MEMORY_SHARES[pool].within?.includes("users"));
  expect(inner).toEqual(["incompleteRequests", "unreadResponses"]);
  expect(totalMiB(inner, 256)).toBeLessThanOrEqual(totalMiB(["users"], 256));
});
