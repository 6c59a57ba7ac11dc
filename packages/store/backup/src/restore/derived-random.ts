import { createHmac } from "node:crypto";
import type { Random } from "@holdfast/base";

/**
 * Returns numbers that follow from a seed and their purpose. Without the seed, some of them reveal
 * nothing about the others.
 */
export function derivedRandom(seed: Uint8Array, purpose: string): Random {
  let drawn = 0;
  return {
    uint32: () =>
      createHmac("sha256", seed).update(`${purpose} ${drawn++}`).digest().readUInt32BE(),
  };
}
