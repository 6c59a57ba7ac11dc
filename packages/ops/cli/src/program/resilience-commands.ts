import { chaosList, chaosRun, resilience } from "../commands/chaos.ts";
import type { Context } from "./context.ts";

/** Adds `resilience` and `chaos`. */
export function addResilienceCommands(context: Context): void {
  const { program, action } = context;
  program
    .command("resilience")
    .description("inject faults into a local cluster, and verify that it keeps working")
    .option("--only <practice>", "run one practice, such as failover")
    .option("--page <file>", "write the charts to this file", "holdfast-resilience.html")
    .examples(
      [
        "holdfast resilience",
        "runs all practices in about eight minutes; exits with 1 if one fails",
      ],
      ["holdfast resilience --only failover", "kills leaders, and measures the write outage"],
    )
    .action(action(resilience));
  addChaosCommands(context);
}

function addChaosCommands({ program, action }: Context): void {
  const chaos = program
    .command("chaos")
    .description("run a fault scenario against a local cluster under load");
  chaos.command("list").description("list the built-in scenarios").action(action(chaosList));
  chaos
    .command("run")
    .description("run a scenario, and verify what its clients observed")
    .argument("<scenario>", "a name from `holdfast chaos list`, or the path of a YAML file")
    .option("--dry-run", "print the steps without running them")
    .option("--max-nodes <n>", "with --endpoints: maximum number of simultaneously faulty nodes")
    .option("--page <file>", "write the chart to this file", "holdfast-chaos.html")
    .examples(
      [
        "holdfast chaos run leader-killed",
        "exits with 1 if a check fails or a measured time exceeds its limit",
      ],
      [
        "holdfast chaos run slow.yaml --endpoints 10.0.0.1:2379",
        "runs on that cluster, whose nodes must have been started with --enable-faults",
      ],
    )
    .action(action(chaosRun));
}
