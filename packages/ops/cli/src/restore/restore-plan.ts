import type { Inventory } from "@holdfast/backup";
import { codeOf, messageOf, shellWord } from "@holdfast/base";
import type { Terminal } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import {
  type ArchivedState,
  chooseInFile,
  findArchivedState,
  findDirectories,
  type ReadDirectories,
  type Settings,
  type SourceOptions,
} from "./restore-source.ts";

/** The state of one keyspace, in a continuous backup, a file, or data directories. */
export interface PlannedState {
  readonly archived: ArchivedState | undefined;
  readonly directories?: ReadDirectories;
  readonly keyspace: string | undefined;
}

type Absent = Inventory["absent"][number] & {
  /** Its id in the backup. */
  readonly id?: string;
  /** Why the restore leaves it out although the operator wants it. */
  readonly problem?: string;
};

/** What the restore of a cluster reads. Its own state becomes `default`. */
export interface RestorePlan extends PlannedState {
  readonly keyspaces: readonly (PlannedState & { readonly settings: Settings })[];
  /** `undefined` if the source does not list the keyspaces of its cluster. */
  readonly absent: readonly Absent[] | undefined;
}

/** @throws like {@link findArchivedState} and {@link chooseInFile} */
export async function planRestore(
  terminal: Terminal,
  from: string,
  options: SourceOptions,
): Promise<RestorePlan> {
  const directories = await findDirectories(from, options);
  if (directories !== undefined)
    return { directories, archived: undefined, keyspace: undefined, keyspaces: [], absent: [] };
  const archived = await findArchivedState(terminal, from, options);
  const { index, keyspace = options.keyspace } = await chooseInFile(from, options);
  const isDefault = (keyspace ?? "default") === "default";
  const inventory = isDefault ? (index ?? (await archived?.inventory())) : undefined;
  if (inventory === undefined) return { archived, keyspace, keyspaces: [], absent: undefined };
  const absent: Absent[] = [...inventory.absent];
  const keyspaces = [];
  for (const settings of inventory.keyspaces) {
    const isInSource = index?.parts.some((part) => part.keyspace === settings.name) ?? true;
    const found =
      isInSource && options.keyspaceFrom !== "option"
        ? await findState(terminal, from, settings, archived && options)
        : {};
    if ("keyspace" in found) keyspaces.push({ ...(found as PlannedState), settings });
    else absent.push({ ...settings, ...found, reason: "not-restored" });
  }
  return { archived, keyspace, keyspaces, absent };
}

/** @param options `undefined` for a file */
async function findState(
  terminal: Terminal,
  from: string,
  { name: keyspace, id }: Inventory["keyspaces"][number],
  options: SourceOptions | undefined,
): Promise<PlannedState | { readonly problem: string }> {
  if (options?.revision !== undefined) {
    throw new UsageError(
      "each keyspace has its own revisions: use --at for the whole cluster, or add --keyspace default",
    );
  }
  try {
    const archived =
      options && (await findArchivedState(terminal, from, { ...options, keyspace, cluster: id }));
    return { archived, keyspace };
  } catch (error) {
    if (!["NOT_RESTORABLE", "CLUSTER_NOT_CHOSEN"].includes(codeOf(error))) throw error;
    return { problem: messageOf(error) };
  }
}

/** Says which keyspaces the new cluster lacks, with the commands that restore them. */
export function absentText(
  from: string,
  plan: RestorePlan,
  unnamed: number,
  { at }: SourceOptions,
): string {
  if (plan.absent === undefined && unnamed > 0) {
    return `\nwarning: the snapshot is missing ${unnamed} of the cluster's keyspaces, and does not record their bound users. Their requests would be routed to the default keyspace, so block these users until you have run this for each keyspace:\n  holdfast backup restore-keyspace FILE --keyspace NAME --users LIST\n`;
  }
  const lines = (plan.absent ?? []).map(({ name, id, reason, problem }) => {
    if (reason === "dropped") return `keyspace ${name} had been dropped, and was not restored\n`;
    const cluster = id ?? plan.archived?.history.origin?.clusterName ?? "ID";
    const time = at === undefined || problem !== undefined ? "" : ` --at ${shellWord(at)}`;
    const source = plan.archived ? `${shellWord(from)} --cluster ${cluster}${time}` : "FILE";
    const why = problem === undefined ? "" : `: ${problem}`;
    return `warning: the new cluster is missing the keyspace ${name}, and will reject its users${why}\nstart the cluster, then run:\n  holdfast backup restore-keyspace ${source} --keyspace ${name}\n`;
  });
  return lines.map((line) => `\n${line}`).join("");
}
