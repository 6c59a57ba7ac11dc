import { HoldfastError } from "@holdfast/base";

export type ObjectContent = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/**
 * Given the names that a list has found so far, returns a name after which it may continue;
 * `undefined` to skip nothing.
 */
export type SkipTo = (names: readonly string[]) => string | undefined;

/**
 * The place where a cluster keeps its backups: objects with names such as `cluster/log/1-2`. Each
 * part of a name has letters, digits, `-`, `_` and `.`, and begins with a letter or a digit.
 * Several nodes may use the same store at the same time.
 */
export interface BackupStore {
  /** The store uploads larger objects in parts, in bytes. Default: it writes all in one way. */
  readonly partBytes?: number;
  /** Whether the target denies deletes, so that `remove` does nothing. Default: false. */
  readonly isAppendOnly?: boolean;
  /**
   * Creates or replaces an object, and resolves when it is complete and durable. Some servers list
   * an incomplete object during the write, and keep it after a failure.
   */
  write(name: string, content: ObjectContent): Promise<void>;
  /**
   * Yields the content of an object in pieces of any size.
   *
   * @throws BackupObjectMissingError
   */
  read(name: string): AsyncIterable<Uint8Array>;
  /**
   * Returns the names of all objects that begin with `prefix`, sorted and without duplicates.
   * Objects that come or go meanwhile may be missing. If `prefix` is the name of a directory, it
   * needs its final slash.
   *
   * @param skipTo saves requests in a store that lists in pages. Others ignore it.
   */
  list(prefix: string, skipTo?: SkipTo): Promise<readonly string[]>;
  /** Removes an object. Succeeds if it does not exist. */
  remove(name: string): Promise<void>;
}

/** A backup has no object with this name, perhaps because another process has removed it. */
export class BackupObjectMissingError extends HoldfastError {
  readonly code = "BACKUP_OBJECT_MISSING";
  readonly outcome = "not-applied";

  constructor(target: string, name: string, options?: ErrorOptions) {
    super(`${target} does not contain the object ${name}`, options);
  }
}

/** The target of the backups is malformed, rejects the access, or cannot be reached. */
export class BackupTargetError extends HoldfastError {
  readonly code = "BACKUP_TARGET_UNUSABLE";
  readonly outcome = "not-applied";
}

/**
 * Resolves with `undefined` if an object is missing. Leaders merge and remove objects at any time.
 */
export function unlessRemoved<Result>(reading: Promise<Result>): Promise<Result | undefined> {
  return reading.catch((failure: unknown) => {
    if (failure instanceof BackupObjectMissingError) return undefined;
    throw failure;
  });
}
