import type { StandardSchemaV1 } from "@standard-schema/spec";
import { recognizeCopies } from "../recognize-copies.ts";
import { RequestError, rejected } from "../request-error.ts";

/**
 * A value is not JSON, or does not match the schema of its collection. The code is `INVALID_VALUE`.
 */
export class InvalidValueError extends RequestError {
  static {
    recognizeCopies(InvalidValueError, "InvalidValueError");
  }

  /** Includes the collection's prefix. */
  readonly key: string;
  readonly issues: readonly StandardSchemaV1.Issue[];

  constructor(key: string, what: string, issues: readonly StandardSchemaV1.Issue[]) {
    const texts = issues.map(({ path = [], message }) => {
      const names = path.map((step) => String(typeof step === "object" ? step.key : step));
      return names.length === 0 ? message : `${names.join(".")}: ${message}`;
    });
    super(
      rejected("INVALID_VALUE", `${JSON.stringify(key)}: ${what} is invalid: ${texts.join("; ")}`),
    );
    this.key = key;
    this.issues = issues;
  }
}
