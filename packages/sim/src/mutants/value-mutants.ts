import type { Mutant } from "./mutant.ts";

/** `packages/storage/test/values` has further ones, which need more steps than a run takes. */
const BUGS: readonly Pick<Mutant, "name" | "file" | "code" | "instead">[] = [
  {
    name: "values-a-pointer-is-durable-before-its-value",
    file: "storage/dist/values/value-writer.js",
    code: "await this.#files.sync(file);",
    instead: "",
  },
  {
    name: "values-a-pointer-is-durable-before-the-name-of-its-file",
    file: "storage/dist/values/value-files.js",
    code: "await files.syncDirectory(directory);",
    instead: "",
  },
];

export const VALUE_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decision 84",
  hasValueFiles: true,
  // If a power cut damages a majority, the cluster waits for an operator.
  seenBy: ["stop", "liveness"],
  seeds: 10,
}));
