import { createHash, type Hash } from "node:crypto";
import { type FileHandle, open } from "node:fs/promises";
import {
  type ByteString,
  crc32c,
  FIRST_GROUP,
  messageOf,
  type Revision,
  type Row,
} from "@holdfast/base";
import { useNativeCrc32c } from "@holdfast/base/node";
import { CorruptRowError, decodeMeta, jobsInRow, rowLayout } from "@holdfast/state-machine";
import {
  EarlierBuildError,
  RowStreamDecoder,
  SNAPSHOT_LIMITS,
  SnapshotCorruptError,
} from "@holdfast/storage";
import { partOf, readIndex } from "./cluster-snapshot.ts";
import {
  BLOCK_BYTES,
  decodeEnd,
  decodeHead,
  HASH_BYTES,
  isDevelopmentHead,
  looksLikeSnapshot,
  NotASnapshotError,
  paddingBytes,
  SNAPSHOT_FILE_VERSION,
  SnapshotFileCorruptError,
  type SnapshotFileHeader,
} from "./snapshot-format.ts";

/** The content of a snapshot file. */
export interface SnapshotSummary extends SnapshotFileHeader {
  /** Number of keys, without deleted ones. */
  readonly keys: number;
  /** The number of jobs in each queue that has some, by the bytes of its name. */
  readonly jobs: ReadonlyMap<ByteString, number>;
  /** Whether the state has users or roles, or had some. */
  readonly hasAuth: boolean;
  readonly rows: number;
  /** Size of the file. */
  readonly fileBytes: number;
  /** CRC-32C of the rows. */
  readonly crc: number;
}

/** Receives the rows, ordered by key. The next rows are read after the promise resolves. */
export type RowListener = (rows: readonly Row[], head: SnapshotFileHeader) => Promise<void>;

export interface SnapshotListener {
  readonly rows?: RowListener;
  /** Chooses the snapshot in a file that has several. Default: the first one. */
  readonly keyspace?: string | undefined;
  /** Reports how much of the file has been read. */
  progress?(bytes: number, ofBytes: number): void;
}

/** Translates the rows of a development build. */
interface RowConversion {
  convert(rows: readonly Row[]): readonly Row[];
}

/** Bytes that are read and decoded in one event-loop iteration. */
const READ_BYTES = 256 * 1024;

/** The last block and the hash. */
const END_BYTES: number = BLOCK_BYTES + HASH_BYTES;
/** Only the last block tells where the rows end and their padding begins. */
const TAIL_BYTES_MAX: number = BLOCK_BYTES + END_BYTES;

/**
 * Reads and checks a snapshot file. `listener` receives rows before the check is complete, so they
 * may still turn out to be corrupted. It converts the rows of a development build.
 *
 * @throws SnapshotFileCorruptError, NotASnapshotError
 */
export async function readSnapshotFile(
  path: string,
  listener: SnapshotListener = {},
): Promise<SnapshotSummary> {
  useNativeCrc32c();
  const conversion = (await isDevelopmentSnapshot(path))
    ? new (await import("../development-builds/rows.ts")).RowConverter()
    : undefined;
  return decodeSnapshotFile(path, contentOf(path, listener), listener.rows, conversion);
}

/** Whether a file exists and starts like a snapshot of a development build. */
export async function isDevelopmentSnapshot(path: string): Promise<boolean> {
  const file = await open(path).catch(() => undefined);
  if (file === undefined) return false;
  return readAt(file, 0)
    .then(isDevelopmentHead, () => false)
    .finally(() => file.close());
}

/**
 * Like {@link readSnapshotFile}, for the content of a file in pieces of any size. The rows may be
 * views of the pieces.
 *
 * @param conversion required for the snapshot of a development build, and only for that
 * @throws SnapshotFileCorruptError with `name`, EarlierBuildError
 */
export function decodeSnapshotFile(
  name: string,
  content: AsyncIterable<Uint8Array>,
  listener?: RowListener,
  conversion?: RowConversion,
): Promise<SnapshotSummary> {
  return new SnapshotFileDecoder(name, listener, conversion).decode(content);
}

