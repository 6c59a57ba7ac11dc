import { FIRST_GROUP, THIRD_LEVEL } from "@holdfast/base";
import type { Membership } from "@holdfast/raft";
import { rowLayout } from "@holdfast/state-machine";
import type { Engine } from "@holdfast/storage";
import type { ReplicaOptions } from "../replica-options.ts";

/**
 * Value files gain nothing under a smaller quota. Tests of the alarm NOSPACE use one, and fill it
 * with repeated bytes, which value files would compress at once.
 */
const SEPARATED_QUOTA_BYTES = 1024 * 1024;

/**
 * Lets a state keep large blocks in value files, if no older build can open it any more
 * (decision 84). Returns whether it did.
 *
 * @param committed A committed membership that is durable in the log before the state is used.
 */
export function separateValues(
  engine: Engine,
  committed: Membership,
  { quotaBytes }: Pick<ReplicaOptions, "quotaBytes">,
): boolean {
  if (committed.clusterVersion < THIRD_LEVEL) return false;
  if (quotaBytes >= 0 && quotaBytes < SEPARATED_QUOTA_BYTES) return false;
  engine.separateValues?.(rowLayout(FIRST_GROUP).blockPrefix);
  return true;
}
