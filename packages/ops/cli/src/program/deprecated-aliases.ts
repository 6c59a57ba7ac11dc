import type { Command } from "commander";

/** The commands that had no parent in version 0.2.0, by their present one. */
const MOVED: Readonly<Record<string, readonly string[]>> = {
  cluster: [
    "alarm",
    "bench",
    "cert",
    "compact",
    "events",
    "hash",
    "heal",
    "import",
    "recover",
    "rolling-restart",
    "tolerance",
    "top",
  ],
  member: ["drain", "join", "move-leader"],
};

/** Inserts the parent of a moved command, so that `hash` runs `cluster hash`. */
export function withCurrentNames(program: Command, args: readonly string[]): readonly string[] {
  const at = commandIndex(program, args);
  const name = args[args[at] === "help" ? at + 1 : at] ?? "";
  if (args[at] === "demo") return args.toSpliced(at, 1, "chaos", "run");
  const parent = Object.keys(MOVED).find((noun) => MOVED[noun]?.includes(name));
  return parent === undefined ? args : args.toSpliced(at, 0, parent);
}

/** The position of the command's name among the global options; -1 if there is none. */
export function commandIndex(program: Command, args: readonly string[]): number {
  const takesValue = (flag?: string): boolean =>
    program.options.some(
      ({ long, short, required }) => required && [long, short].includes(flag ?? ""),
    );
  return args.findIndex((arg, index) => !arg.startsWith("-") && !takesValue(args[index - 1]));
}
