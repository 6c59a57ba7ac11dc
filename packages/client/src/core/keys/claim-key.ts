import type { KeyValue } from "@holdfast/protocol/commands";
import { isSdkClaim } from "@holdfast/protocol/runtime";

/** False for the key of a lock or an election of this SDK. */
export function isData({ key, lease }: Pick<KeyValue, "key" | "lease">): boolean {
  return !isSdkClaim(key, lease);
}
