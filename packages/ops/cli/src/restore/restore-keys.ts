import { readSnapshot } from "@holdfast/backup";
import { countOf } from "@holdfast/base";
import { EXIT } from "../exit-codes.ts";
import { timeoutOf, wholeNumber } from "../global-options.ts";
import { confirmPrefixes } from "../key-arguments.ts";
import { clusterTimeOf } from "../kv/cluster-time.ts";
import { warnOfOmittedJobs } from "../omitted-jobs.ts";
import { field } from "../output/printable.ts";
import { showResult } from "../output/show-result.ts";
import { hasAuthentication, openClusterError } from "../secured-data.ts";
import { type Terminal, write, writeData } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { withStore } from "../with-client.ts";
import type { RestoreOptions } from "./restore-options.ts";
import type { RestoredKeys } from "./restore-prefix.ts";
import { restorePrefix } from "./restore-prefix.ts";
import { chooseInFile, findArchivedState } from "./restore-source.ts";
import { StateReader } from "./state-reader.ts";

/** Writes one key, or the keys with a prefix, to the running cluster. */
export async function restoreKeys(
  terminal: Terminal,
  from: string,
  options: RestoreOptions,
): Promise<number> {
  const lostAfter =
    options.lostAfter === undefined
      ? undefined
      : wholeNumber("--lost-after", options.lostAfter, 0, Number.MAX_SAFE_INTEGER);
  const prefix = options.only ?? options.prefix;
  if (prefix === undefined)
    throw new UsageError("select the keys: specify --only KEY or --prefix PREFIX");
  if (options.only === "") throw new UsageError("a key must not be empty");
  confirmPrefixes(options);
  const isOneKey = options.only !== undefined;
  const { into = prefix, dryRun: isDryRun = false, ifAbsent = false, output } = options;
  const { keyspace } = await chooseInFile(from, options);
  const archived = await findArchivedState(terminal, from, options);
  const reader = new StateReader(terminal, from, { archived, keyspace });
  const restored = async (key: Uint8Array, as: string): Promise<void> => {
    if (isDryRun && output !== "json")
      await writeData(terminal, `${as}\t${field(terminal, key)}\n`);
  };
  const { jobs, ...keys } = await reader.withFile(async (file, listener) => {
    const mayExpose =
      options.allowAnonymous !== true && !(await hasAuthentication(terminal, options));
    if (mayExpose && (await readSnapshot(file, listener)).hasAuth)
      throw openClusterError("the backup is from a store that had users");
    return withStore(terminal, options, async (store) =>
      restorePrefix({
        ...listener,
        store,
        time: await clusterTimeOf(store, timeoutOf(options)),
        file,
        prefix,
        isOneKey,
        into,
        ifAbsent,
        lostAfter,
        isDryRun,
        restored,
      }),
    );
  });
  const text = reader.sourceLine + summary(keys, isDryRun);
  await showResult(terminal, options, { ...keys, restored: reader.source }, text);
  await warnOfOmittedJobs(terminal, jobs, {
    action: "restore",
    remedy: "holdfast backup restore-keyspace and restore-cluster include them",
  });
  if (keys.leased === 0 || options.skipLeased === true) return EXIT.ok;
  await write(
    terminal.err,
    `error: the restore omits ${countOf(keys.leased, "leased key")}, which only their owners can put again; add --skip-leased to accept that\n`,
  );
  return EXIT.conflict;
}

function summary(
  { created, replaced, equal, kept, leased, expired }: RestoredKeys,
  isDryRun: boolean,
): string {
  if (created + replaced + equal + kept + leased + expired === 0) {
    return "this snapshot has none of the selected keys; nothing to restore\n";
  }
  const would = isDryRun ? "would be " : "";
  const left = leased === 0 ? "" : `; ${leased} with a lease left out`;
  const ended = expired === 0 ? "" : `; ${expired} expired and skipped`;
  return `keys ${would}created: ${created}, ${would}replaced: ${replaced}, already equal: ${equal}${kept === 0 ? "" : `, changed since and kept: ${kept}`}${left}${ended}\n`;
}
