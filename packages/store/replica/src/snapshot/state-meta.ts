import { FIRST_GROUP } from "@holdfast/base";
import { type EntryId, NO_ENTRY } from "@holdfast/raft";
import { decodeMeta, rowLayout, type StateMeta } from "@holdfast/state-machine";
import type { EngineReads } from "@holdfast/storage";

/**
 * Reads the row that says how far a state is applied. It is written in the same batch as the
 * changes of an entry (decision 26). Returns `undefined` for a new state.
 */
export function readMeta(rows: EngineReads): StateMeta | undefined {
  const row = rows.getSync(rowLayout(FIRST_GROUP).metaKey);
  return row === undefined ? undefined : decodeMeta(row);
}

export function readApplied(rows: EngineReads): EntryId {
  return appliedOf(readMeta(rows));
}

/** Like {@link readApplied}, in the thread pool. */
export async function loadApplied(rows: EngineReads): Promise<EntryId> {
  const [row] = await rows.getMany([rowLayout(FIRST_GROUP).metaKey]);
  return appliedOf(row && decodeMeta(row));
}

function appliedOf(meta: StateMeta | undefined): EntryId {
  return meta === undefined ? NO_ENTRY : { index: meta.appliedIndex, term: meta.appliedTerm };
}
