import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import type { Clock, GroupId, Logger } from "@holdfast/base";
import { descriptorShares } from "@holdfast/base/node";
import { DiskSpaceMonitor } from "../disk-space/disk-space-monitor.ts";
import { ReopeningEngine } from "../disk-space/reopening-engine.ts";
import { ReservedSpace } from "../disk-space/reserved-space.ts";
import { DiskWaits } from "../disk-waits.ts";
import type { Engine } from "../engine.ts";
import { DescriptorCache } from "../files/descriptor-cache.ts";
import { nodeFiles } from "../files/node-files.ts";
import type { Files } from "../files.ts";
import { LEVEL_SIZES, type LevelEngineOptions, openLevelEngine } from "../level/level-engine.ts";
import { LevelJobs } from "../level/level-jobs.ts";
import type { ReplicaDisk } from "../node-storage.ts";
import { StateDirectories } from "../snapshot/state-directories.ts";
import { ValueEngine } from "../values/value-engine.ts";
import { VALUE_LIMITS } from "../values/value-options.ts";
import { FIRST_SEGMENT_BYTES } from "../wal/segment-files.ts";
import type { WalRecovered } from "../wal/wal-records.ts";
import { WriteAheadLog } from "../wal/write-ahead-log.ts";

/** The points at which a node with `--enable-faults` delays or fails its writes. */
export interface InjectedDiskFaults {
  wrap(files: Files): Files;
  /** Runs before each LevelDB write, which does not use {@link Files}. */
  beforeGrowth(): Promise<void>;
}

export interface StoreDiskDeps {
  /** The directory of the store. */
  readonly path: string;
  readonly reserveBytes: number;
  readonly volumeBytes?: number | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly faults?: InjectedDiskFaults | undefined;
  /** Throws if the directory has another writer. */
  readonly checkWriter?: () => void;
  /** Default: the sizes for a store that has its node to itself. */
  readonly sizes?: StoreSizes | undefined;
}

/** The share of the free space at startup that one WAL segment may take. */
const SEGMENT_SHARE = 1 / 128;
const THREAD_POOL_DEFAULT = 4;
/** Threads of libuv's pool that the applied state's LevelDB leaves free for the WAL. */
const LOG_THREADS = 2;
/** Small, because a received state is written once and not read. */
const STAGING_CACHE_BYTES = 1024 * 1024;

/** These sizes cannot change while a store is open. */
export interface StoreSizes extends LevelEngineOptions {
  readonly segmentBytes?: number;
  /** How many thread pool jobs a state reserves for other stores. Default: 0. */
  readonly jobsLeftFree?: number;
}

/** Resources shared by all stores on a node. */
export interface SharedDisk {
  readonly reservedSpace: ReservedSpace;
  readonly jobs: LevelJobs;
  readonly stagingJobs: LevelJobs;
  readonly valueDescriptors: DescriptorCache;
}

export async function openSharedDisk(files: Files, logger: Logger): Promise<SharedDisk> {
  return {
    reservedSpace: await ReservedSpace.open({ files, logger }),
    jobs: new LevelJobs(threadPoolSize() - LOG_THREADS),
    stagingJobs: new LevelJobs(1),
    valueDescriptors: new DescriptorCache(descriptorShares().valueFiles),
  };
}

/** The WAL and the applied states of one replica, in a directory. */
export class StoreDisk implements ReplicaDisk {
  readonly log: WriteAheadLog;
  readonly recovered: ReadonlyMap<GroupId, WalRecovered>;
  readonly directories: StateDirectories;
  readonly space: DiskSpaceMonitor;
  readonly #deps: StoreDiskDeps;
  readonly #files: Files;
  readonly #shared: SharedDisk;

  private constructor(
    deps: StoreDiskDeps,
    files: Files,
    shared: SharedDisk,
    { log, recovered }: Pick<StoreDisk, "log" | "recovered">,
  ) {
    const { reservedSpace } = shared;
    this.#deps = deps;
    this.#files = files;
    this.#shared = shared;
    this.log = log;
    this.recovered = recovered;
    this.directories = new StateDirectories(files, shared.stagingJobs.createGate());
    this.space = new DiskSpaceMonitor({ ...deps, files, log, reservedSpace });
  }

