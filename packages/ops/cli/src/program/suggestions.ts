import type { Command } from "commander";

/** Our command for what other stores and shells call by these names. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  "put KEY VALUE": ["set", "write", "create", "update"],
  "get KEY": ["cat", "read"],
  'get "" --prefix --keys-only': ["ls", "list", "keys", "scan", "dir"],
  "del KEY": ["rm", "delete", "remove"],
  "kv export FILE": ["export", "dump"],
  "member list": ["members", "nodes"],
  status: ["health", "endpoint", "info"],
  "backup restore-cluster, restore-keyspace or restore-keys": ["snapshot restore"],
};

/**
 * Returns an error message if the command is a known synonym, or a subcommand without its parent.
 * Commander suggests by edit distance, so it would offer `get` for `set`.
 */
export function synonymError(program: Command, args: readonly string[]): string | undefined {
  const at = commandIndex(program, args);
  const words = args.slice(at, at + 2).join(" ");
  const name = Object.values(SYNONYMS).flat().includes(words) ? words : (args[at] ?? "");
  const has = (parent: Command): boolean => parent.commands.some((one) => one.name() === name);
  if (name === "help" || has(program)) return undefined;
  const nested = program.commands.filter(has).map((parent) => `${parent.name()} ${name}`);
  const ours =
    Object.keys(SYNONYMS).find((command) => SYNONYMS[command]?.includes(name)) ??
    (nested.length > 0 ? nested.join(" or holdfast ") : undefined);
  return ours && `error USAGE: unknown command '${name}'\n  next: use holdfast ${ours}\n`;
}

/** The position of the command's name among the global options; -1 if there is none. */
export function commandIndex(program: Command, args: readonly string[]): number {
  const takesValue = (flag?: string): boolean =>
    program.options.some(
      ({ long, short, required }) => required && [long, short].includes(flag ?? ""),
    );
  return args.findIndex((arg, index) => !arg.startsWith("-") && !takesValue(args[index - 1]));
}
