import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const ROOT: string = fileURLToPath(new URL("../../", import.meta.url));
export const VERSION: string = JSON.parse(readFileSync(`${ROOT}package.json`, "utf8")).version;
/** Long enough for busy machines. */
export const WITHIN_MS = 300_000;

/**
 * Runs a program, and returns its standard output. Rejects with all its output if it fails.
 *
 * @param line The program and its first arguments, separated by white space.
 */
export function run(line: string, ...more: readonly string[]): Promise<string> {
  return runWithInput("", line, ...more);
}

/** Like {@link run}, with a text as the standard input. */
export function runWithInput(
  input: string,
  line: string,
  ...more: readonly string[]
): Promise<string> {
  const [program = "", ...args] = line.trim().split(/\s+/);
  return new Promise((resolve, reject) => {
    execFile(program, [...args, ...more], { maxBuffer: 2 ** 26 }, (failure, stdout, stderr) => {
      if (failure === null) resolve(stdout.trim());
      else {
        // A program that is missing or was killed prints nothing.
        const cause = failure.code ?? failure.signal;
        reject(new Error(`${line} has failed with ${cause}\n${stdout}${stderr}`));
      }
    })
      .stdin?.on("error", () => undefined)
      .end(input);
  });
}

export function show(line: string): void {
  process.stdout.write(`${line}\n`);
}
