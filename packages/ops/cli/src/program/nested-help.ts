import type { Command } from "commander";
import { commandIndex } from "./suggestions.ts";

/**
 * Turns `help cluster top` into `cluster top --help`, because commander's `help` reads only one
 * name.
 */
export function withNestedHelp(program: Command, args: readonly string[]): readonly string[] {
  const path: string[] = [];
  let command = program;
  let helpAt: number | undefined;
  for (const word of args.slice(commandIndex(program, args))) {
    const child = command.commands.find((one) => [one.name(), ...one.aliases()].includes(word));
    if (child !== undefined) {
      command = child;
      path.push(word);
    } else if (word === "help" && helpAt === undefined) helpAt = path.length;
    else break;
  }
  // Without a command after it, `help` may be an argument, such as a key.
  return helpAt !== undefined && helpAt < path.length ? [...path, "--help"] : args;
}
