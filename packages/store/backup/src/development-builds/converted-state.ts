import { tmpdir } from "node:os";
import { type LogIndex, type Revision, type Row, silentLogger, toByteString } from "@holdfast/base";
import { MemoryBudget, SystemClock, SystemEventLoop } from "@holdfast/base/node";
import { decodeBatch, type OperationResult } from "@holdfast/protocol/commands";
import type { Entry } from "@holdfast/raft";
import { ReplayedState } from "@holdfast/replica";
import { EarlierBuildError, openLevelEngine } from "@holdfast/storage";
import { RowBatches } from "../row-batches.ts";
import { type RestoreSpace, TEMPORARY_ENGINE, withDirectory } from "../system-host.ts";
import { hasClusterVersion } from "./membership.ts";
import { inFirstVersion, RowConverter } from "./rows.ts";

/** Converts the rows of a state with `converter`, and passes them to `write`. */
export type LoadRows = (
  converter: RowConverter,
  write: (rows: readonly Row[]) => Promise<void>,
) => Promise<unknown>;

/** Loads the state of a development build into a temporary directory, and calls `use` with it. */
export function withConvertedState<Result>(
  { parent = tmpdir(), memory = new MemoryBudget() }: RestoreSpace,
  load: LoadRows,
  use: (state: ReplayedState, log: LogConverter) => Promise<Result>,
): Promise<Result> {
  return withDirectory(parent, async (directory) => {
    const engine = await openLevelEngine(directory, TEMPORARY_ENGINE);
    try {
      const converter = new RowConverter();
      const batches = new RowBatches(engine);
      await load(converter, (rows) => batches.write(rows)).finally(() => batches.idle());
      await batches.flush();
      const state = await ReplayedState.open(engine, {
        clock: new SystemClock(),
        eventLoop: new SystemEventLoop(),
        logger: silentLogger,
        heldBytesMax: memory.heldBytesMax,
        applied: checkResults,
      });
      const log = new LogConverter(state, converter.sessionsEnd);
      return await use(state, log).finally(() => state.close());
    } finally {
      await engine.close();
    }
  });
}

/** Applies the entries of a development build with the results that they had in that build. */
export class LogConverter {
  readonly #state: ReplayedState;
  /** A membership with a cluster version rejected the session openings proposed before it. */
  #sessionsEnd: LogIndex;

  constructor(state: ReplayedState, sessionsEnd: LogIndex) {
    this.#state = state;
    this.#sessionsEnd = sessionsEnd;
  }

  /**
   * Applies the next entry, but no operation after the one that reaches `revision`.
   *
   * @throws EarlierBuildError, MalformedCommandError
   */
  apply(entry: Entry, revision: Revision | undefined): Promise<void> {
    const converted = this.#convert(entry);
    return revision === undefined
      ? this.#state.apply([converted])
      : this.#state.applyUpTo(converted, revision);
  }

  #convert(entry: Entry): Entry {
    if (entry.kind === "membership" && hasClusterVersion(entry.payload))
      this.#sessionsEnd = entry.index;
    if (entry.kind !== "commands") return entry;
    const payload = inFirstVersion(entry.payload);
    return this.#opensTooLate(payload) ? { ...entry, kind: "noop" } : { ...entry, payload };
  }

  /** Without its session, all operations of a batch have failed. */
  #opensTooLate(payload: Uint8Array): boolean {
    const { session, operations } = decodeBatch(payload);
    if (this.#state.tables.hasSession(toByteString(session))) return false;
    return operations.some(
      (operation) =>
        operation.kind === "session-open" &&
        (operation.appliedIndex ?? this.#sessionsEnd) < this.#sessionsEnd,
    );
  }
}

/** The releases added one limit that applies to the entries of a development build too. */
function checkResults(index: LogIndex, results: readonly OperationResult[]): void {
  for (const result of results) {
    if (result.kind !== "failed" || result.failure.reason !== "too-many-copies") continue;
    throw new EarlierBuildError(
      `log entry ${index} copies more values than this build allows in one write. Save a snapshot with the build that wrote the entry, and restore that`,
    );
  }
}