/**
 * Yields the bytes of a snapshot file, unchecked.
 *
 * @throws NotASnapshotError
 */
export async function* contentOf(
  path: string,
  { progress, keyspace }: SnapshotListener,
): AsyncGenerator<Uint8Array> {
  if (path.includes("://")) throw new NotASnapshotError(`${path} is a URL, not a file path`);
  const file = await open(path).catch((cause: unknown) => {
    throw new NotASnapshotError(`${path} cannot be read: ${messageOf(cause)}`, { cause });
  });
  try {
    const found = await file.stat();
    if (!found.isFile()) throw new NotASnapshotError(`${path} is not a file`);
    const index = await readIndex(path);
    const { start = 0, bytes: size = found.size } = index ? partOf(index, keyspace) : {};
    if (
      index === undefined &&
      !looksLikeSnapshot(await readAt(file, 0), await readAt(file, Math.max(0, size - END_BYTES)))
    ) {
      throw new NotASnapshotError(`${path} is not a Holdfast snapshot file`);
    }
    for (let at = 0; at < size;) {
      const piece = (await readAt(file, start + at)).subarray(0, size - at);
      if (piece.length === 0) break;
      progress?.(at, size);
      at += piece.length;
      yield piece;
    }
    progress?.(size, size);
  } finally {
    await file.close();
  }
}

/** Whether a file begins with a snapshot of `default`, from a cluster with named keyspaces. */
export async function hasOtherKeyspaces(path: string): Promise<boolean> {
  if (!(await isSnapshotFile(path))) return false;
  for await (const piece of contentOf(path, {})) {
    const head = decodeHead(Buffer.from(piece.subarray(0, BLOCK_BYTES)));
    return typeof head === "object" && head.otherKeyspaces > 0;
  }
  return false;
}

/** Whether a file exists and is a snapshot, even a corrupted one. */
export async function isSnapshotFile(path: string): Promise<boolean> {
  try {
    for await (const _ of contentOf(path, {})) return true;
  } catch (error) {
    if (error instanceof SnapshotFileCorruptError) return true;
    if (!(error instanceof NotASnapshotError)) throw error;
  }
  return false;
}

async function readAt(file: FileHandle, position: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read({
    buffer: Buffer.allocUnsafe(READ_BYTES),
    position,
  });
  return buffer.subarray(0, bytesRead);
}

class SnapshotFileDecoder {
  readonly #name: string;
  readonly #listener: RowListener | undefined;
  readonly #conversion: RowConversion | undefined;
  readonly #hash: Hash = createHash("sha256");
  readonly #layout = rowLayout(FIRST_GROUP);
  readonly #decoder = new RowStreamDecoder(SNAPSHOT_LIMITS.rowBytesMax);
  /** What was received and not taken yet. */
  #rest: Buffer = Buffer.alloc(0);
  #rowBytes = 0;
  #crc = 0;
  #rows = 0;
  #keys = 0;
  #hasAuth = false;
  readonly #jobs = new Map<ByteString, number>();

  constructor(
    name: string,
    listener: RowListener | undefined,
    conversion: RowConversion | undefined,
  ) {
    this.#conversion = conversion;
    this.#name = name;
    this.#listener = listener;
  }

