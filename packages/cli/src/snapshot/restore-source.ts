import { existsSync, statSync } from "node:fs";
import {
  ClusterNotChosenError,
  chooseHistory,
  type History,
  listHistories,
  NotRestorableError,
  snapshotFileOf,
  systemHost,
  withRestoredState,
} from "@holdfast/backup";
import { type Logger, messageOf, type Revision, silentLogger } from "@holdfast/base";
import type { Terminal } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { noBackupAt, readTarget } from "./backup-target.ts";
import { type PointOptions, restorePoint } from "./restore-point.ts";

export interface SourceOptions extends PointOptions {
  readonly cluster?: string | undefined;
}

/** The state of a continuous backup that a command line names. */
export interface ArchivedState {
  readonly history: History;
  /** The highest revision of any cluster in the target. */
  readonly highestRevision: Revision;
  /**
   * Restores the state below `directory`, and calls `use` with the content of its snapshot file and with its time, in ms since 1970.
   */
  read<Result>(
    directory: string,
    use: (content: AsyncIterable<Uint8Array>, time: number) => Promise<Result>,
  ): Promise<Result>;
}

/**
 * Returns `undefined` if `from` is the path of a snapshot file, which has only one state.
 *
 * @throws UsageError, ClusterNotChosenError, NotRestorableError, BackupTargetError
 */
export async function findArchivedState(
  terminal: Terminal,
  from: string,
  options: SourceOptions,
): Promise<ArchivedState | undefined> {
  const point = restorePoint(options, Date.now());
  const isTarget = from.includes("://") || (existsSync(from) && statSync(from).isDirectory());
  if (!isTarget) {
    if ((options.revision ?? options.at ?? options.cluster) === undefined) return undefined;
    throw new UsageError(
      `--revision, --at and --cluster need a continuous backup, such as file:///var/backups/holdfast, not the path ${from}`,
    );
  }
  const { store, histories, earlier } = await readTarget(from, options.cluster);
  if (histories.length === 0) throw new NotRestorableError(noBackupAt(from));
  // The operator may mean the earlier data, and must not get other data instead.
  if (earlier.length > 0 && options.cluster === undefined) {
    throw new ClusterNotChosenError(
      `the target also has data of an earlier build (${earlier.join(", ")}), which needs that build and holdfast import. This build can restore:\n${listHistories(histories)}`,
    );
  }
  const history = chooseHistory(histories, options.cluster);
  const others = listHistories(histories.filter((each) => each !== history));
  try {
    history.snapshotsFor(point);
  } catch (failure) {
    if (others === "") throw failure;
    throw new NotRestorableError(`${messageOf(failure)}\nthe target also has:\n${others}`);
  }
  if (others !== "" && options.cluster === undefined)
    terminal.err.write(`cluster ${history.id} has replaced these backups:\n${others}\n`);
  const logger: Logger = {
    ...silentLogger,
    warn: ({ why }, message) => terminal.err.write(`warning: ${message}: ${why}\n`),
  };
  return {
    history,
    highestRevision: Math.max(...histories.map(({ newest }) => newest?.revision ?? 0)),
    read: (directory, use) =>
      withRestoredState(
        systemHost(store, logger, directory),
        { history, point },
        ({ state, time }) => use(snapshotFileOf(state, history), time),
      ),
  };
}
