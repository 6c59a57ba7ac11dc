import { HoldfastError } from "@holdfast/base";
import { asText, printable } from "../output/printable.ts";
import { isForeignExport, parseForeignExport } from "./foreign-export.ts";
import { type KeyRecord, MalformedRecordError, parseRecord } from "./key-record.ts";

/** Fits the largest configurable request of 10 MiB, even if JSON escapes every byte. */
export const LINE_BYTES_MAX: number = 64 * 1024 * 1024;
/** The output of another tool is one JSON document, which must fit into a string. */
export const DOCUMENT_BYTES_MAX: number = 256 * 1024 * 1024;
/** The start of a file that shows its format. */
const START_BYTES = 256;
/** The number of a document's entries in one batch. */
const BATCH_ENTRIES = 1024;
const NEWLINE = 0x0a;

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export interface NumberedRecord extends KeyRecord {
  /** Starts at 1. In a JSON document, this counts the entries. */
  readonly line: number;
}

/** Consecutive records. Passing each through the generators would take longer than parsing it. */
export type Batch = readonly NumberedRecord[];

class MalformedFileError extends HoldfastError {
  readonly code = "MALFORMED_FILE";
  readonly outcome = "not-applied";

  constructor(place: string, reason: string) {
    super(`${place}: ${printable(reason)}`);
  }
}

/**
 * Streams the records of a key export, or of the output of another tool.
 *
 * @throws HoldfastError `MALFORMED_FILE`, with the number of the line or the entry
 */
export async function* readRecords(chunks: Chunks): AsyncGenerator<Batch> {
  const rest = concat(chunks);
  let start: Uint8Array = Buffer.alloc(0);
  while (start.length < START_BYTES) {
    const { value } = await rest.next();
    if (value === undefined) break;
    start = Buffer.concat([start, value]);
  }
  const isForeign = isForeignExport(Buffer.from(start.subarray(0, START_BYTES)).toString());
  let isEmpty = !isForeign;
  for await (const batch of (isForeign ? readDocument : readLines)(concat([start], rest))) {
    if (batch.length === 0) continue;
    isEmpty = false;
    yield batch;
  }
  if (isEmpty) throw new MalformedFileError("the file", "empty; its export has probably failed");
}

async function* concat(...parts: readonly Chunks[]): AsyncGenerator<Uint8Array, undefined> {
  for (const part of parts) yield* part;
}

async function* readDocument(chunks: Chunks): AsyncGenerator<Batch> {
  const pieces: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > DOCUMENT_BYTES_MAX)
      throw new MalformedFileError(
        "the file",
        `longer than ${DOCUMENT_BYTES_MAX} bytes; export one prefix at a time`,
      );
    pieces.push(chunk);
  }
  const text = asText(Buffer.concat(pieces))?.trim();
  if (text === undefined) throw new MalformedFileError("the file", "not UTF-8");
  const batch: NumberedRecord[] = [];
  for (const [index, parse] of at("the file", () => parseForeignExport(text)).entries())
    if (batch.push(...numbered("entry", index + 1, parse)) === BATCH_ENTRIES) yield batch.splice(0);
  yield batch;
}

/** Yields the lines that end in each chunk. */
async function* readLines(chunks: Chunks): AsyncGenerator<Batch> {
  const pieces: Uint8Array[] = [];
  let [line, lineBytes] = [1, 0];
  const append = (piece: Uint8Array): void => {
    lineBytes += piece.length;
    if (lineBytes > LINE_BYTES_MAX)
      throw new MalformedFileError(`line ${line}`, `longer than ${LINE_BYTES_MAX} bytes`);
    pieces.push(piece);
  };
  for await (const chunk of chunks) {
    const batch: NumberedRecord[] = [];
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
      append(chunk.subarray(start, end));
      batch.push(...parseLine(Buffer.concat(pieces.splice(0)), line));
      [start, line, lineBytes] = [end + 1, line + 1, 0];
    }
    append(chunk.subarray(start));
    yield batch;
  }
  yield parseLine(Buffer.concat(pieces), line);
}

function parseLine(bytes: Uint8Array, line: number): Batch {
  return numbered("line", line, () => parseRecord(bytes));
}

function numbered(unit: string, line: number, parse: () => KeyRecord | undefined): Batch {
  const place = `${unit} ${line}`;
  const record = at(place, parse);
  if (record?.key.length === 0) throw new MalformedFileError(place, '"key" must not be empty');
  return record === undefined ? [] : [Object.assign(record, { line })];
}

function at<Result>(place: string, parse: () => Result): Result {
  try {
    return parse();
  } catch (error) {
    throw error instanceof MalformedRecordError
      ? new MalformedFileError(place, error.message)
      : error;
  }
}
