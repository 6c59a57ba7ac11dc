import { MemoryBudget } from "@holdfast/base/node";
import { expect, test } from "vitest";
import { replicaOptions } from "./node-options.ts";
import { STANDALONE_CONFIG } from "./standalone-node.ts";

const MIB = 1024 * 1024;

test.each([
  [256, 8],
  [1152, 256],
  [8192, 512],
])("with %d MiB the key index gets %d MiB", (available, expected) => {
  const { keyIndex } = replicaOptions(
    STANDALONE_CONFIG,
    new MemoryBudget(0, false, available * MIB),
  );
  expect(keyIndex.loadedBytesMax).toBe(expected * MIB);
});
