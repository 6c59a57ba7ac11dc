import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { getHeapStatistics } from "node:v8";
import { expect, onTestFinished, test, vi } from "vitest";
import { MemoryBudget } from "./memory-budget.ts";
import { cgroupLimitBytes } from "./memory-limit.ts";

const MIB = 1024 * 1024;
const NO_LIMIT = "9223372036854771712";

test.each<[string, string, Record<string, string | number>, number]>([
  [
    "a limit on a parent slice",
    "0::/db.slice/a.service",
    { "db.slice/memory.max": 512 * MIB, "db.slice/a.service/memory.max": "max" },
    512 * MIB,
  ],
  ["a container", "0::/", { "memory.max": 512 * MIB, "memory.high": "max" }, 512 * MIB],
  ["a throttle", "0::/a", { "a/memory.max": 512 * MIB, "a/memory.high": 400 * MIB }, 400 * MIB],
  ["no limit", "0::/a", { "a/memory.max": "max" }, Number.POSITIVE_INFINITY],
  ["no cgroups", "", {}, Number.POSITIVE_INFINITY],
  [
    "version 1, a container with a reservation",
    "5:cpu,cpuacct:/docker/1\n4:memory:/docker/1\n0::/",
    { "memory/memory.limit_in_bytes": 2048 * MIB, "memory/memory.soft_limit_in_bytes": 128 * MIB },
    2048 * MIB,
  ],
  [
    "version 1, a limit on a parent that is not visible",
    "4:hugetlb,memory:/pod/1",
    {
      "memory/memory.limit_in_bytes": NO_LIMIT,
      "memory/memory.stat": `cache 0\nhierarchical_memory_limit ${512 * MIB}`,
    },
    512 * MIB,
  ],
])("the limit of cgroups: %s", async (_, groups, files, expected) => {
  const root = await mkdtemp(join(tmpdir(), "holdfast-cgroups-"));
  onTestFinished(() => rm(root, { recursive: true }));
  const write = async (path: string, text: string | number): Promise<void> => {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), `${text}\n`);
  };
  await write("proc/self/cgroup", groups);
  for (const [path, text] of Object.entries(files)) await write(`sys/fs/cgroup/${path}`, text);

  expect(cgroupLimitBytes(root)).toBe(expected);
});

test("a reservation that Node.js takes for a limit only keeps the budget in line with the heap", () => {
  const constrained = vi.spyOn(process, "constrainedMemory").mockReturnValue(128 * MIB);
  onTestFinished(() => constrained.mockRestore());

  const budget = new MemoryBudget();

  expect(() => budget.check({})).not.toThrow();
  expect(budget.bytes).toBeLessThanOrEqual(2 * getHeapStatistics().heap_size_limit);
});
