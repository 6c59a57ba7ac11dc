import type { Mutant } from "./mutant.ts";

/** `packages/storage/test/values` has further ones, which need more steps than a run takes. */
const BUGS: readonly Pick<Mutant, "name" | "file" | "code" | "instead" | "focus">[] = [
  {
    name: "values-a-pointer-is-durable-before-its-value",
    file: "storage/src/values/value-writer.ts",
    code: "await this.#files.sync(file);",
    instead: "",
  },
  {
    name: "values-a-pointer-is-durable-before-the-name-of-its-file",
    file: "storage/src/values/value-files.ts",
    code: "await files.syncDirectory(directory);",
    instead: "",
    // The last power cut corrupts a majority, so a single node must lose its power before it.
    focus: { faults: { powerShare: 1 } },
  },
];

export const VALUE_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decision 84",
  hasValueFiles: true,
  seenBy: ["stop"],
  seeds: 10,
}));
