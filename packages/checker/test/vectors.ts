import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** A file with published test data. */
export interface VectorFile {
  readonly name: string;
  readonly text: string;
}

/**
 * Reads a directory of published test data, which is not in the repository: below
 * `HOLDFAST_VECTORS`, or `shared/data` next to the repository.
 *
 * Returns `undefined` if the directory is missing.
 *
 * @throws Error if it is missing but `HOLDFAST_VECTORS` is set or `HOLDFAST_REQUIRE` names
 * `vectors`
 */
export function vectorFiles(folder: string): readonly VectorFile[] | undefined {
  const { HOLDFAST_VECTORS: given, HOLDFAST_REQUIRE: required = "" } = process.env;
  const beside = new URL("../../../../shared/data", import.meta.url).pathname;
  const directory = join(given === undefined || given === "" ? beside : given, folder);
  if (existsSync(directory)) {
    return readdirSync(directory)
      .sort()
      .map((name) => ({ name, text: readFileSync(join(directory, name), "utf8") }));
  }
  if (required.split(",").some((part) => part.trim() === "vectors") || given)
    throw new Error(
      `there is no ${directory}, which HOLDFAST_VECTORS or HOLDFAST_REQUIRE requires`,
    );
  return undefined;
}

/** Why tests are skipped without the data. */
export const NO_VECTORS =
  "needs published histories: set HOLDFAST_VECTORS to the folder that contains `histories`, or put it in ../shared/data";