  static async open(deps: StoreDiskDeps, ofNode?: SharedDisk): Promise<StoreDisk> {
    const { path, reserveBytes, clock, logger, faults, sizes } = deps;
    const checked = nodeFiles(path, deps.checkWriter);
    const files = faults?.wrap(checked) ?? checked;
    const shared = ofNode ?? (await openSharedDisk(files, logger));
    const usualSegmentBytes = segmentBytesFor(await files.freeBytes());
    const wal = {
      ...sizes,
      files,
      directory: "wal",
      usualSegmentBytes,
      reserveBytes,
      logger,
      clock,
    };
    const { log, recovered } = await WriteAheadLog.open(wal);
    logger.info(
      { code: "wal-opened", durability: files.durability, directory: path },
      "WAL opened",
    );
    return new StoreDisk(deps, files, shared, { log, recovered });
  }

  /** Opens the applied state. The engine recovers from a full disk. */
  openEngine(directory: string): Promise<Engine> {
    const { clock, logger, faults, sizes, checkWriter } = this.#deps;
    const beforeWrite = async (): Promise<void> => {
      checkWriter?.();
      await faults?.beforeGrowth();
    };
    const path = this.#at(directory);
    const { jobs, reservedSpace } = this.#shared;
    return ReopeningEngine.open({
      open: () => this.#openState(directory, { ...sizes, jobs, beforeWrite }),
      path,
      reservedSpace,
      freeBytes: () => this.#files.freeBytes(),
      clock,
      logger,
    });
  }

  /**
   * Opens the state that a snapshot is written to. All such states together use one of the WAL's
   * two threads.
   */
  openStagingEngine(directory: string): Promise<Engine> {
    const { faults } = this.#deps;
    return this.#openState(directory, {
      beforeWrite: faults && (() => faults.beforeGrowth()),
      ...this.#deps.sizes,
      jobs: this.#shared.stagingJobs,
      cacheSize: STAGING_CACHE_BYTES,
    });
  }

  /** Requires that the callers have closed their engines. */
  async close(): Promise<void> {
    await this.space.stop();
    await this.#shared.reservedSpace.idle();
    await this.log.close();
  }

  async #openState(
    directory: string,
    options: StoreSizes & { readonly jobs: LevelJobs },
  ): Promise<Engine> {
    const { clock, logger, faults, checkWriter } = this.#deps;
    const files = nodeFiles(this.#deps.path, checkWriter, this.#shared.valueDescriptors);
    const path = this.#at(directory);
    const gate = options.jobs.createGate(options.jobsLeftFree);
    return ValueEngine.open(await openLevelEngine(path, { ...options, gate }), {
      ...{ files: faults?.wrap(files) ?? files, directory, path, clock, logger },
      eventLoop: { next: () => setImmediate() },
      gate,
      waits: new DiskWaits(),
      limits: VALUE_LIMITS,
      pointerCacheBytes: (options.cacheSize ?? LEVEL_SIZES.cacheSize) / 2,
    });
  }

  #at(directory: string): string {
    return join(this.#deps.path, directory);
  }
}

/** A WAL keeps up to four segments even if it is empty, so they must be small on a small disk. */
function segmentBytesFor(freeBytes: number = Number.POSITIVE_INFINITY): number {
  return Math.max(FIRST_SEGMENT_BYTES, 2 ** Math.floor(Math.log2(freeBytes * SEGMENT_SHARE)));
}

/**
 * Returns the size of libuv's thread pool, which `holdfast up` sets (decision 26). Ignores sizes
 * that leave LevelDB no thread.
 */
function threadPoolSize(): number {
  const size = Number(process.env["UV_THREADPOOL_SIZE"]);
  return Number.isInteger(size) && size > LOG_THREADS ? size : THREAD_POOL_DEFAULT;
}
