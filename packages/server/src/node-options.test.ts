import { MemoryBudget } from "@holdfast/base/node";
import { expect, test } from "vitest";
import { LONE_CONFIG } from "./lone-node.ts";
import { replicaOptions } from "./node-options.ts";

const MIB = 1024 * 1024;

test.each([
  [256, 8],
  [1152, 256],
  [8192, 512],
])("with %d MiB the key index gets %d MiB", (available, expected) => {
  const { keyIndex } = replicaOptions(LONE_CONFIG, new MemoryBudget(0, false, available * MIB));
  expect(keyIndex.loadedBytesMax).toBe(expected * MIB);
});
