import { EXIT } from "../../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../../global-options.ts";
import { promptLine, type Terminal, write } from "../../terminal.ts";
import { UsageError } from "../../usage-error.ts";

export interface MemberApplyOptions extends GlobalOptions {
  readonly dryRun?: boolean | undefined;
  readonly onlyRemove?: boolean | undefined;
  readonly yes?: boolean | undefined;
}

/** Prints the steps that bring the members to those of a cluster file, and takes them. */
export async function memberApply(
  terminal: Terminal,
  file: string,
  options: MemberApplyOptions,
): Promise<number> {
  // Loaded here, because the other commands start faster without them.
  const { loadClusterConfig } = await import("@holdfast/config");
  const { describeStep } = await import("@holdfast/client/core");
  const { MemberChanges } = await import("../../members/member-changes.ts");
  const { dryRun = false, onlyRemove = false, output } = options;
  const show = (line: string) => (output === "json" ? undefined : write(terminal.out, `${line}\n`));
  const { cluster, nodes } = await loadClusterConfig(file);
  using changes = new MemberChanges(nodes, endpointsOf(options, terminal), timeoutOf(options));
  const running = await changes.clusterName();
  if (running !== cluster)
    throw new UsageError(
      `${file} describes cluster ${cluster}, but the endpoints belong to cluster ${running}, so nothing was changed: correct the file or --endpoints`,
    );
  const steps = await (onlyRemove ? changes.planRemovals() : changes.plan());
  await show(steps.length === 0 ? "plan: no member changes" : "plan:");
  for (const [at, step] of steps.entries()) await show(`  ${at + 1}. ${describeStep(step)}`);
  if (!dryRun && (steps.length > 0 || !onlyRemove)) {
    const removed = steps.flatMap((step) => (step.kind === "remove" ? step.name : []));
    if (options.yes !== true) await confirmRemovals(terminal, removed);
    await changes.executeEffects(steps, show);
    await show(onlyRemove ? `all members are in ${file}` : `the membership matches ${file}`);
    if (removed.length > 0) await show(`next: stop ${removed.join(", ")}`);
  }
  if (output === "json")
    await write(terminal.out, `${JSON.stringify({ steps, applied: !dryRun })}\n`);
  return EXIT.ok;
}

async function confirmRemovals(terminal: Terminal, names: readonly string[]): Promise<void> {
  if (names.length === 0) return;
  const removal = `the removal of ${names.join(", ")}`;
  if (terminal.input.isTTY !== true)
    throw new UsageError(`nothing was changed: confirm ${removal} with --yes`);
  if ((await promptLine(terminal, `Type "remove" to confirm ${removal}`))?.trim() !== "remove")
    throw new UsageError("the plan was not confirmed: nothing was changed");
}
