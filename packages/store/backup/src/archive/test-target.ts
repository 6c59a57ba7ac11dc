import { crc32 } from "node:zlib";
import { type BackupStore, BackupTargetError } from "../store/backup-store.ts";
import { directoryOf } from "./archive-objects.ts";
import { writeRecord } from "./archive-records.ts";

const PIECES_PER_PART = 16;

/**
 * Uploads an object in parts, then lists, reads and removes it, once for each history. A small
 * cluster would find a failure of these requests only when it has grown, or during a restore.
 *
 * @throws BackupTargetError, BackupObjectMissingError
 */
export async function testTarget(store: BackupStore, history: string): Promise<void> {
  const { partBytes } = store;
  const [name, passed] = [`${directoryOf(history)}trial`, `${directoryOf(history)}tested`];
  const has = async (wanted: string) => (await store.list(wanted)).includes(wanted);
  if (partBytes === undefined || (await has(passed))) return;
  let [written, read] = [0, 0];
  const content = function* (): Generator<Uint8Array> {
    for (let at = 0; at <= PIECES_PER_PART; at++) {
      const piece = Buffer.alloc(partBytes / PIECES_PER_PART, at);
      written = crc32(piece, written);
      yield piece;
    }
  };
  await store.write(name, content());
  if (!(await has(name))) throw new BackupTargetError(`the target does not list ${name}`);
  for await (const piece of store.read(name)) read = crc32(piece, read);
  if (read !== written)
    throw new BackupTargetError(`the target returned different bytes for ${name}`);
  await store.remove(name);
  if (!store.isAppendOnly && (await has(name)))
    throw new BackupTargetError(
      `the target did not delete ${name}; add append-only=true to the target URL if it keeps all objects`,
    );
  await writeRecord(store, passed, { partBytes });
}
