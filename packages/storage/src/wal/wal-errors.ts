import { CorruptStoreError, HoldfastError, type LogIndex, messageOf } from "@holdfast/base";

/** Where the WAL is corrupted, and how. */
export interface LogCorruption {
  readonly file: string;
  readonly offset: number;
  readonly found: string;
}

/**
 * The WAL has corruption that no crash explains, such as bit rot or a missing file. Removing the
 * corrupted part could lose acknowledged entries, so this member must not vote any more (decision
 * 21).
 */
export class LogCorruptError extends CorruptStoreError {
  readonly code = "LOG_DAMAGED";
  readonly outcome = "not-applied";
  readonly damage: LogCorruption;

  constructor(corruption: LogCorruption) {
    super(`${corruption.file} is corrupted at offset ${corruption.offset}: ${corruption.found}`);
    this.damage = corruption;
  }
}

/** The WAL has a newer format than this version supports. */
export class LogVersionError extends HoldfastError {
  readonly code = "LOG_VERSION";
  readonly outcome = "not-applied";

  constructor(file: string, version: number) {
    super(
      `${file} uses WAL format ${version}, which this version does not support: run a newer version`,
    );
  }
}

/**
 * A WAL write failed, so the WAL accepts no further writes. What reached the disk is known
 * only after a restart.
 */
export class LogFailedError extends HoldfastError {
  readonly code = "LOG_FAILED";
  readonly outcome = "unknown";

  constructor(options: { readonly cause: unknown }) {
    const why = messageOf(options.cause);
    super(`a WAL write failed, so this member has stopped: ${why}`, options);
  }
}

/** A write is larger than a segment. Nothing was written. */
export class LogWriteTooLargeError extends HoldfastError {
  readonly code = "LOG_WRITE_TOO_LARGE";
  readonly outcome = "not-applied";

  constructor(sizes: { readonly bytes: number; readonly bytesMax: number }) {
    super(
      `a write requires ${sizes.bytes} bytes in the WAL, but a segment holds only ${sizes.bytesMax}: split it`,
    );
  }
}

/** The requested entries are no longer in the log: the reader needs a snapshot. */
export class LogCompactedError extends HoldfastError {
  readonly code = "LOG_COMPACTED";
  readonly outcome = "not-applied";

  constructor(asked: { readonly from: LogIndex; readonly compacted: LogIndex }) {
    super(`entry ${asked.from} is no longer in the log, which was compacted to ${asked.compacted}`);
  }
}

/**
 * A member's WAL is missing, and with it the votes and entries that the member has
 * acknowledged.
 */
export class LogLostError extends CorruptStoreError {
  readonly code = "LOG_LOST";
  readonly outcome = "unknown";
}
