import { createHash } from "node:crypto";
import { readSync } from "node:fs";
import { open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { silentLogger } from "@holdfast/base";
import { MemoryBudget, SystemClock, SystemEventLoop } from "@holdfast/base/node";
import { ReplayedState } from "@holdfast/replica";
import { type Engine, openLevelEngine } from "@holdfast/storage";
import { snapshotFileOf } from "../restored-state.ts";
import {
  contentOf,
  decodeSnapshotFile,
  isDevelopmentSnapshot,
  type RowListener,
  readSnapshotFile,
  type SnapshotListener,
  type SnapshotSummary,
} from "../snapshot-file/read-snapshot-file.ts";
import {
  BLOCK_BYTES,
  HASH_BYTES,
  SnapshotFileCorruptError,
} from "../snapshot-file/snapshot-format.ts";
import { type RestoreSpace, TEMPORARY_ENGINE, withDirectory } from "../system-host.ts";
import { BoltReader, type BoltSource, checkIntact, looksLikeBolt } from "./bolt-reader.ts";
import { importedParts } from "./etcd-database.ts";

const READ_BYTES = 1024 * 1024;

/** Whether a file exists and starts like a snapshot of etcd. */
export function isEtcdSnapshot(path: string): Promise<boolean> {
  return withFile(path, undefined, async (file) => looksLikeBolt(file)).catch(() => false);
}

/**
 * Like {@link readSnapshotFile}, but also converts a snapshot of etcd. Its summary has no ids, and
 * the start of the file's hash as `crc`.
 *
 * @param space for the converted state
 * @throws SnapshotUnsupportedError, and the errors of {@link readSnapshotFile}
 */
export async function readSnapshot(
  path: string,
  listener: SnapshotListener,
  { parent = tmpdir(), memory }: RestoreSpace = {},
): Promise<SnapshotSummary> {
  if (!(await isEtcdSnapshot(path))) return readSnapshotFile(path, listener);
  return withFile(path, listener.progress, async (file) => {
    const crc = checkedHash(file).readUInt32BE();
    const summary = await withDirectory(parent, async (directory) =>
      convertDatabase(
        file,
        await openLevelEngine(directory, TEMPORARY_ENGINE),
        listener.rows,
        memory,
      ),
    );
    return { ...summary, crc, fileBytes: file.size };
  }).catch((cause: unknown) => {
    if (!(cause instanceof SnapshotFileCorruptError)) throw cause;
    throw new SnapshotFileCorruptError(`${path}: ${cause.message}`, { cause });
  });
}

/**
 * Calls `use` with the bytes of a snapshot file. Converts a snapshot of etcd or of a development
 * build first, in a temporary directory.
 *
 * @throws like {@link readSnapshot}, but `use` must check the bytes
 */
export async function withSnapshotContent<Result>(
  path: string,
  listener: Pick<SnapshotListener, "progress" | "keyspace">,
  use: (content: AsyncIterable<Uint8Array>) => Promise<Result>,
): Promise<Result> {
  if (await isDevelopmentSnapshot(path)) {
    const { withConvertedSnapshot } = await import("../development-builds/snapshot-file.ts");
    return withConvertedSnapshot(path, contentOf(path, listener), use);
  }
  if (!(await isEtcdSnapshot(path))) return use(contentOf(path, listener));
  return withFile(path, listener.progress, (file) => {
    checkedHash(file);
    return withDirectory(tmpdir(), async (directory) =>
      withConverted(file, await openLevelEngine(directory, TEMPORARY_ENGINE), use),
    );
  });
}

/**
 * Writes etcd's database to an empty engine, passes the resulting rows to `listener`, and closes
 * the engine.
 */
export function convertDatabase(
  database: BoltSource,
  engine: Engine,
  listener?: RowListener,
  memory?: MemoryBudget,
): Promise<SnapshotSummary> {
  return withConverted(
    database,
    engine,
    (content) => decodeSnapshotFile("its converted state", content, listener),
    memory,
  );
}

async function withConverted<Result>(
  database: BoltSource,
  engine: Engine,
  use: (content: AsyncIterable<Uint8Array>) => Promise<Result>,
  { heldBytesMax }: MemoryBudget = new MemoryBudget(),
): Promise<Result> {
  const state = await ReplayedState.open(engine, {
    clock: new SystemClock(),
    eventLoop: new SystemEventLoop(),
    logger: silentLogger,
    heldBytesMax,
  });
  try {
    for (const part of importedParts(new BoltReader(database), heldBytesMax))
      await state.import(part);
    return await use(snapshotFileOf(state, { cluster: "0" }));
  } finally {
    await state.close();
  }
}

/**
 * The pages of bbolt have no checksums. Only the hash that etcd appends to a snapshot shows
 * corruption.
 */
function checkedHash(file: BoltSource): Buffer {
  checkIntact(
    file.size % BLOCK_BYTES === HASH_BYTES,
    "it has no trailing hash: it is incomplete, or was not written by `etcdctl snapshot save`",
  );
  const end = file.size - HASH_BYTES;
  const hash = createHash("sha256");
  for (let at = 0; at < end; at += READ_BYTES)
    hash.update(file.read(at, Math.min(READ_BYTES, end - at)));
  const digest = hash.digest();
  checkIntact(digest.equals(file.read(end, HASH_BYTES)), "hash mismatch");
  return digest;
}

/**
 * Reads synchronously: only commands read such files, and a round trip to a thread for each page
 * would be slower.
 */
async function withFile<Result>(
  path: string,
  progress: SnapshotListener["progress"],
  use: (file: BoltSource) => Promise<Result>,
): Promise<Result> {
  const file = await open(path);
  try {
    const { size } = await file.stat();
    let bytesRead = 0;
    const read = (position: number, bytes: number): Buffer => {
      const buffer = Buffer.alloc(bytes);
      checkIntact(readSync(file.fd, buffer, { position }) === bytes, "it was truncated");
      bytesRead += bytes;
      // The first pass only computes the hash, which takes little time.
      if (bytesRead > size) progress?.(Math.min(size, bytesRead - size), size);
      return buffer;
    };
    return await use({ size, read });
  } finally {
    await file.close();
  }
}
