import { BUILD, buildName } from "@holdfast/base";
import { Argument, type Command, Option } from "commander";
import { benchFailover, benchPut } from "./commands/cluster/bench.ts";
import type { Shell } from "./commands/completion.ts";
import { EXIT } from "./exit-codes.ts";
import { OUTPUT_FORMATS, useAccessOptions } from "./global-options.ts";
import { addAuthCommands } from "./program/auth-commands.ts";
import { addBackupCommands } from "./program/backup-commands.ts";
import { addClusterCommands } from "./program/cluster-commands.ts";
import { withoutSecrets } from "./program/commander-texts.ts";
import { type Context, GLOBAL_OPTIONS_HELP, HoldfastCommand } from "./program/context.ts";
import { addCoordinationCommands } from "./program/coordination-commands.ts";
import { addIncidentCommands } from "./program/incident-commands.ts";
import { addKeyCommands } from "./program/key-commands.ts";
import { addKeyspaceCommands, useKeyspace } from "./program/keyspace-commands.ts";
import { addMemberCommands } from "./program/member-commands.ts";
import { overview } from "./program/overview.ts";
import { addQueueCommands } from "./program/queue-commands.ts";
import { addResilienceCommands } from "./program/resilience-commands.ts";
import { addSnapshotCommands } from "./program/snapshot-commands.ts";
import { type Terminal, write } from "./terminal.ts";

/** Commands that run nodes. Their logs include messages of the gRPC library. */
const NODE_COMMANDS: ReadonlySet<string> = new Set(["join", "serve", "up"]);

/**
 * Creates the `holdfast` command with its subcommands. `finish` receives the exit status of the
 * command.
 */
export function makeProgram(terminal: Terminal, finish: (exitCode: number) => void): Command {
  const program = new HoldfastCommand("holdfast")
    .description("A distributed, replicated key-value store that speaks the etcd v3 API.")
    .usage("COMMAND [ARGUMENTS] [OPTIONS]")
    .version(`holdfast ${buildName(BUILD)}`, "-V, --version", "print the version and the commit")
    .exitOverride()
    .configureOutput({
      writeOut: (text) => terminal.out.write(text),
      writeErr: (text) => void write(terminal.err, text),
      outputError: (text, write) =>
        write(withoutSecrets(text).replace(/^error: /, "error USAGE: ")),
    })
    .showHelpAfterError("  next: run holdfast --help, or holdfast COMMAND --help")
    .option("--endpoints <list>", "HOST:PORT,… or a URL (HOLDFAST_ENDPOINTS)")
    .option("--keyspace <name>", "keyspace to use instead of default (HOLDFAST_KEYSPACE)")
    .addOption(new Option("-o, --output <format>", "simple, table or json").choices(OUTPUT_FORMATS))
    .option("--timeout <time>", "request timeout, such as 500ms or 2s (default: 5s)")
    .option("--user <name>", "log in as NAME or NAME:PASSWORD (HOLDFAST_USER)")
    .option("--password <text>", "password (HOLDFAST_PASSWORD; default: prompt)")
    .option("--cacert <file>", "use TLS, and trust these CAs (HOLDFAST_CACERT)")
    .option("--cert <file>", "the client's certificate (HOLDFAST_CERT)")
    .option("--key <file>", "client certificate key (HOLDFAST_KEY)")
    .hook("preAction", async (_program, command) => {
      // A shell runs this command at its start, where it must not ask for a password.
      if (command.name() === "completion") return;
      useKeyspace(program, command, terminal);
      await useAccessOptions(command.optsWithGlobals(), terminal);
      // Client commands report connection errors themselves. grpc-js would print a line for each
      // attempt.
      if (!NODE_COMMANDS.has(command.name())) process.env["GRPC_VERBOSITY"] ??= "NONE";
    });
  const context: Context = {
    program,
    cluster: program.command("cluster").description("inspect, maintain or recover the cluster"),
    member: program.command("member").description("list or change the members"),
    terminal,
    // Commander adds the options of the command and the command itself to the arguments.
    action:
      <Given extends readonly unknown[]>(
        run: (terminal: Terminal, ...given: Given) => Promise<number>,
      ) =>
      async (...given) => {
        const command = given.at(-1) as Command;
        const all = [...given.slice(0, -2), command.optsWithGlobals()] as readonly unknown[];
        finish(await run(terminal, ...(all as Given)));
      },
  };

  addKeyCommands(context);
  addCoordinationCommands(context);
  addQueueCommands(context);
  addMemberCommands(context);
  addClusterCommands(context);
  addIncidentCommands(context);
  addKeyspaceCommands(context);
  addAuthCommands(context);
  addSnapshotCommands(context);
  addBackupCommands(context);
  addResilienceCommands(context);
  addMeasuringCommands(context);
  addCompletionCommand(context);
  // Last, because a new subcommand inherits the help of its parent.
  return program.configureHelp({ formatHelp: overview });
}

function addCompletionCommand({ program, action }: Context): void {
  program
    .command("completion")
    .description("print a shell completion script")
    .addArgument(new Argument("<shell>", "your shell").choices(["bash", "zsh", "fish"]))
    .examples(
      ["source <(holdfast completion bash)", "in ~/.bashrc"],
      ["source <(holdfast completion zsh)", "in ~/.zshrc, after compinit"],
      ["holdfast completion fish | source", "in ~/.config/fish/config.fish"],
    )
    .action(
      action(async (terminal, shell: Shell) => {
        const { completionScript } = await import("./commands/completion.ts");
        await write(terminal.out, completionScript(program, shell));
        return EXIT.ok;
      }),
    );
}

function addMeasuringCommands({ cluster, action }: Context): void {
  const bench = cluster.command("bench").description("run a benchmark on this machine");
  bench
    .command("failover")
    .description("kill the leader, and measure the time until the next successful write")
    .option("--rounds <n>", "number of leaders to kill", "20")
    .examples([
      "holdfast cluster bench failover --rounds 20",
      "prints each round, then the median, p99 and lost writes",
    ])
    .action(action(benchFailover));
  bench
    .command("put")
    .description("write to a running cluster as fast as one client can (keys bench/put/...)")
    .option("--seconds <n>", "duration", "10")
    .option("--in-flight <n>", "number of writes in flight", "256")
    .option("--value-bytes <n>", "value size", "256")
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(benchPut));
}
