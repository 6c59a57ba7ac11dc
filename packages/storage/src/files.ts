/**
 * The file operations that the store needs: {@link import("./files/node-files.ts").nodeFiles} in
 * production, memory in tests, a disk with faults in the simulator.
 *
 * Paths are relative to the store's directory and use `/`.
 */
export interface Files {
  /** The names in a directory, unordered; empty if the directory does not exist. */
  list(directory: string): Promise<readonly string[]>;
  makeDirectory(directory: string): Promise<void>;
  /**
   * Opens a file for reading and writing at any offset. Without `create` a missing file is an
   * error.
   */
  open(path: string, options: OpenOptions): Promise<StoreFile>;
  rename(from: string, to: string): Promise<void>;
  /** Removes a file. Succeeds if it does not exist. */
  unlink(path: string): Promise<void>;
  /** Removes a directory with its content. Succeeds if it does not exist. */
  removeDirectory(directory: string): Promise<void>;
  /** Makes renamed, created and removed names in a directory durable. */
  syncDirectory(directory: string): Promise<void>;
  /** The free disk space for this store; `undefined` if the system does not report it. */
  freeBytes(): Promise<number | undefined>;
  /** How writes are made durable, for the log line at startup. */
  readonly durability: string;
}

export interface OpenOptions {
  readonly create: boolean;
  /** Each write resolves only when it is durable (`O_DSYNC` on Linux). */
  readonly durableWrites: boolean;
  /** Longer writes reach the operating system in parts of this size, in bytes. @default no limit */
  readonly partBytesMax?: number;
}

/** An open file. Concurrent writes must not overlap in the file. */
export interface StoreFile {
  /** The full path, for messages. */
  readonly name: string;
  size(): Promise<number>;
  /**
   * Reads up to `length` bytes; fewer only at the end of the file.
   *
   * @param scratch at least `length` bytes. The result may be a view of it, to save an allocation.
   */
  readAt(offset: number, length: number, scratch?: Uint8Array): Promise<Uint8Array>;
  /** Like {@link readAt}, but blocks the event loop: some microseconds for cached bytes. */
  readAtSync(offset: number, length: number, scratch?: Uint8Array): Uint8Array;
  /** Writes all bytes. With `durableWrites` they are durable when this resolves. */
  writeAt(offset: number, bytes: Uint8Array): Promise<void>;
  truncate(size: number): Promise<void>;
  sync(): Promise<void>;
  close(): Promise<void>;
}
