import { CLIENT_COMMANDS } from "./client-commands.ts";
import { parseCommandLine } from "./command-line.ts";
import { DISK_COMMANDS } from "./disk-commands.ts";
import { INSPECT_COMMANDS } from "./inspect-commands.ts";
import { NETWORK_COMMANDS } from "./network-commands.ts";
import { type Command, ScenarioCluster } from "./scenario-cluster.ts";
import { SETUP_COMMANDS } from "./setup-commands.ts";
import { TIME_COMMANDS } from "./time-commands.ts";

const COMMANDS: Readonly<Record<string, Command>> = {
  ...SETUP_COMMANDS,
  ...TIME_COMMANDS,
  ...NETWORK_COMMANDS,
  ...DISK_COMMANDS,
  ...CLIENT_COMMANDS,
  ...INSPECT_COMMANDS,
};

/** Returns a function that runs command lines on the cluster and returns their output. */
export function newCommandRunner(
  cluster = new ScenarioCluster(),
): (line: string) => readonly string[] {
  return (line) => {
    const words = parseCommandLine(line);
    const command = Object.hasOwn(COMMANDS, words.command) ? COMMANDS[words.command] : undefined;
    if (command === undefined) throw new Error(`unknown command "${words.command}"`);
    try {
      command(cluster, words);
    } catch (error) {
      const printed = cluster.takeLines().map((out) => `\n  ${out}`);
      const { message } = error as Error;
      throw new Error(`at "${line}": ${message}${printed.join("")}`, { cause: error });
    }
    return cluster.takeLines();
  };
}
