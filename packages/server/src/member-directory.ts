import { type ClusterId, FIRST_GROUP, type Logger, messageOf } from "@holdfast/base";
import { type DataDirectory, NodeDisk, type NodeDiskParts } from "@holdfast/storage";

/** Opens the log, and checks that a member has not lost it. */
export async function openDisk(
  directory: DataDirectory,
  parts: Omit<NodeDiskParts, "path">,
): Promise<NodeDisk> {
  const disk = await NodeDisk.open({ ...parts, path: directory.path });
  try {
    directory.checkLog(disk.recovered.get(FIRST_GROUP)?.head.clusterId !== undefined);
    return disk;
  } catch (failure) {
    await disk.close();
    throw failure;
  }
}

export function recordMember(directory: DataDirectory, clusterId: ClusterId, logger: Logger): void {
  directory.recordMember(clusterId).catch((failure: unknown) => {
    // The next start tries again, because the log has the membership.
    logger.warn(
      { why: messageOf(failure) },
      "the membership could not be recorded in the identity of the store",
    );
  });
}
