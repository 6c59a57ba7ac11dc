import type { ReplicaStatus } from "@holdfast/replica";
import type { Admission } from "./admission/admission.ts";

/**
 * What a node rejects:
 *
 * - 0: nothing
 * - 1: requests with the priority `background`
 * - 2: requests with other priorities too
 * - 3: writes, because of an alarm or of the leader's full disk
 * - 4: everything except serializable reads, because there is no quorum or the node has not joined
 */
export type DegradationLevel = 0 | 1 | 2 | 3 | 4;

/**
 * Returns the highest level that applies. Levels 1 and 2 last for 10 s after the last rejection.
 */
export function degradationLevel(
  {
    role,
    lacksQuorum,
    alarms,
    diskFullReason,
  }: Pick<ReplicaStatus, "role" | "lacksQuorum" | "alarms" | "diskFullReason">,
  admission: Pick<Admission, "hasRejected">,
): DegradationLevel {
  if (lacksQuorum || role === "uninitialized" || role === "stopped") return 4;
  // Followers with a full disk accept writes, because a majority with free space can still commit
  // them (decision 16).
  if (alarms.length > 0 || (role === "leader" && diskFullReason !== undefined)) return 3;
  if (admission.hasRejected("critical", "normal")) return 2;
  return admission.hasRejected("background") ? 1 : 0;
}
