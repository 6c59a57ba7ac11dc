import type { StandardSchemaV1 } from "@standard-schema/spec";
import { recognizeCopies } from "../base/recognize-copies.ts";
import { RequestError, rejected } from "../base/request-error.ts";
import { escapedKey } from "../calls/entry.ts";
import { type BytesLike, toBytes } from "../calls/key-selector.ts";

/**
 * A value is not JSON, or does not match the schema of its collection. The code is `INVALID_VALUE`.
 */
export class InvalidValueError extends RequestError {
  static {
    recognizeCopies(InvalidValueError, "InvalidValueError");
  }

  /**
   * Includes the collection's prefix. A binary key is escaped, so that calls reject it; use
   * {@link keyBytes}.
   */
  readonly key: string;
  readonly issues: readonly StandardSchemaV1.Issue[];
  readonly #key: BytesLike;

  constructor(key: BytesLike, what: string, issues: readonly StandardSchemaV1.Issue[]) {
    const name = typeof key === "string" ? key : escapedKey(key);
    const texts = issues.map(({ path = [], message }) => {
      const names = path.map((step) => String(typeof step === "object" ? step.key : step));
      return names.length === 0 ? message : `${names.join(".")}: ${message}`;
    });
    super(
      rejected("INVALID_VALUE", `${JSON.stringify(name)}: ${what} is invalid: ${texts.join("; ")}`),
    );
    this.key = name;
    this.issues = issues;
    this.#key = key;
  }

  /** The same key as bytes. */
  get keyBytes(): Uint8Array {
    return toBytes(this.#key);
  }
}
