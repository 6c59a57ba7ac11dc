import { Subprocess } from "@holdfast/testkit";

/** Runs an ES module in a new process. It can import the built package `holdfast`. */
export function startProgram(code: string, ...args: readonly string[]): Subprocess {
  return new Subprocess({
    name: "the application",
    command: [process.execPath, "--input-type=module", "--eval", code, ...args],
    env: { HOLDFAST_ENDPOINTS: undefined },
  });
}

/** Returns all output of a program that ends by itself. Rejects if the program fails. */
export async function runProgram(code: string, ...args: readonly string[]): Promise<string> {
  await using program = startProgram(code, ...args);
  if ((await program.exited) !== 0) throw new Error(`the program failed\n${program.stderr}`);
  return program.stdout + program.stderr;
}
