import { type Command, Option } from "commander";
import { queueAdd } from "../queue/add-job.ts";
import { queueClear, queueLimit, queuePause, queueResume } from "../queue/control-queue.ts";
import { queueDead, queueDelete, queueRetry } from "../queue/dead-jobs.ts";
import { queueList, queueShow } from "../queue/queue-status.ts";
import { type Context, type Example, GLOBAL_OPTIONS_HELP } from "./context.ts";

type Declare = (usage: string, description: string, ...examples: readonly Example[]) => Command;

const YES = ["-y, --yes", "skip confirmation; required without a terminal"] as const;
const CREATE = ["--create", "also if the queue has no jobs or workers yet"] as const;

export function addQueueCommands(context: Context): void {
  const queue = context.program.command("queue").description("inspect and manage job queues");
  const declare: Declare = (usage, description, ...examples) =>
    queue
      .command(usage)
      .description(description)
      .addOption(new Option("--json", "the same as -o json").implies({ output: "json" }))
      .examples(...examples)
      .addHelpText("after", GLOBAL_OPTIONS_HELP);
  addJobCommands(declare, context);
  addDeadJobCommands(declare, context);
  addControlCommands(declare, context);
}

function addJobCommands(declare: Declare, { action }: Context): void {
  declare(
    "list [prefix]",
    "list the queues that have jobs, workers or settings",
    ["holdfast queue list", "OLDEST is how long the next job has been ready"],
    ["holdfast queue list shop/", "the queues of the namespace shop/"],
  ).action(action(queueList));
  declare("show <name>", "show a queue's jobs, workers and settings", [
    "holdfast queue show sms",
    "exit status 2 if it has no jobs, workers or settings",
  ]).action(action(queueShow));
  declare(
    "add <name> [payload]",
    "add a job with a JSON payload",
    [`holdfast queue add sms '{"text":"hi"}' --group ann --delay 1m`, "prints the job's id"],
    ["holdfast queue add sms --id order-7 < job.json", "adds nothing if you repeat it"],
  )
    .option("--file <path>", "read the payload from this file (default: standard input)")
    .option("--id <id>", "add nothing while a job has this id, and for a day after it has finished")
    .option("--group <name>", "the jobs of a group run one at a time, in order")
    .option("--delay <time>", "start no earlier than this from now, such as 30s or 48h")
    .action(action(queueAdd));
}

function addDeadJobCommands(declare: Declare, { action }: Context): void {
  declare(
    "dead <name>",
    "list the jobs that have failed for good",
    ["holdfast queue dead sms", "the first 100 by id, the newest of them first"],
    ["holdfast queue dead sms --json", "with whole payloads and stack traces"],
  )
    .option("--limit <n>", "maximum number of jobs", "100")
    .action(action(queueDead));
  declare(
    "retry <name> [ids...]",
    "make dead jobs ready again, with all their attempts",
    ["holdfast queue retry sms order-7 order-9", "exit status 2 if one of them is not dead"],
    ["holdfast queue retry sms --all", "after you have fixed the cause"],
  )
    .option("--all", "all dead jobs of the queue")
    .action(action(queueRetry));
  declare(
    "delete <name> [ids...]",
    "delete dead jobs",
    ["holdfast queue delete sms order-7", "exit status 2 if it is not dead"],
    ["holdfast queue delete sms --all", "prompts you to retype the name"],
  )
    .option("--all", "all dead jobs of the queue")
    .option(...YES)
    .action(action(queueDelete));
}

function addControlCommands(declare: Declare, { action }: Context): void {
  declare("clear <name>", "delete the ready and delayed jobs", [
    "holdfast queue clear sms",
    "keeps dead and running jobs, and those that wait for a running job of their group",
  ])
    .option(...YES)
    .action(action(queueClear));
  declare("pause <name>", "start no further jobs", [
    "holdfast queue pause sms",
    "running jobs go on, and new ones are accepted",
  ])
    .option(...CREATE)
    .action(action(queuePause));
  declare("resume <name>", "start jobs again", [
    "holdfast queue resume sms",
    "undoes holdfast queue pause",
  ]).action(action(queueResume));
  declare(
    "limit <name> <jobs>",
    "limit the jobs that run at once across all workers",
    ["holdfast queue limit sms 10", "sets the queue's concurrency"],
    ["holdfast queue limit sms none", "removes the limit"],
  )
    .option(...CREATE)
    .action(action(queueLimit));
}
