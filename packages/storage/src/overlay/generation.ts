import type { ByteString, LogIndex, RowOrSize } from "@holdfast/base";
import type { EngineSnapshot } from "../engine.ts";
import type { ChunkPool } from "./chunk-pool.ts";
import { GenerationRows, type KnownValue, type StoredChange } from "./generation-rows.ts";
import { RowKey } from "./row-key.ts";

/**
 * Rows that are written to the engine in one batch.
 *
 * The active generation accepts writes. At a commit point it is closed and written, and does not
 * change again. When it is durable, it is kept only for the open views that captured it.
 */
export class Generation {
  readonly rows: GenerationRows;
  /** The last log entry that the generation contains completely. */
  appliedIndex: LogIndex = 0;
  /** The number of open views and running reads that captured it. */
  pins = 0;
  /** Called when it is durable. */
  readonly waiting: (() => void)[] = [];

  constructor(pool: ChunkPool, before?: Generation) {
    this.rows = new GenerationRows(pool, before?.rows);
  }

  /** Iterates over the current rows without copying them first: there may be a million. */
  get changes(): Iterable<StoredChange> {
    return { [Symbol.iterator]: () => this.rows.newestVersions() };
  }
}

/** What a read sees: generations above the engine, at one sequence. */
export interface Layers {
  /** Newest first. */
  readonly generations: readonly Generation[];
  readonly engine: EngineSnapshot;
  readonly sequence: number;
}

const KEY = new RowKey();

/** Converts a key for lookups in memory. The result is valid until the next call. */
export function rowKeyOf(key: ByteString): RowKey {
  return KEY.set(key);
}

export function findInMemory(
  generations: readonly Generation[],
  key: RowKey,
  sequence: number,
): KnownValue {
  for (const { rows } of generations) {
    const value = rows.at(key, sequence);
    if (value !== undefined) return value;
  }
  return undefined;
}

/** Reads several rows. Asks the engine only for those that are not in memory. */
export function readRows(
  layers: Layers,
  keys: readonly ByteString[],
): Promise<readonly (Uint8Array | undefined)[]> {
  return readLayers(layers, keys, (missing) => layers.engine.getMany(missing));
}

/** Like {@link readRows}, but reads no value file. */
export function readRowsOrSizes(
  layers: Layers,
  keys: readonly ByteString[],
): Promise<readonly RowOrSize[]> {
  const { engine } = layers;
  return readLayers(
    layers,
    keys,
    (missing) => engine.getManyOrSizes?.(missing) ?? engine.getMany(missing),
  );
}

async function readLayers<Stored>(
  layers: Layers,
  keys: readonly ByteString[],
  readEngine: (missing: readonly ByteString[]) => Promise<readonly Stored[]>,
): Promise<readonly (Stored | Uint8Array | undefined)[]> {
  const values: (Stored | Uint8Array | undefined)[] = new Array(keys.length);
  const missingKeys: ByteString[] = [];
  const missingAt: number[] = [];
  for (const [at, key] of keys.entries()) {
    const value = findInMemory(layers.generations, rowKeyOf(key), layers.sequence);
    if (value !== undefined) values[at] = value ?? undefined;
    else {
      missingKeys.push(key);
      missingAt.push(at);
    }
  }
  if (missingKeys.length === 0) return values;
  const found = await readEngine(missingKeys);
  for (const [at, place] of missingAt.entries()) values[place] = found[at];
  return values;
}
