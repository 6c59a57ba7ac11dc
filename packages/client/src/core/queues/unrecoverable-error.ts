import { recognizeCopies } from "../base/recognize-copies.ts";

/** A handler throws this if a retry cannot help. The job is then dead at once. */
export class UnrecoverableError extends Error {
  static {
    recognizeCopies(UnrecoverableError, "UnrecoverableError");
  }

  override readonly name: string = "UnrecoverableError";
}
