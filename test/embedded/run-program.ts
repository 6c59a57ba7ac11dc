import { RunningCommand } from "../support/run-command.ts";

/** Runs an ES module in a new process. It can import the built package `holdfast`. */
export function startProgram(code: string, ...args: readonly string[]): RunningCommand {
  return new RunningCommand(["--eval", code, ...args], { program: "--input-type=module" });
}

/** Returns all output of a program that ends by itself. Rejects if the program fails. */
export async function runProgram(code: string, ...args: readonly string[]): Promise<string> {
  await using program = startProgram(code, ...args);
  if ((await program.exited) !== 0) throw new Error(`the program failed\n${program.stderr}`);
  return program.stdout + program.stderr;
}
