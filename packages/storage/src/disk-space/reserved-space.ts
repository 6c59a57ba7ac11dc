import { type Logger, messageOf } from "@holdfast/base";
import type { Files, StoreFile } from "../files.ts";

export interface ReservedSpaceOptions {
  readonly files: Files;
  readonly logger: Logger;
  /** @default RESERVED_SPACE_BYTES */
  readonly bytes?: number;
}

/**
 * Enough for LevelDB to open. It then turns up to two logs into tables: one with its write buffer
 * and a batch, and one with another batch.
 */
export const RESERVED_SPACE_BYTES: number = 64 * 1024 * 1024;
export const RESERVED_SPACE_PATH = "ballast";

const PIECE_BYTES = 1024 * 1024;
const SYNC_PIECES = 4;
/**
 * After a failed attempt, this many calls of `make` do nothing, because each attempt may write the
 * whole file.
 */
const MAKE_PAUSE_CALLS = 256;

/**
 * Reserved disk space: a file that is deleted when the disk is full, so that LevelDB can open again
 * (decision 16).
 */
export class ReservedSpace {
  readonly bytes: number;
  readonly #files: Files;
  readonly #logger: Logger;
  #exists = false;
  #making: Promise<void> | undefined;
  #isNeeded = false;
  #failed = false;
  #callsToSkip = 0;

  private constructor({ files, logger, bytes = RESERVED_SPACE_BYTES }: ReservedSpaceOptions) {
    this.bytes = bytes;
    this.#files = files;
    this.#logger = logger;
  }

  /** Finds an existing file; removes an incomplete one. */
  static async open(options: ReservedSpaceOptions): Promise<ReservedSpace> {
    const reservedSpace = new ReservedSpace(options);
    await reservedSpace.#find();
    return reservedSpace;
  }

  get exists(): boolean {
    return this.#exists;
  }

  /** Creates the file in the background unless it exists. The caller has checked the free space. */
  make(): void {
    if (this.#exists || this.#making !== undefined || this.#isNeeded) return;
    if (this.#callsToSkip-- > 0) return;
    this.#making = this.#create()
      .catch((failure: unknown) => this.#creationFailed(failure))
      .finally(() => {
        this.#making = undefined;
      });
  }

  /** Deletes the file. Returns false if there was none. */
  async release(): Promise<boolean> {
    this.#isNeeded = true;
    try {
      await this.#making;
      if (!this.#exists) return false;
      await this.#files.unlink(RESERVED_SPACE_PATH);
      await this.#files.syncDirectory("");
      this.#exists = false;
      return true;
    } finally {
      this.#isNeeded = false;
    }
  }

  /** Resolves when no attempt to create the file is running. */
  async idle(): Promise<void> {
    await this.#making;
  }

  async #find(): Promise<void> {
    if (!(await this.#files.list("")).includes(RESERVED_SPACE_PATH)) return;
    const file = await this.#files.open(RESERVED_SPACE_PATH, {
      create: false,
      durableWrites: false,
    });
    const size = await file.size();
    await file.close();
    this.#exists = size === this.bytes;
    if (!this.#exists) await this.#files.unlink(RESERVED_SPACE_PATH);
  }

  async #create(): Promise<void> {
    const file = await this.#files.open(RESERVED_SPACE_PATH, {
      create: true,
      durableWrites: false,
    });
    try {
      await this.#fill(file);
    } finally {
      await file.close();
    }
    await this.#files.syncDirectory("");
    this.#exists = true;
    this.#failed = false;
  }

  async #fill(file: StoreFile): Promise<void> {
    const piece = randomPiece(PIECE_BYTES);
    for (let at = 0, pieces = 1; at < this.bytes; at += PIECE_BYTES, pieces++) {
      if (this.#isNeeded) throw new Error("the space is needed for the applied state");
      await file.writeAt(at, piece.subarray(0, Math.min(PIECE_BYTES, this.bytes - at)));
      if (pieces % SYNC_PIECES === 0) await file.sync();
    }
    await file.sync();
  }

  async #creationFailed(failure: unknown): Promise<void> {
    await this.#files.unlink(RESERVED_SPACE_PATH).catch(() => undefined);
    if (!this.#failed) {
      this.#logger.warn({ cause: messageOf(failure) }, "failed to create the reserved-space file");
    }
    this.#failed = true;
    this.#callsToSkip = MAKE_PAUSE_CALLS;
  }
}

/** Random bytes, which a file system that compresses cannot store in less space. */
function randomPiece(length: number): Uint8Array {
  const words = new Uint32Array(length / 4);
  let state = 0x9e3779b9;
  for (let at = 0; at < words.length; at++) {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    words[at] = state;
  }
  return new Uint8Array(words.buffer);
}
