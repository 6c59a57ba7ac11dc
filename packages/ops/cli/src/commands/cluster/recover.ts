import type { GrpcKeyspaces } from "@holdfast/client";
import { EXIT } from "../../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../../global-options.ts";
import { table } from "../../output/table.ts";
import { promptLine, type Terminal, write } from "../../terminal.ts";
import { UsageError } from "../../usage-error.ts";
import { keyspacesAt } from "../../with-client.ts";

export interface RecoverOptions extends GlobalOptions {
  readonly lost?: string | undefined;
  readonly yes?: boolean | undefined;
  readonly dryRun?: boolean | undefined;
}

type Plan = Awaited<ReturnType<GrpcKeyspaces["recover"]>>;

/**
 * Prints how the survivors would continue without the lost nodes, and carries that out if
 * confirmed.
 */
export async function recover(terminal: Terminal, options: RecoverOptions): Promise<number> {
  const lost = [...new Set(options.lost?.split(",").flatMap((name) => name.trim() || []))];

  const isJson = options.output === "json";
  const show = (text: string) => write(isJson ? terminal.err : terminal.out, text);
  const cluster = await keyspacesAt(endpointsOf(options, terminal), timeoutOf(options));

  const plan = await cluster.recover(lost);
  await show(planText(terminal, plan, lost));
  let result = plan;
  if (options.dryRun !== true && !plan.complete) {
    if (options.yes !== true) await confirm(terminal);
    result = await cluster.recover(lost, plan.id);
  }
  await show(result.complete ? resultText(result) : "nothing was changed\n");
  if (isJson) {
    const keyspaces = plan.keyspaces.map((one) => ({ ...one, revision: Number(one.revision) }));
    const json = { lost, survivors: plan.survivors, keyspaces, recovered: result.complete };
    await write(terminal.out, `${JSON.stringify(json)}\n`);
  }
  return EXIT.ok;
}

async function confirm(terminal: Terminal): Promise<void> {
  if (terminal.input.isTTY !== true)
    throw new UsageError("nothing was changed: confirm the plan with --yes");
  if ((await promptLine(terminal, 'Type "recover" to execute this plan'))?.trim() !== "recover")
    throw new UsageError("the plan was not confirmed: nothing was changed");
}

function planText(
  terminal: Terminal,
  { survivors, keyspaces, complete }: Plan,
  lost: readonly string[],
): string {
  const rows = keyspaces.map(({ name, action, node, revision }) => {
    const texts: Readonly<Record<string, string>> = {
      keep: "retains its quorum and is left untouched",
      force: `forces a new quorum on ${node}, which has data up to revision ${revision}`,
      wait: "waits for a replica, then forces a new quorum if it still has none",
      restore: "has no surviving replica, and must be restored from a backup",
    };
    return [name, texts[action] ?? action];
  });
  const mayLose = keyspaces.some(({ action }) => action === "force" || action === "wait");
  const notes = [
    ...keyspaces.flatMap(({ name, problems }) => problems.map((problem) => `${name}: ${problem}`)),
    ...(mayLose ? ["Forcing a quorum discards writes that exist only on the lost nodes."] : []),
    ...(complete || lost.length === 0
      ? []
      : [
          "The lost nodes will be removed from the cluster. Make sure that no client can reach them.",
        ]),
  ].map((note) => `${terminal.colours.yellow(note)}\n`);
  const nodes = `lost: ${lost.join(", ") || "none"}\nsurvivors: ${survivors.join(", ")}\n`;
  return `${nodes}\n${table(terminal, ["KEYSPACE", "PLAN"], rows)}\n${notes.join("")}`;
}

function resultText({ survivors, keyspaces }: Plan): string {
  const restores = keyspaces
    .filter(({ action }) => action === "restore")
    .map(({ name }) => `  holdfast backup restore-keyspace BACKUP --keyspace ${name} --replace\n`);
  const working = keyspaces.filter(({ action }) => action === "keep").map(({ name }) => name);
  return `recovered on ${survivors.join(", ")}; these keyspaces are accepting writes: ${working.join(", ")}\nnext, add nodes${restores.length > 0 ? " and restore the other keyspaces" : ""}:\n  holdfast member apply FILE\n${restores.join("")}`;
}
