import type { ByteString, LogIndex } from "@holdfast/base";
import type { EngineReads, RowChange } from "../engine.ts";
import { type RowVersion, VersionedRows } from "../versioned-rows.ts";

/**
 * Rows that are written to the engine in one batch.
 *
 * The active generation accepts writes. At a commit point it is closed and written, and does not
 * change again. When it is durable, it is kept only for the open views that captured it.
 */
export class Generation {
  readonly rows: VersionedRows = new VersionedRows();
  /** The last log entry that the generation contains completely. */
  appliedIndex: LogIndex = 0;
  /** The number of open views that captured it. */
  pins = 0;

  /** Iterates over the current rows without copying them first: there may be a million. */
  get changes(): Iterable<RowChange> {
    return { [Symbol.iterator]: () => this.rows.newestVersions() };
  }
}

/** What a read sees: generations above the engine, at one sequence. */
export interface Layers {
  /** Newest first. */
  readonly generations: readonly Generation[];
  readonly engine: EngineReads;
  readonly sequence: number;
}

/** Returns the row or its deletion from memory; `undefined` if the engine must be asked. */
export function findInMemory(
  generations: readonly Generation[],
  key: ByteString,
  sequence: number,
): RowVersion | undefined {
  for (const { rows } of generations) {
    const version = rows.at(key, sequence);
    if (version !== undefined) return version;
  }
  return undefined;
}

/** Reads several rows. Asks the engine only for those that are not in memory. */
export async function readRows(
  layers: Layers,
  keys: readonly ByteString[],
): Promise<readonly (Uint8Array | undefined)[]> {
  const values: (Uint8Array | undefined)[] = new Array(keys.length);
  const missingKeys: ByteString[] = [];
  const missingAt: number[] = [];
  for (const [at, key] of keys.entries()) {
    const version = findInMemory(layers.generations, key, layers.sequence);
    if (version !== undefined) values[at] = version.value;
    else {
      missingKeys.push(key);
      missingAt.push(at);
    }
  }
  if (missingKeys.length === 0) return values;
  const found = await layers.engine.getMany(missingKeys);
  for (const [at, place] of missingAt.entries()) values[place] = found[at];
  return values;
}
