import {
  type Operation,
  type OperationResult,
  type Prefix,
  type PutOperation,
  putsOf,
} from "@holdfast/protocol/commands";
import { recognizeCopies } from "../base/recognize-copies.ts";
import { RequestError, rejected } from "../base/request-error.ts";
import { escapedKey } from "./entry.ts";

/**
 * An addition would have passed its `min` or `max`, so the call or the transaction wrote nothing.
 * The code is `OUT_OF_BOUNDS`.
 */
export class OutOfBoundsError extends RequestError {
  static {
    recognizeCopies(OutOfBoundsError, "OutOfBoundsError");
  }

  /**
   * Includes the prefix of its namespace. A binary key is escaped, so that calls reject it; use
   * {@link keyBytes}.
   */
  readonly key: string;
  /** The key's value before the addition. */
  readonly value: number;
  readonly #keyBytes: Uint8Array;

  /** @internal */
  constructor({ key, amount = 0, bounds }: PutOperation, value: number) {
    const side = value + amount < (bounds?.min ?? 0) ? "below its min" : "above its max";
    const message = `${JSON.stringify(escapedKey(key))} is ${value}, and the addition would leave it ${side}; nothing was written`;
    super(rejected("OUT_OF_BOUNDS", message));
    this.key = escapedKey(key);
    this.value = value;
    this.#keyBytes = Uint8Array.from(key);
  }

  /** The same key as bytes. */
  get keyBytes(): Uint8Array {
    return this.#keyBytes;
  }
}

/**
 * Returns the result of an operation.
 *
 * @throws OutOfBoundsError
 */
export function checkBounds(
  result: OperationResult,
  operation: Operation,
  prefix?: Prefix,
): OperationResult {
  if (result.kind !== "failed" || result.failure.reason !== "out-of-bounds") return result;
  const put = putsOf(operation)[result.failure.position];
  if (put === undefined) return result;
  throw new OutOfBoundsError(
    { ...put, key: prefix?.key(put.key) ?? put.key },
    result.failure.value,
  );
}
