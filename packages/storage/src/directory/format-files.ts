import type { Files } from "../files.ts";

/** The file is empty, so that neither a crash nor a corrupted sector can change what it says. */
export const FORMAT_FILE = "format-1";
/** Versions 0.1.0 to 0.5.0 reject a store without {@link FORMAT_FILE}, and leave it unchanged. */
const FENCED_FORMAT_FILE = "format-2";

export function hasFormatFile(names: readonly string[]): boolean {
  return names.includes(FORMAT_FILE) || names.includes(FENCED_FORMAT_FILE);
}

/**
 * Durably keeps earlier builds out of a node's directory (decision 20). Returns false if they were
 * kept out already.
 */
export async function fenceDirectory(files: Files): Promise<boolean> {
  const names = await files.list("");
  const isOpen = names.includes(FORMAT_FILE);
  if (isOpen) {
    await files.rename(FORMAT_FILE, FENCED_FORMAT_FILE).catch(async (failure: unknown) => {
      // Another replica of the node may have been faster.
      if ((await files.list("")).includes(FORMAT_FILE)) throw failure;
    });
  }
  // The last process may have been killed between the rename and the sync.
  if (hasFormatFile(names)) await files.syncDirectory("");
  return isOpen;
}
