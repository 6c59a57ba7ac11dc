import { expect, test } from "vitest";
import { MemoryBudget } from "./memory-budget.ts";

const MIB = 1024 * 1024;

test.each([
  [0, false, 1024, 1024],
  [300, false, 1024, 300],
  [4096, false, 1024, 1024],
  [0, true, 1024, 512],
  [0, true, 300, 256],
  [900, true, 1024, 900],
])(
  "a setting of %d MiB (embedded: %s) in a container of %d MiB gives %d MiB",
  (configured, isEmbedded, available, expected) => {
    expect(new MemoryBudget(configured * MIB, isEmbedded, available * MIB).bytes).toBe(
      expected * MIB,
    );
  },
);

test("an in-memory store needs a budget only for large requests", () => {
  const budget = new MemoryBudget(0, true, 128 * MIB);
  const check = (requestBytesMax: number) => budget.check({ clients: { requestBytesMax } }, true);

  expect(() => check(2 * MIB)).not.toThrow();
  expect(() => check(2 * MIB + 1)).toThrowErrorMatchingInlineSnapshot(
    `[TooLittleMemoryError: the node has 128 MiB of memory, but requires 257 MiB under load: raise its container's memory limit, or lower clients.requestBytesMax (--max-request-bytes)]`,
  );
});

test("a budget that is too small says what to raise", () => {
  expect(() => new MemoryBudget(0, false, 128 * MIB).check({})).toThrowErrorMatchingInlineSnapshot(
    `[TooLittleMemoryError: the node has 128 MiB of memory, but requires 256 MiB under load: raise its container's memory limit]`,
  );
  expect(() => new MemoryBudget(MIB, false, 512 * MIB).check({})).toThrow("limits.memoryBytes");
  expect(() =>
    new MemoryBudget(0, false, 256 * MIB).check({ clients: { requestBytesMax: 10 * MIB } }),
  ).toThrowErrorMatchingInlineSnapshot(
    `[TooLittleMemoryError: the node has 256 MiB of memory, but requires 768 MiB under load: raise its container's memory limit, or lower clients.requestBytesMax (--max-request-bytes)]`,
  );
});
