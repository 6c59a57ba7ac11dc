export { isCheckpointStream } from "./checkpoint/checkpoint-format.ts";
export { CheckpointReader } from "./checkpoint/checkpoint-reader.ts";
export { CheckpointVerifier } from "./checkpoint/checkpoint-verifier.ts";
export type { StagedCheckpoint } from "./checkpoint/staged-checkpoint.ts";
export {
  DataDirectory,
  hasNeverJoined,
  makeDirectory,
  RESTORING,
  storedIdentity,
} from "./directory/data-directory.ts";
export {
  checkDirectoryFormat,
  EarlierBuildError,
  isOfDevelopmentBuild,
  WrongDirectoryError,
} from "./directory/directory-format.ts";
export { DirectoryInUseError, lockDirectory } from "./directory/directory-lock.ts";
export { DirectoryStorage } from "./directory/directory-storage.ts";
export { fenceDirectory } from "./directory/format-files.ts";
export { replaceCorruptStore } from "./directory/replace-corrupt-store.ts";
export { StoreDisk } from "./directory/store-disk.ts";
export { type NodePlace, newStoreId, type Rebuild } from "./directory/store-identity.ts";
export {
  DiskSpaceMonitor,
  type DiskSpaceStatus,
} from "./disk-space/disk-space-monitor.ts";
export { ReopeningEngine } from "./disk-space/reopening-engine.ts";
export {
  RESERVED_SPACE_BYTES,
  RESERVED_SPACE_PATH,
  ReservedSpace,
} from "./disk-space/reserved-space.ts";
export type {
  Checkpoint,
  CompactionResult,
  Engine,
  EngineReads,
  EngineSnapshot,
  RowChange,
} from "./engine.ts";
export { CorruptFileError } from "./files/corrupt-file-error.ts";
export { explainIfUnusable, FilesUnusableError } from "./files/files-unusable.ts";
export { nodeFiles } from "./files/node-files.ts";
export type { Files, OpenOptions, StoreFile } from "./files.ts";
export { type LevelEngineOptions, openLevelEngine } from "./level/level-engine.ts";
export { LevelManifest } from "./level/level-manifest.ts";
export { RawDatabase } from "./level/raw-database.ts";
export { fromStored } from "./level/stored-values.ts";
export { MemoryEngine } from "./memory/memory-engine.ts";
export { MemoryFiles } from "./memory/memory-files.ts";
export { memoryStorage } from "./memory/memory-storage.ts";
export {
  type DefaultIdentity,
  type NodeStorage,
  openUnlimitedStore,
  type ReplicaDisk,
} from "./node-storage.ts";
export { ChunkPool } from "./overlay/chunk-pool.ts";
export { StateStore } from "./overlay/state-store.ts";
export type { RowReads } from "./overlay/state-store-options.ts";
export { STATE_LIMITS, type StateLimits } from "./overlay/state-store-options.ts";
export type { View } from "./overlay/views.ts";
export { type RevisionTime, RevisionTimes } from "./revision-times.ts";
export { ChunkSequence } from "./snapshot/chunk-sequence.ts";
export { RepeatingRowReader } from "./snapshot/repeating-row-reader.ts";
export { RowStreamDecoder } from "./snapshot/row-stream.ts";
export type { SnapshotChunk } from "./snapshot/snapshot-chunk.ts";
export {
  SNAPSHOT_LIMITS,
  SnapshotCorruptError,
  type SnapshotLimits,
} from "./snapshot/snapshot-chunk.ts";
export { SnapshotReader } from "./snapshot/snapshot-reader.ts";
export { StagedState } from "./snapshot/staged-state.ts";
export { StateDirectories } from "./snapshot/state-directories.ts";
export {
  DirectoryLockedError,
  DiskFullError,
  StateCorruptError,
  StateFailedError,
  spaceLimitOf,
  TooManyViewsError,
  ViewExpiredError,
} from "./storage-errors.ts";
export { ValueEngine } from "./values/value-engine.ts";
export { VALUE_LIMITS, type ValueLimits } from "./values/value-options.ts";
export {
  LogCompactedError,
  LogCorruptError,
  LogFailedError,
  LogLostError,
  LogVersionError,
  LogWriteTooLargeError,
} from "./wal/wal-errors.ts";
export type {
  WalEntry,
  WalHardState,
  WalRecovered,
  WalWrite,
} from "./wal/wal-records.ts";
export { WriteAheadLog } from "./wal/write-ahead-log.ts";
