import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** A file of published test data. */
export interface VectorFile {
  readonly name: string;
  readonly text: string;
}

/**
 * Reads published test data that is not part of the repository: from `HOLDFAST_VECTORS`, or from
 * `shared/data` next to the repository.
 *
 * Returns `undefined` if the folder is missing and neither `HOLDFAST_VECTORS` nor
 * `HOLDFAST_REQUIRE` requires it.
 *
 * @throws Error if the folder is required and missing.
 */
export function vectorFiles(folder: string): readonly VectorFile[] | undefined {
  const { HOLDFAST_VECTORS: given = "", HOLDFAST_REQUIRE: required = "" } = process.env;
  const beside = new URL("../../../../../shared/data", import.meta.url).pathname;
  const directory = join(given === "" ? beside : given, folder);
  if (existsSync(directory)) {
    return readdirSync(directory)
      .sort()
      .map((name) => ({ name, text: readFileSync(join(directory, name), "utf8") }));
  }
  if (given !== "" || required.split(",").some((part) => part.trim() === "vectors")) {
    throw new Error(`${directory} is missing, but HOLDFAST_VECTORS or HOLDFAST_REQUIRE needs it`);
  }
  return undefined;
}

/** Why a test without this data is skipped. */
export const NO_VECTORS =
  "needs published test data: set HOLDFAST_VECTORS to its folder, or put it at ../shared/data";
