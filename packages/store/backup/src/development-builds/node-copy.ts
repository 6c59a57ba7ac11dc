import { access, constants, cp, symlink } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { codeOf, corruptionIn, FIRST_GROUP, type Row, silentLogger } from "@holdfast/base";
import {
  CorruptFileError,
  DirectoryInUseError,
  DirectoryLockedError,
  EarlierBuildError,
  fromStored,
  nodeFiles,
  RawDatabase,
  WriteAheadLog,
} from "@holdfast/storage";

/** If a state has a row with this key, all other rows end with a checksum. */
const MARKER_KEY = Buffer.alloc(0);
const IDENTITY_KEY = Buffer.from("identity");

/**
 * Reads the directory of a stopped node of a development build. It opens copies, because LevelDB
 * and the WAL change the files that they open.
 */
export class NodeCopy {
  readonly path: string;
  readonly storeId: string;
  readonly log: WriteAheadLog;
  readonly #copy: string;
  readonly #identity: RawDatabase;

  private constructor(
    { path, copy }: { readonly path: string; readonly copy: string },
    identity: RawDatabase,
    storeId: string,
    log: WriteAheadLog,
  ) {
    this.path = path;
    this.#copy = copy;
    this.#identity = identity;
    this.storeId = storeId;
    this.log = log;
  }

  /** @throws DirectoryInUseError, EarlierBuildError */
  static async open(path: string, copy: string): Promise<NodeCopy> {
    let identity: RawDatabase | undefined;
    try {
      await copyPart(path, copy, "store");
      await shareLock(path, copy);
      identity = await RawDatabase.open(join(copy, "store"));
      const row = await identity.get(IDENTITY_KEY);
      if (row !== undefined && isOfRelease(row)) {
        throw new EarlierBuildError(
          `${path} needs no conversion: a release wrote it. Create the empty file ${join(path, "format-1")}, which it has lost, and start the node`,
        );
      }
      const { storeId } = JSON.parse(String(row ?? "{}"));
      await copyPart(path, copy, "wal");
      const files = nodeFiles(copy);
      const { log } = await WriteAheadLog.open({ files, directory: "wal", logger: silentLogger });
      return new NodeCopy({ path, copy }, identity, String(storeId), log);
    } catch (error) {
      await identity?.close();
      throw explained(error, path);
    }
  }

  /**
   * Yields the rows of the applied state, in the order of their keys.
   *
   * @throws EarlierBuildError if they are corrupted
   */
  async *rows(): AsyncGenerator<readonly Row[]> {
    const { stateDirectory } = this.log.head(FIRST_GROUP);
    let state: RawDatabase | undefined;
    try {
      await copyPart(this.path, this.#copy, stateDirectory);
      state = await RawDatabase.open(join(this.#copy, stateDirectory));
      const hasChecksums = (await state.get(MARKER_KEY)) !== undefined;
      for await (const rows of state.rows()) {
        yield rows.map(([key, value]) => ({
          key: key.toString("latin1"),
          value: hasChecksums ? fromStored(key, value) : value,
        }));
      }
    } catch (error) {
      throw explained(error, this.path);
    } finally {
      await state?.close();
    }
  }

  async close(): Promise<void> {
    try {
      await this.log.close();
    } finally {
      await this.#identity.close();
    }
  }
}

export function corruptDirectory(path: string, why: string, cause?: unknown): Error {
  return new EarlierBuildError(
    `${path} is corrupted (${why}): move it aside, and convert the directories of the other nodes`,
    { cause },
  );
}

/** Only the releases store the identity with a checksum. */
function isOfRelease(identity: Buffer): boolean {
  try {
    fromStored(IDENTITY_KEY, identity);
    return true;
  } catch {
    return false;
  }
}

function explained(error: unknown, path: string): unknown {
  if (error instanceof DirectoryLockedError)
    return new DirectoryInUseError(`${path} is in use: stop all nodes before the conversion`);
  const corruption = error instanceof CorruptFileError ? error : corruptionIn(error);
  return corruption === undefined ? error : corruptDirectory(path, corruption.message, error);
}

/** A node that stopped during its first start may lack a part. */
async function copyPart(path: string, copy: string, part: string): Promise<void> {
  const isMissing = await access(join(path, part)).then(
    () => false,
    (failure: unknown) => codeOf(failure) === "ENOENT",
  );
  if (isMissing) return;
  await cp(join(path, part), join(copy, part), {
    recursive: true,
    dereference: true,
    mode: constants.COPYFILE_FICLONE,
    filter: (file) => !/^LOCK$|^spare-/.test(basename(file)),
  });
}

/**
 * Makes the copy take the lock of the original, which does not change that file. A read-only medium
 * has no running node, and Windows may not allow the link.
 */
async function shareLock(path: string, copy: string): Promise<void> {
  const lock = resolve(path, "store", "LOCK");
  await access(lock, constants.W_OK)
    .then(() => symlink(lock, join(copy, "store", "LOCK")))
    .catch(() => undefined);
}
