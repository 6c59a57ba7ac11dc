import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { messageOf } from "@holdfast/base";

/** The files of one folder, in the order of their names. */
export interface ModuleFolder {
  readonly files: readonly { readonly name: string; readonly text: string }[];
  /** Why there are no files, as the note of a skipped test. */
  readonly whyMissing?: string;
}

/**
 * Reads test data that another project publishes in its Go module, so that this repository needs no
 * copy. Go downloads the module into its cache once.
 *
 * @param module with its version, such as `go.etcd.io/raft/v3@v3.7.0`
 */
export function readGoModule(module: string, folder: string): ModuleFolder {
  let directory: string;
  try {
    const options = { cwd: tmpdir(), encoding: "utf8", stdio: "pipe" } as const;
    const { Dir } = JSON.parse(execFileSync("go", ["mod", "download", "-json", module], options));
    directory = join(Dir, folder);
  } catch (error) {
    return {
      files: [],
      whyMissing: `requires Go and a download of ${module}: ${messageOf(error)}`,
    };
  }
  const entries = readdirSync(directory, { withFileTypes: true }).filter((one) => one.isFile());
  const names = entries.map(({ name }) => name).sort();
  return {
    files: names.map((name) => ({ name, text: readFileSync(join(directory, name), "utf8") })),
  };
}
