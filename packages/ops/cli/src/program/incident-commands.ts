import { events } from "../commands/cluster/events.ts";
import { recover } from "../commands/cluster/recover.ts";
import { doctor } from "../commands/doctor.ts";
import { type Context, GLOBAL_OPTIONS_HELP } from "./context.ts";

/** Adds the commands that explain and end incidents. */
export function addIncidentCommands(context: Context): void {
  addDoctor(context);
  addEvents(context);
  addRecover(context);
}

function addRecover({ cluster, action }: Context): void {
  cluster
    .command("recover")
    .description("recover all keyspaces on the surviving nodes after permanent quorum loss")
    .option("--lost <names>", "comma-separated list of permanently lost nodes (default: none)")
    .option("--dry-run", "only print the plan")
    .option("--yes", "execute the plan without prompting")
    .examples(
      [
        "holdfast cluster recover --lost n1,n2",
        "prints the plan, and prompts before making changes",
      ],
      ["holdfast cluster recover --lost n1,n2 --yes", "safe to rerun after an interruption"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(recover));
}

function addDoctor({ program, action }: Context): void {
  program
    .command("doctor")
    .description("diagnose node problems, with causes and remedies; takes a few seconds")
    .option("--json", "print the findings as JSON, as -o json does")
    .option("--strict", "also exit with status 5 on warnings")
    .examples(
      ["holdfast doctor", "exit status 5 if it finds an error; warnings alone exit with 0"],
      ["holdfast doctor --json", "each finding has a stable code, for scripts"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(doctor));
}

function addEvents({ cluster, action }: Context): void {
  cluster
    .command("events")
    .description("show cluster events: elections, full disks, alarms, restarts")
    .option("--since <time>", "only events from the last 30m, 2h or 7d, or since a date")
    .option("--node <name>", "only events recorded by this node")
    .option("--follow", "follow new events until Ctrl-C")
    .option("--json", "print each event as a line of JSON, as -o json does")
    .examples(
      [
        "holdfast cluster events --since 2h",
        "any node shows the events of all nodes, including dead ones",
      ],
      [
        "holdfast cluster events --node n2 --follow",
        "prints n2's past events, then follows new ones",
      ],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(events));
}
