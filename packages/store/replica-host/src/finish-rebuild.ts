import { type Logger, messageOf } from "@holdfast/base";
import { isStandby, type Replica, type ReplicaRole } from "@holdfast/replica";
import type { DefaultIdentity } from "@holdfast/storage";

const VOTING: ReadonlySet<ReplicaRole> = new Set([
  "follower",
  "candidate",
  "pre-candidate",
  "leader",
]);

/**
 * Removes the corrupted store after a rebuild. The new store must be a voter in a committed
 * configuration, and so have all committed entries, or a standby that has caught up. The node keeps
 * a store that knew of more committed entries or was intact, because it may be the correct one.
 *
 * @param path The node's directory, for messages.
 * @returns whether the rebuild is over
 */
export async function finishRebuild(
  directory: Pick<DefaultIdentity, "rebuild" | "finishRebuild">,
  replica: Pick<Replica, "status" | "identity">,
  path: string,
  logger: Logger,
): Promise<boolean> {
  const { rebuild } = directory;
  if (rebuild === undefined) return true;
  const { role, committed, membership, memberId } = replica.status();
  if (role === "stopped") return false;
  // A standby never votes. It is complete when it has as many committed entries as the corrupted
  // store.
  const isCompleteStandby =
    memberId !== undefined && isStandby(membership, memberId) && committed >= rebuild.committed;
  const isComplete = VOTING.has(role) || isCompleteStandby;
  if (!isComplete || !replica.identity().membershipCommitted) return false;
  if (committed < rebuild.committed) {
    logger.error(
      {
        code: "corrupt-store-kept",
        event: "rebuild",
        path: `${path}/damaged`,
        committed,
        formerly: rebuild.committed,
      },
      "keeping the corrupted store: its commit index is ahead of the cluster's. " +
        "Copy it before you do anything else with this node",
    );
    return true;
  }
  await directory.finishRebuild().then(
    () => {
      const { why, isKept } = rebuild;
      const event = "rebuild";
      if (!isKept) {
        logger.info(
          { code: "rebuild-finished", event, why },
          "this node is a voter again, and has removed its corrupted store",
        );
      } else {
        logger.warn(
          { code: "rebuild-finished", event, why, path: `${path}/damaged` },
          "this node is a voter again, and is keeping its former store, which may hold the only copy of some writes",
        );
      }
    },
    (failure: unknown) =>
      logger.warn(
        { why: messageOf(failure) },
        "failed to remove the corrupted store; will retry at the next start",
      ),
  );
  return true;
}