  async decode(content: AsyncIterable<Uint8Array>): Promise<SnapshotSummary> {
    let head: SnapshotFileHeader | undefined;
    let fileBytes = 0;
    for await (const piece of content) {
      fileBytes += piece.length;
      if (head !== undefined && piece.length >= TAIL_BYTES_MAX) {
        // The piece need not be copied, because all bytes before it are rows.
        await this.#takeRows(this.#rest.length, head);
        this.#rest = Buffer.from(piece.buffer, piece.byteOffset, piece.length);
      } else this.#rest = Buffer.concat([this.#rest, piece]);
      if (fileBytes < BLOCK_BYTES) continue;
      head ??= this.#headOf(this.#take(BLOCK_BYTES));
      await this.#takeRows(this.#rest.length - TAIL_BYTES_MAX, head);
    }
    if (
      head === undefined ||
      this.#rest.length < END_BYTES ||
      fileBytes % BLOCK_BYTES !== HASH_BYTES
    ) {
      throw this.#corrupted(`it is incomplete: only ${fileBytes} bytes`);
    }
    const end = decodeEnd(this.#rest.subarray(-END_BYTES, -HASH_BYTES));
    if (
      end === undefined ||
      BLOCK_BYTES + end.bytes + paddingBytes(end.bytes) + END_BYTES !== fileBytes
    ) {
      throw this.#corrupted("its last block is corrupted");
    }
    await this.#takeRows(end.bytes - this.#rowBytes, head);
    const { rows, crc } = end;
    if (!this.#decoder.isBetweenRows || this.#rows !== rows || this.#crc !== crc)
      throw this.#corrupted("its rows are corrupted");
    this.#take(this.#rest.length - HASH_BYTES);
    if (!this.#rest.equals(this.#hash.digest())) throw this.#corrupted("hash mismatch");
    return {
      ...head,
      keys: this.#keys,
      jobs: this.#jobs,
      hasAuth: this.#hasAuth,
      rows,
      crc,
      fileBytes,
    };
  }

  #headOf(bytes: Buffer): SnapshotFileHeader {
    const head = decodeHead(bytes);
    if (head === undefined) throw this.#corrupted("its first block is not a snapshot header");
    if (isDevelopmentHead(bytes) && this.#conversion === undefined) {
      throw new EarlierBuildError(
        `${this.#name}: a development build before version 0.1.0 wrote it. Restore it with the holdfast backup commands, which convert it`,
      );
    }
    if (typeof head !== "number") return head;
    throw this.#corrupted(
      `it uses format version ${head}, but this build reads version ${SNAPSHOT_FILE_VERSION}: use the newer build that wrote it`,
    );
  }

  async #takeRows(bytes: number, head: SnapshotFileHeader): Promise<void> {
    if (bytes <= 0) return;
    const piece = this.#take(bytes);
    this.#rowBytes += bytes;
    this.#crc = crc32c(piece, 0, bytes, this.#crc);
    const rows = this.#decoded(piece);
    this.#countAndCheck(rows, head);
    await this.#listener?.(rows, head);
  }

  #decoded(piece: Buffer): readonly Row[] {
    try {
      const rows = this.#decoder.push(piece);
      this.#rows += rows.length;
      const converted = this.#conversion?.convert(rows) ?? rows;
      for (const row of converted) {
        const found = jobsInRow(row, this.#layout);
        if (found !== undefined && found.jobs > 0) this.#jobs.set(found.queue, found.jobs);
      }
      return converted;
    } catch (error) {
      if (!(error instanceof SnapshotCorruptError || error instanceof CorruptRowError)) throw error;
      throw this.#corrupted("its rows cannot be read", error);
    }
  }

  #countAndCheck(rows: readonly Row[], head: SnapshotFileHeader): void {
    const { metaKey, currentPrefix, currentEnd, authPrefix, authEnd } = this.#layout;
    for (const { key, value } of rows) {
      if (key >= currentPrefix && key < currentEnd) this.#keys++;
      if (key >= authPrefix && key < authEnd) this.#hasAuth = true;
      if (key === metaKey && this.#revisionIn(value) !== head.revision) {
        throw this.#corrupted("its first block belongs to another state");
      }
    }
  }

  #revisionIn(meta: Uint8Array): Revision {
    try {
      return decodeMeta(meta).revision;
    } catch (error) {
      throw this.#corrupted(messageOf(error), error);
    }
  }

  /** Takes the next bytes and adds them to the hash. */
  #take(bytes: number): Buffer {
    const taken = this.#rest.subarray(0, bytes);
    this.#rest = this.#rest.subarray(bytes);
    this.#hash.update(taken);
    return taken;
  }

  #corrupted(found: string, cause?: unknown): SnapshotFileCorruptError {
    return new SnapshotFileCorruptError(`${this.#name}: ${found}`, { cause, file: this.#name });
  }
}
