import { readFileSync } from "node:fs";
import { totalmem } from "node:os";
import { posix } from "node:path";
import { getHeapStatistics } from "node:v8";

/** Returns the memory that this process may use, in bytes. */
export function availableBytes(): number {
  // `constrainedMemory` is not the limit: libuv reads only the process's own cgroup, and in
  // version 1 also takes a reservation for a limit (`uv_get_constrained_memory` in
  // src/unix/linux.c). But V8 has given its heap about half of that, and cannot enlarge it. Without
  // a limit it returns 0, `undefined` or a huge number, depending on the system.
  const constrained = process.constrainedMemory() || Number.POSITIVE_INFINITY;
  const forHeap = Math.max(constrained, 2 * getHeapStatistics().heap_size_limit);
  return Math.min(totalmem(), cgroupLimitBytes(), forHeap);
}

/**
 * Returns the lowest memory limit of this process's cgroup and its ancestors; infinity if there is
 * none. See cgroup-v2.rst and cgroup-v1/memory.rst in Linux's Documentation/admin-guide.
 *
 * @param root the directory that contains `proc` and `sys`
 */
export function cgroupLimitBytes(root = "/"): number {
  const read = (...path: readonly string[]): string => textIfReadable(posix.join(root, ...path));
  const groups = read("proc/self/cgroup");
  const inVersion1 = /^\d+:(?:\w+,)*memory(?:,\w+)*:(.*)$/m.exec(groups)?.[1];
  const own = inVersion1 ?? /^0::(.*)$/m.exec(groups)?.[1] ?? "/";
  const limitsOf = (group: string): readonly (string | undefined)[] => {
    // Above `memory.high`, the kernel throttles the process until it is of no use.
    if (inVersion1 === undefined)
      return ["memory.max", "memory.high"].map((name) => read("sys/fs/cgroup", group, name));
    const statistics = read("sys/fs/cgroup/memory", group, "memory.stat");
    return [
      read("sys/fs/cgroup/memory", group, "memory.limit_in_bytes"),
      // This includes the ancestors that a container cannot see.
      /^hierarchical_memory_limit (\d+)$/m.exec(statistics)?.[1],
    ];
  };
  // A container may have its own cgroup at the top of the mount, so that the full path is missing.
  const parts = own.split("/");
  const limits = parts.flatMap((_, at) => limitsOf(parts.slice(0, at + 1).join("/")));
  return Math.min(...limits.map((text) => Number(text) || Number.POSITIVE_INFINITY));
}

/** Reads a file of `/proc` or `/sys`; empty if that fails. */
export function textIfReadable(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    // Only Linux has these files, and each cgroup has only some.
    return "";
  }
}
