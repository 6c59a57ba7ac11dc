import { assert, below } from "@holdfast/base";
import type { Engine, RowChange } from "../engine.ts";
import { MemoryEngine } from "../memory/memory-engine.ts";
import type { CrashDirectory } from "./crash-directory.ts";
import type { DiskAccess } from "./disk-access.ts";
import { decodeLog, encodeLog } from "./level-log.ts";
import { LoggedRows } from "./logged-rows.ts";
import { TornContent } from "./torn-content.ts";

/** A checkpoint has all rows in one log, which opening turns into tables, as in LevelDB. */
const LOG = "000003.log";

/**
 * Opens the simulated LevelDB in a directory of a crash disk. After a crash, open it again: it has
 * the rows that survived.
 */
export async function openCrashEngine(disk: DiskAccess, path: string): Promise<Engine> {
  let rows: LoggedRows | undefined;
  const log = disk.root.at(`${path}/${LOG}`);
  const isNew = (disk.root.at(path) as CrashDirectory | undefined)?.rows === undefined;
  const received = isNew && log instanceof TornContent ? await decodeLog(log) : [];
  await disk.change(() => {
    const directory = disk.root.make(path);
    if (directory.rows === undefined) {
      directory.rows = new LoggedRows();
      directory.rows.append(received);
    }
    if (log !== undefined) directory.change([[LOG, undefined]]);
    rows = directory.rows;
    rows.open();
    return undefined;
  });
  assert(rows !== undefined, "an engine must have rows");
  const memory = new MemoryEngine();
  await memory.writeDurably([...rows.rows()].map(([key, value]) => ({ key, value })));
  return crashableEngine(disk, path, memory, rows);
}

function crashableEngine(
  disk: DiskAccess,
  path: string,
  memory: MemoryEngine,
  rows: LoggedRows,
): Engine {
  return {
    writeDurably: async (changes: Iterable<RowChange>) => {
      await disk.change(() => {
        rows.append(changes);
        return disk.falseSyncs.has("batches") ? undefined : () => rows.sync();
      });
      await memory.writeDurably(changes);
      // LevelDB does this in the background when its memtable is full.
      if (below(disk.random, 3) === 0) rows.rotate();
      if (below(disk.random, 6) === 0) rows.compact();
    },
    getSync: (key) => memory.getSync(key),
    getMany: (keys) => memory.getMany(keys),
    scan: (scan) => memory.scan(scan),
    snapshot: () => memory.snapshot(),
    checkpoint: async () => {
      const snapshot = memory.snapshot();
      const log = await encodeLog(snapshot);
      const read = async (offset: number, length: number): Promise<Uint8Array> => {
        disk.check();
        return log.slice(offset, offset + length);
      };
      return { path, files: [{ name: LOG, bytes: log.length, read }], snapshot };
    },
    approximateBytes: () => memory.approximateBytes(),
    close: () => memory.close(),
  };
}
