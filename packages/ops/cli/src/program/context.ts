import { LOG_LEVELS } from "@holdfast/config/log-levels";
import { Command, Option } from "commander";
import type { Terminal } from "../terminal.ts";

export type Example = readonly [command: string, meaning: string];

/** A command whose help can end with examples. Its subcommands have this class too. */
export class HoldfastCommand extends Command {
  override createCommand(name?: string): HoldfastCommand {
    return new HoldfastCommand(name);
  }

  examples(...given: readonly Example[]): this {
    return this.addHelpText("after", examples(...given));
  }
}

/** The parameters of the functions that add commands. */
export interface Context {
  readonly program: HoldfastCommand;
  /** The parents of `holdfast cluster …` and `holdfast member …`. */
  readonly cluster: HoldfastCommand;
  readonly member: HoldfastCommand;
  readonly terminal: Terminal;
  /**
   * Makes a commander action of `run`, which gets the arguments and all options, and resolves with
   * the exit status.
   */
  action<Given extends readonly unknown[]>(
    run: (terminal: Terminal, ...given: Given) => Promise<number>,
  ): (...given: unknown[]) => Promise<void>;
}

export function enableFaultsOption(): Option {
  return new Option(
    "--enable-faults",
    "allow any client to inject faults through HTTP requests to /faults; for tests only",
  );
}

export function confirmPrefixOption(): Option {
  return new Option("--yes", "confirm an empty prefix, which stands for all keys");
}

export function allowAnonymousOption(): Option {
  return new Option("--allow-anonymous", "copy secured keys to a store without authentication");
}

export function logLevelOption(): Option {
  return new Option("--log-level <level>", `one of ${LOG_LEVELS.join(", ")} (default: info)`);
}

export const GLOBAL_OPTIONS_HELP =
  "\nThe options --endpoints, --user, --password, --cacert, --cert, --key, -o and --timeout are also accepted; see holdfast --help.\n";

/** Formats the examples in the help of a command. */
export function examples(...given: readonly Example[]): string {
  return [
    "",
    "Examples:",
    ...given.flatMap(([command, meaning]) => [`  ${command}`, `      ${meaning}`]),
    "",
  ].join("\n");
}
