import { FIRST_GROUP, THIRD_LEVEL } from "@holdfast/base";
import type { Membership } from "@holdfast/raft";
import { rowLayout } from "@holdfast/state-machine";
import type { Engine } from "@holdfast/storage";

/**
 * Lets a state keep large blocks in value files, if no older build can open it any more
 * (decision 84). Returns whether it did.
 *
 * @param committed A committed membership that is durable in the log before the state is used.
 */
export function separateValues(
  engine: Engine,
  committed: Pick<Membership, "clusterVersion">,
): boolean {
  if (committed.clusterVersion < THIRD_LEVEL) return false;
  engine.separateValues?.(rowLayout(FIRST_GROUP).blockPrefix);
  return true;
}
