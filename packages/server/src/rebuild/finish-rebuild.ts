import { type Clock, type Logger, type Millis, messageOf } from "@holdfast/base";
import { isStandby, type Replica, type ReplicaRole } from "@holdfast/replica";
import type { DataDirectory } from "@holdfast/storage";

const CHECK_MS: Millis = 500;
const VOTING: ReadonlySet<ReplicaRole> = new Set([
  "follower",
  "candidate",
  "pre-candidate",
  "leader",
]);

/**
 * Removes the damaged store after a rebuild. It waits until the new store is a voter in a committed configuration, and so has all
 * committed entries, or a standby that has caught up. The node keeps a store that knew of more committed entries or was intact, because it may be the correct one.
 */
export function finishRebuildWhenVoting(
  directory: Pick<DataDirectory, "path" | "rebuild" | "finishRebuild">,
  replica: Pick<Replica, "status" | "identity">,
  clock: Clock,
  logger: Logger,
): void {
  const { rebuild } = directory;
  if (rebuild === undefined) return;
  const { role, committed, membership, memberId } = replica.status();
  if (role === "stopped") return;
  // A standby never votes. It is complete when it has as many committed entries as the damaged store.
  const isCompleteStandby =
    memberId !== undefined && isStandby(membership, memberId) && committed >= rebuild.committed;
  const isComplete = VOTING.has(role) || isCompleteStandby;
  if (!isComplete || !replica.identity().membershipCommitted) {
    clock.timer(CHECK_MS, () => finishRebuildWhenVoting(directory, replica, clock, logger));
    return;
  }
  if (committed < rebuild.committed) {
    logger.error(
      {
        event: "rebuild",
        path: `${directory.path}/damaged`,
        committed,
        formerly: rebuild.committed,
      },
      "the damaged store of this node knew of more committed entries than the cluster has: the node keeps it. " +
        "Copy it before you do anything else with this node",
    );
    return;
  }
  directory.finishRebuild().then(
    () => {
      const { why, isKept } = rebuild;
      const event = "rebuild";
      if (!isKept) {
        logger.info({ event, why }, "this node votes again, and has removed its damaged store");
      } else {
        const path = `${directory.path}/damaged`;
        logger.warn(
          { event, why, path },
          "this node votes again, and keeps its former store: examine and then remove it",
        );
      }
    },
    (failure: unknown) =>
      logger.warn(
        { why: messageOf(failure) },
        "the damaged store could not be removed; the next start tries again",
      ),
  );
}
