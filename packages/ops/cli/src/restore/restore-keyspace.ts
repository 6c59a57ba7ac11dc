import { tmpdir } from "node:os";
import { hasOtherKeyspaces } from "@holdfast/backup";
import { hexId } from "@holdfast/base";
import { type KeyspaceDescription, RequestError } from "@holdfast/client";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, timeoutOf } from "../global-options.ts";
import { showResult } from "../output/show-result.ts";
import { hasAuthentication } from "../secured-data.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { keyspacesAt } from "../with-client.ts";
import { bumpOf, type RestoreOptions, settingsFromFlags } from "./restore-options.ts";
import { chooseInFile, findArchivedState, isTarget } from "./restore-source.ts";
import { StateReader, showDryRun } from "./state-reader.ts";

/** Creates a keyspace in the running cluster. */
export async function restoreKeyspace(
  terminal: Terminal,
  from: string,
  options: RestoreOptions,
): Promise<number> {
  const name = newName(options);
  const { keyspace = options.keyspace, settings: ofFile } = await chooseInFile(from, options);
  const keyspaces = await keyspacesAt(endpointsOf(options, terminal), timeoutOf(options));
  const placement = await keyspaces.placement();
  const existing = placement.keyspaces.find((each) => each.name === name);
  const kept = existing ?? placement.absent?.find((each) => each.name === name);
  await checkIsOf(name, from, options, kept !== undefined);
  // The target may also have this name from other clusters.
  const isInPlace = options.replace && existing && name === keyspace && isTarget(from);
  const cluster = options.cluster ?? (isInPlace ? hexId(existing.id) : undefined);
  const archived = await findArchivedState(terminal, from, { ...options, cluster });
  const saved = archived?.settings ?? ofFile;
  if ((kept ?? saved) === undefined && options.output !== "json")
    await write(terminal.err, "the backup has no keyspace settings, so the defaults apply\n");
  // A user is bound to one keyspace, and must not get the copy by accident.
  const ofBackup = { replicas: 3, ...saved, ...(name !== keyspace && { users: [] }) };
  const request = {
    // The cluster applies the settings that it has kept. They are newer than those of the backup.
    ...(kept === undefined ? ofBackup : { replicas: kept.replicas }),
    ...settingsFromFlags(options),
    replace: options.replace,
    bumpRevision: bumpOf(options),
    highestRevision: archived?.highestRevision ?? 0,
    history: archived?.history.id ?? "",
  };
  const reader = new StateReader(terminal, from, { archived, keyspace });
  await checkProtection(terminal, reader, options);
  if (options.dryRun === true) {
    checkIsFree(name, existing, options);
    await showDryRun(terminal, new Map([[name, reader]]), options);
    return EXIT.ok;
  }
  const { revision, restored } = await reader.withContent((content) =>
    keyspaces.restore(name, content, request),
  );
  const json = { keyspace: name, revision, restored: { ...restored, ...reader.source } };
  const text = `${reader.describe(`keyspace ${name}`, revision, restored)}\n`;
  return showResult(terminal, options, json, text);
}

/** @throws UsageError if any client could drop a keyspace that has its own users */
async function checkProtection(
  terminal: Terminal,
  reader: StateReader,
  options: RestoreOptions,
): Promise<void> {
  if (options.allowAnonymous || (await hasAuthentication(terminal, options, "default"))) return;
  if (!(await reader.readRows(async () => undefined, tmpdir())).hasAuth) return;
  throw new UsageError(
    "the keyspace has users, but default has no authentication, so any client could drop it; run holdfast auth enable first, or add --allow-anonymous",
  );
}

function newName(options: RestoreOptions): string {
  const name = options.into ?? options.keyspace;
  if (name === undefined)
    throw new UsageError("name the new keyspace with --keyspace or --into; default already exists");
  return name;
}

/** Outside a dry run, the cluster makes this check. */
function checkIsFree(
  name: string,
  existing: KeyspaceDescription | undefined,
  options: RestoreOptions,
): void {
  const mayHaveCopy = existing?.members.some(({ role }) => role !== "joining" && role !== "failed");
  if (name === "default" || (existing && (options.replace !== true || mayHaveCopy))) {
    const message = `keyspace ${name} already exists: choose another name with --into`;
    throw new RequestError({
      code: "KEYSPACE_EXISTS",
      message,
      outcome: "not-applied",
      retryable: false,
    });
  }
}

/** A tenant must not get the data of another keyspace by accident. */
async function checkIsOf(
  name: string,
  from: string,
  options: RestoreOptions,
  isKnown: boolean,
): Promise<void> {
  if (options.into !== undefined) return;
  const { keyspace } = await chooseInFile(from, options);
  const source = keyspace ?? ((await hasOtherKeyspaces(from)) ? "default" : name);
  if (source === name || (source !== "default" && !isKnown)) return;
  throw new UsageError(
    `${from} contains only the keyspace ${source}: use a backup of ${name}, or copy this data with --into ${name}`,
  );
}
