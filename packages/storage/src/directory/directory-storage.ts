import { join } from "node:path";
import {
  type Clock,
  type CorruptStoreError,
  corruptionIn,
  type Logger,
  type Random,
  silentLogger,
} from "@holdfast/base";
import { useNativeCrc32c } from "@holdfast/base/node";
import { DiskSpaceMonitor } from "../disk-space/disk-space-monitor.ts";
import { nodeFiles } from "../files/node-files.ts";
import { Volume } from "../files/volume.ts";
import type { Files } from "../files.ts";
import { LEVEL_SIZES, OPEN_FILES_MAX } from "../level/level-engine.ts";
import type { NodeStorage } from "../node-storage.ts";
import { DataDirectory, makeDirectory } from "./data-directory.ts";
import { claimDirectory } from "./directory-claim.ts";
import { replaceCorruptStore, type StoreCorruption } from "./replace-corrupt-store.ts";
import {
  type InjectedDiskFaults,
  openSharedDisk,
  type SharedDisk,
  StoreDisk,
  type StoreSizes,
} from "./store-disk.ts";
import type { NodePlace } from "./store-identity.ts";

export interface DirectoryStorageDeps {
  readonly place: NodePlace;
  /** The free space that puts must leave. */
  readonly reserveBytes: number;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly faults?: InjectedDiskFaults | undefined;
  /** The scale factor for LevelDB's caches and buffers. Default: 1. */
  readonly memoryScale?: number;
}

interface WithVolume {
  readonly volumeBytes: number | undefined;
}

const MIB = 1024 * 1024;
/** A node may have 31 named keyspaces, so their sizes are below the defaults. */
const KEYSPACE_SIZES = {
  segmentBytes: 16 * MIB,
  cacheSize: 2 * MIB,
  writeBufferSize: 4 * MIB,
  indexBytesMax: 16 * MIB,
  jobsLeftFree: 1,
};

/** The stores in a node's directory. They share its lock, its reserved space and its threads. */
export class DirectoryStorage implements NodeStorage {
  readonly path: string;
  readonly files: Files;
  readonly space: DiskSpaceMonitor;
  readonly #deps: DirectoryStorageDeps & WithVolume;
  readonly #shared: SharedDisk;
  readonly #release: () => Promise<void>;
  #directory: DataDirectory | CorruptStoreError;

  /**
   * Locks the directory. It also opens with a corrupted identity, which {@link identity} reports.
   *
   * @throws DirectoryInUseError, WrongDirectoryError, FilesUnusableError
   */
  static async open(deps: DirectoryStorageDeps): Promise<DirectoryStorage> {
    const { place, faults, logger } = deps;
    useNativeCrc32c();
    await makeDirectory(place.path);
    const release = await claimDirectory(place.path);
    let directory: DataDirectory | CorruptStoreError | undefined;
    try {
      directory = await lock(deps);
      const files = faults?.wrap(nodeFiles(place.path)) ?? nodeFiles(place.path);
      const volume = await new Volume(place.path).size();
      const storage = new DirectoryStorage(
        { ...deps, volumeBytes: volume?.totalBytes },
        { directory, release },
        files,
        await openSharedDisk(files, logger),
      );
      await storage.space.start();
      return storage;
    } catch (error) {
      if (directory instanceof DataDirectory) await directory.close();
      await release();
      throw error;
    }
  }

  private constructor(
    deps: DirectoryStorageDeps & WithVolume,
    {
      directory,
      release,
    }: { directory: DataDirectory | CorruptStoreError; release(): Promise<void> },
    measured: Files,
    shared: SharedDisk,
  ) {
    this.#deps = deps;
    this.#directory = directory;
    this.#shared = shared;
    this.#release = release;
    this.path = deps.place.path;
    this.files = nodeFiles(this.path);
    this.space = new DiskSpaceMonitor({
      files: measured,
      path: this.path,
      reservedSpace: shared.reservedSpace,
      reserveBytes: deps.reserveBytes,
      volumeBytes: deps.volumeBytes,
      clock: deps.clock,
      // The monitor of each store follows this one, and logs the changes.
      logger: silentLogger,
    });
  }

  get isLocked(): boolean {
    return this.#directory instanceof DataDirectory;
  }

  identity(): DataDirectory {
    if (this.#directory instanceof DataDirectory) return this.#directory;
    throw this.#directory;
  }

  async openStore(directory: string, logger: Logger): Promise<StoreDisk> {
    const { reserveBytes, volumeBytes, clock, faults } = this.#deps;
    const path = join(this.path, directory);
    const sizes = scaled(directory === "" ? LEVEL_SIZES : KEYSPACE_SIZES, this.#deps.memoryScale);
    this.#checkWriter();
    const disk = await StoreDisk.open(
      {
        path,
        reserveBytes,
        volumeBytes,
        clock,
        logger,
        faults,
        sizes,
        checkWriter: () => this.#checkWriter(),
      },
      this.#shared,
    );
    disk.space.follow(this.space);
    return disk;
  }

  async replaceDefault(corruption: StoreCorruption): Promise<void> {
    const { place, random, logger } = this.#deps;
    this.#checkWriter();
    // The files of the open identity may be deleted too, so it must be opened again.
    await this.#unlock();
    await replaceCorruptStore(place, corruption, random, logger, this.space.workingBytes);
    this.#directory = await DataDirectory.open(place, random);
  }

  async close(): Promise<void> {
    await this.space.stop();
    await this.#shared.reservedSpace.idle();
    try {
      await this.#unlock();
    } finally {
      await this.#release();
    }
  }

  #checkWriter(): void {
    if (this.#directory instanceof DataDirectory) this.#directory.writer.check();
  }

  async #unlock(): Promise<void> {
    if (this.#directory instanceof DataDirectory) await this.#directory.close();
  }
}

function scaled(sizes: typeof LEVEL_SIZES, scale = 1): StoreSizes {
  const { cacheSize, writeBufferSize, indexBytesMax } = sizes;
  return {
    ...sizes,
    openFilesMax: Math.floor(scale * OPEN_FILES_MAX),
    cacheSize: Math.floor(scale * cacheSize),
    writeBufferSize: Math.floor(scale * writeBufferSize),
    indexBytesMax: Math.floor(Math.max(scale ** 2, scale / 4) * indexBytesMax),
  };
}

function lock({ place, random }: DirectoryStorageDeps): Promise<DataDirectory | CorruptStoreError> {
  return DataDirectory.open(place, random).catch(
    (failure: unknown) => corruptionIn(failure) ?? Promise.reject(failure),
  );
}

/** @throws DirectoryInUseError */
export async function checkIsFree(path: string): Promise<void> {
  const release = await claimDirectory(path);
  await release();
}
