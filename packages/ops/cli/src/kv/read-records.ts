import { HoldfastError } from "@holdfast/base";
import { printable } from "../output/printable.ts";
import { type KeyRecord, MalformedRecordError, parseRecord } from "./key-record.ts";

/** Fits the largest configurable request of 10 MiB, even if JSON escapes every byte. */
export const LINE_BYTES_MAX: number = 64 * 1024 * 1024;
const NEWLINE = 0x0a;

export interface NumberedRecord extends KeyRecord {
  /** Starts at 1. */
  readonly line: number;
}

class MalformedFileError extends HoldfastError {
  readonly code = "MALFORMED_FILE";
  readonly outcome = "not-applied";

  constructor(line: number, reason: string) {
    super(`line ${line}: ${printable(Buffer.from(reason))}`);
  }
}

/**
 * Streams the records of a key export. It holds one line in memory at a time.
 *
 * @throws HoldfastError `MALFORMED_FILE`, with the line number
 */
export async function* readRecords(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<NumberedRecord> {
  const pieces: Uint8Array[] = [];
  let [line, lineBytes] = [1, 0];
  const append = (piece: Uint8Array): void => {
    lineBytes += piece.length;
    if (lineBytes > LINE_BYTES_MAX)
      throw new MalformedFileError(line, `longer than ${LINE_BYTES_MAX} bytes`);
    pieces.push(piece);
  };
  for await (const chunk of chunks) {
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
      append(chunk.subarray(start, end));
      yield* parseLine(Buffer.concat(pieces.splice(0)), line);
      [start, line, lineBytes] = [end + 1, line + 1, 0];
    }
    append(chunk.subarray(start));
  }
  yield* parseLine(Buffer.concat(pieces), line);
}

function parseLine(bytes: Uint8Array, line: number): readonly NumberedRecord[] {
  try {
    const record = parseRecord(bytes);
    return record === undefined ? [] : [{ ...record, line }];
  } catch (error) {
    throw error instanceof MalformedRecordError
      ? new MalformedFileError(line, error.message)
      : error;
  }
}
