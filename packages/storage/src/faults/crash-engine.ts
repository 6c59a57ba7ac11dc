import { assert, below } from "@holdfast/base";
import type { Engine, RowChange } from "../engine.ts";
import { MemoryEngine } from "../memory/memory-engine.ts";
import type { DiskAccess } from "./disk-access.ts";
import { LoggedRows } from "./logged-rows.ts";

/**
 * Opens the simulated LevelDB in a directory of a crash disk. After a crash, open it again: it has
 * the rows that survived.
 */
export async function openCrashEngine(disk: DiskAccess, path: string): Promise<Engine> {
  let rows: LoggedRows | undefined;
  await disk.change(() => {
    const directory = disk.root.make(path);
    directory.rows ??= new LoggedRows();
    rows = directory.rows;
    rows.open();
    return undefined;
  });
  assert(rows !== undefined, "an engine must have rows");
  const memory = new MemoryEngine();
  await memory.writeDurably([...rows.rows()].map(([key, value]) => ({ key, value })));
  return crashableEngine(disk, memory, rows);
}

function crashableEngine(disk: DiskAccess, memory: MemoryEngine, rows: LoggedRows): Engine {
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
    approximateBytes: () => memory.approximateBytes(),
    close: () => memory.close(),
  };
}
