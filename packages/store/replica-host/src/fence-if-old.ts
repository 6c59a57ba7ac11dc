import { FIRST_GROUP, OLDEST_LEVEL } from "@holdfast/base";
import { loggedMemberships } from "@holdfast/replica";
import { fenceDirectory, type WriteAheadLog } from "@holdfast/storage";
import type { NodeDeps } from "./node-deps.ts";

/**
 * Fences the node's directory if a replica's log would let a build before the previous release
 * start. Call this before the replica writes an entry or a row. Such a build would misread them:
 * version 0.1.0 even skips the entries that it does not know (decision 20).
 */
export async function fenceIfOld(
  log: Pick<WriteAheadLog, "outline">,
  { storage, logger, membershipCodec }: Pick<NodeDeps, "storage" | "logger" | "membershipCodec">,
): Promise<void> {
  const memberships = loggedMemberships(log.outline(FIRST_GROUP), membershipCodec);
  // A new member starts with the current membership, and then receives older ones.
  const highest = Math.max(...memberships.map(({ clusterVersion }) => clusterVersion));
  if (memberships.length === 0 || highest >= OLDEST_LEVEL) return;
  if (!(await fenceDirectory(storage.files))) return;
  logger.warn(
    { code: "directory-upgraded", event: "cluster-version", path: storage.path },
    "upgraded the data directory: versions before 0.6.0 can no longer open it",
  );
}
