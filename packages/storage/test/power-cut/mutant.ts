/** One line of the source and a wrong replacement. */
export interface Mutant {
  /** The file's path in the repository. */
  readonly file: string;
  /** Must occur exactly once. */
  readonly line: string;
  readonly instead: string;
}

/** Loads the package with the wrong line, which `test/support/mutant-plugin.ts` inserts. */
export function storageWith(mutant: Mutant): Promise<typeof import("../../src/index.ts")> {
  const entry = "../../src/index.ts";
  return import(/* @vite-ignore */ `${entry}?mutant=${encodeURIComponent(JSON.stringify(mutant))}`);
}
