import { readFileSync } from "node:fs";
import type { NodeProcess } from "@holdfast/testkit";

/** The resident memory of the process. */
export function memoryBytes(node: NodeProcess): number {
  const status = readFileSync(`/proc/${node.pid}/status`, "utf8");
  return Number(/^VmRSS:\s+(\d+) kB/m.exec(status)?.[1]) * 1024;
}
