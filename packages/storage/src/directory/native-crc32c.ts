import { accelerateCrc32c } from "@holdfast/base";

/**
 * Uses the CPU's CRC-32C instruction. Returns false if its optional package is missing,
 * or has no binary for this platform.
 */
export async function loadNativeCrc32c(): Promise<boolean> {
  try {
    accelerateCrc32c((await import("@node-rs/crc32")).crc32c);
    return true;
  } catch {
    return false;
  }
}
