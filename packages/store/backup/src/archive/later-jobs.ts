import type { LogIndex } from "@holdfast/base";
import type { BackupStore } from "../store/backup-store.ts";
import { decodeBlocks, hasJobChanges } from "./archive-blocks.ts";
import { nameOf } from "./archive-objects.ts";
import type { History } from "./history.ts";

/** Whether the archived entries after `index` change jobs. */
export async function changesJobsAfter(
  history: History,
  store: BackupStore,
  index: LogIndex,
): Promise<boolean> {
  for (const object of history.all("log", "recent").filter(({ last }) => last > index)) {
    const name = nameOf(object);
    for await (const { entries } of decodeBlocks(name, store.read(name)))
      if (hasJobChanges(entries.filter((entry) => entry.index > index))) return true;
  }
  return false;
}
