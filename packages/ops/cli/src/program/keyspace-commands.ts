import { type Command, Option } from "commander";
import {
  keyspaceCreate,
  keyspaceDescribe,
  keyspaceDrop,
  keyspaceForget,
  keyspaceList,
  keyspaceUpdate,
} from "../commands/keyspace.ts";
import { urlOf } from "../global-options.ts";
import type { Terminal } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { type Context, GLOBAL_OPTIONS_HELP } from "./context.ts";

/**
 * The commands that act on one keyspace, with their subcommands. All others reject `--keyspace`.
 */
const ON_A_KEYSPACE: readonly string[] = [
  ...["get", "put", "del", "txn", "kv", "watch", "lease", "lock", "elect", "status", "doctor"],
  ...["cluster import", "cluster bench put", "cluster tolerance", "cluster top", "cluster hash"],
  ...["cluster compact", "cluster alarm", "member list", "member move-leader", "auth", "user"],
  ...["role", "snapshot save", "snapshot export", "backup", "queue"],
];

function pathOf(command: Command): string {
  return command.parent?.parent ? `${pathOf(command.parent)} ${command.name()}` : command.name();
}

/**
 * Passes the chosen keyspace to the options of `command`, and to all clients in this process.
 *
 * @throws UsageError if the command would ignore it
 */
export function useKeyspace(program: Command, command: Command, { env }: Terminal): void {
  const path = pathOf(command);
  const isUnder = (parent: string): boolean => `${path} `.startsWith(`${parent} `);
  const option: string | undefined = program.getOptionValue("keyspace");
  // The argument of these commands overrides the URL and the variable.
  const inUrl = urlOf(program.opts(), { env })?.keyspace;
  const name = option ?? (isUnder("keyspace") ? undefined : (inUrl ?? env["HOLDFAST_KEYSPACE"]));
  const isOnKeyspace = ON_A_KEYSPACE.some(isUnder);
  if (name === "" && isOnKeyspace)
    throw new UsageError("HOLDFAST_KEYSPACE is empty: set it to a keyspace name, or to default");
  if (!name) return;
  if (name !== "default" && !isOnKeyspace) {
    const undo = inUrl ? "remove it from the URL" : "unset HOLDFAST_KEYSPACE";
    const next = option === undefined ? `${undo}, or add --keyspace default` : "omit --keyspace";
    throw new UsageError(`holdfast ${path} cannot run inside a keyspace: ${next}`);
  }
  process.env["HOLDFAST_KEYSPACE"] = name;
  program.setOptionValue("keyspace", name === "default" ? undefined : name);
  program.setOptionValue("keyspaceFrom", option === undefined ? "environment" : "option");
}

/** Adds the commands that manage keyspaces. */
export function addKeyspaceCommands({ program, action }: Context): void {
  const keyspace = program
    .command("keyspace")
    .description("manage separate stores on the same nodes");
  const add = (usage: string, description: string, example: readonly [string, string]): Command =>
    keyspace
      .command(usage)
      .description(description)
      .examples(example)
      .addHelpText("after", GLOBAL_OPTIONS_HELP);
  const create = add("create <name>", "create a keyspace, and wait until it has a leader", [
    "holdfast keyspace create shop --quota 1GiB",
    "then: holdfast put greeting hello --keyspace shop",
  ]).addOption(new Option("--replicas <n>", "number of replicas (default: 3)").choices(["3", "5"]));
  addSettings(create).action(action(keyspaceCreate));
  add("list", "list the named keyspaces with their health and nodes", [
    "holdfast keyspace list -o json",
    "with all settings",
  ]).action(action(keyspaceList));
  add("describe <name>", "show a keyspace's settings and replicas", [
    "holdfast keyspace describe shop",
    "exit status 2 if it does not exist",
  ]).action(action(keyspaceDescribe));
  const update = add("update <name>", 'update keyspace settings; 0 or "" clears one', [
    "holdfast keyspace update shop --quota 4GiB --rate-limit 0",
    "more space, and no rate limit",
  ]);
  addSettings(update).action(action(keyspaceUpdate));
  add("drop <name>", "delete a keyspace with all its data", [
    "holdfast keyspace drop shop",
    "prompts you to retype the name",
  ])
    .option("-y, --yes", "skip confirmation; required without a terminal")
    .action(action(keyspaceDrop));
  add("forget <name>", "unbind the users of a keyspace that was dropped or not restored", [
    "holdfast keyspace forget shop",
    "its users then fall back to the default keyspace",
  ]).action(action(keyspaceForget));
}

/** Adds the options for the settings of a keyspace. */
export function addSettings(command: Command): Command {
  return command
    .option("--quota <size>", "storage quota per replica, such as 500MB or 2GiB")
    .option("--leader-zone <zone>", "preferred leader zone")
    .option("--rate-limit <n>", "rate limit, in requests per second")
    .option("--users <list>", "comma-separated list of users bound to this keyspace");
}
