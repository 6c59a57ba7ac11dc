import type { Command } from "commander";
import { commandIndex } from "./deprecated-aliases.ts";

/** Our command for what other stores and shells call by these names. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  "put KEY VALUE": ["set", "write", "create", "update"],
  "get KEY": ["cat", "read"],
  'get "" --prefix --keys-only': ["ls", "list", "keys", "scan", "dir"],
  "del KEY": ["rm", "delete", "remove"],
  "kv export FILE": ["export", "dump"],
  "member list": ["members", "nodes"],
  status: ["health", "endpoint", "info"],
};

/**
 * Returns an error message if the command is a known synonym. Commander suggests by edit distance,
 * so it would offer `get` for `set`.
 */
export function synonymError(program: Command, args: readonly string[]): string | undefined {
  const name = args[commandIndex(program, args)] ?? "";
  const ours = Object.keys(SYNONYMS).find((command) => SYNONYMS[command]?.includes(name));
  return ours && `error USAGE: unknown command '${name}'\n  next: use holdfast ${ours}\n`;
}
