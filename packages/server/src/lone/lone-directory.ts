import { CLUSTER_LIMITS } from "@holdfast/config/defaults";
import { DataDirectory, type NodeDisk, type NodePlace } from "@holdfast/storage";
import { openDisk, recordMember } from "../member-directory.ts";
import type { LoneContext, LoneStorage } from "./lone-storage.ts";

/** Opens the directory of a lone node. It has the same files as that of any other node. */
export async function openDirectory(
  place: NodePlace,
  { clock, random, logger }: LoneContext,
): Promise<LoneStorage> {
  const directory = await DataDirectory.open(place, random);
  let disk: NodeDisk | undefined;
  const close = async (): Promise<void> => {
    await disk?.close();
    await directory.close();
  };
  try {
    disk = await openDisk(directory, {
      reserveBytes: CLUSTER_LIMITS.diskReserveBytes,
      clock,
      logger,
    });
    await disk.space.start();
  } catch (failure) {
    await close();
    throw failure;
  }
  return {
    storeId: directory.storeId,
    disk,
    space: disk.space,
    recordMember: (clusterId) => recordMember(directory, clusterId, logger),
    close,
  };
}
