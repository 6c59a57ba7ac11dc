import { assert, type EventLoop, type Semaphore } from "@holdfast/base";
import type { EngineSnapshot } from "../engine.ts";
import type { Files, StoreFile } from "../files.ts";
import { ChunkSequence } from "../snapshot/chunk-sequence.ts";
import { type SnapshotChunk, SnapshotCorruptError } from "../snapshot/snapshot-chunk.ts";
import { decodeHeader, type ListedFile } from "./checkpoint-format.ts";
import { CheckpointVerifier } from "./checkpoint-verifier.ts";

/** The most unsynced bytes of a file. A long sync delays the writes of WALs on the same disk. */
export const UNSYNCED_BYTES_MAX: number = 2 * 1024 * 1024;

export interface StagedCheckpointDeps {
  readonly files: Files;
  /** A directory that does not exist yet. */
  readonly directory: string;
  /** Limits the jobs in the thread pool. */
  readonly gate: Pick<Semaphore, "run">;
  readonly eventLoop: Pick<EventLoop, "next">;
  /** Called when the size is known, before anything is written. Throws to reject the checkpoint. */
  readonly admit?: (() => Promise<void>) | undefined;
}

interface OpenFile {
  readonly listed: ListedFile;
  readonly file: StoreFile;
  written: number;
  synced: number;
}

/**
 * Receives a checkpoint: checks the chunks, writes the files, and verifies each from the disk. The
 * directory is durable once {@link isComplete}, except for its own name.
 */
export class StagedCheckpoint {
  /** The size of the whole stream; 0 until its header has arrived. */
  totalBytes = 0;
  readonly #deps: StagedCheckpointDeps;
  readonly #chunks = new ChunkSequence();
  readonly #verifier: CheckpointVerifier;
  #header = Buffer.alloc(0);
  /** The files that are not open yet, the next one last. */
  #waiting: ListedFile[] | undefined;
  #open: OpenFile | undefined;
  #isComplete = false;

  constructor(deps: StagedCheckpointDeps) {
    this.#deps = deps;
    this.#verifier = new CheckpointVerifier(deps.directory, () => deps.eventLoop.next());
  }

  /** The sequence of the next chunk. */
  get next(): number {
    return this.#chunks.next;
  }

  get bytes(): number {
    return this.#chunks.bytes;
  }

  get isComplete(): boolean {
    return this.#isComplete;
  }

  /**
   * Accepts the next chunk; resolves when the caller may pass another. Calls do not overlap.
   *
   * @param hasMore Whether further chunks are waiting. If not, there is time to sync this one.
   * @throws {SnapshotCorruptError} if the stream is invalid. The chunk may be passed again if
   * {@link next} has not changed.
   * @throws {StateCorruptError} if a file is corrupted, here or on the sender's disk.
   * @throws {DiskFullError}
   */
  async take(chunk: SnapshotChunk, hasMore = false): Promise<void> {
    assert(!this.#isComplete, "unexpected chunk after the final one");
    const { files, directory, gate } = this.#deps;
    this.#chunks.accept(chunk);
    await gate.run(async () => {
      const bytes = this.#waiting ? chunk.bytes : await this.#readHeader(chunk.bytes);
      await this.#write(bytes, hasMore ? UNSYNCED_BYTES_MAX : 1);
      if (chunk.end === undefined) return;
      if (this.#waiting === undefined || this.#open !== undefined)
        throw new SnapshotCorruptError(`it is truncated after ${this.bytes} bytes`);
      await files.syncDirectory(directory);
      this.#isComplete = true;
    });
  }

  /** Takes a snapshot of the opened state. See {@link CheckpointVerifier.verifyPointers}. */
  verifyPointers(snapshot: EngineSnapshot): Promise<void> {
    return this.#verifier.verifyPointers(snapshot);
  }

  /** Closes an incomplete file. */
  async close(): Promise<void> {
    await this.#open?.file.close();
  }

  /** Returns the bytes after the header. */
  async #readHeader(bytes: Uint8Array): Promise<Uint8Array> {
    const { files, directory } = this.#deps;
    const start = Buffer.concat([this.#header, bytes]);
    const header = decodeHeader(start);
    this.#header = header === undefined ? start : Buffer.alloc(0);
    if (header === undefined) return new Uint8Array(0);
    this.totalBytes = header.files.reduce((sum, file) => sum + file.bytes, header.end);
    await this.#deps.admit?.();
    await files.makeDirectory(directory);
    this.#waiting = header.files.toReversed();
    await this.#openNext();
    return start.subarray(header.end);
  }

  async #write(bytes: Uint8Array, unsyncedMax: number): Promise<void> {
    let rest = bytes;
    for (let open = this.#open; open !== undefined; open = this.#open) {
      const part = rest.subarray(0, open.listed.bytes - open.written);
      rest = rest.subarray(part.length);
      if (part.length > 0) await open.file.writeAt(open.written, part);
      open.written += part.length;
      const isLast = open.written === open.listed.bytes;
      if (isLast || open.written - open.synced >= unsyncedMax) {
        await open.file.sync();
        open.synced = open.written;
      }
      if (!isLast) return;
      const { listed, file } = open;
      await this.#verifier.verifyFile({ ...listed, read: file.readAt.bind(file) });
      await file.close();
      await this.#openNext();
    }
    if (rest.length > 0) throw new SnapshotCorruptError("it continues after its last file");
  }

  async #openNext(): Promise<void> {
    const { files, directory } = this.#deps;
    const listed = this.#waiting?.pop();
    this.#open = undefined;
    if (listed === undefined) return;
    const options = { create: true, durableWrites: false };
    const file = await files.open(`${directory}/${listed.name}`, options);
    this.#open = { listed, file, written: 0, synced: 0 };
  }
}
