import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  decodeSnapshotFile,
  type RowListener,
  readSnapshot,
  type SnapshotSummary,
  withDirectory,
  withSnapshotContent,
} from "@holdfast/backup";
import { countOf } from "@holdfast/base";
import { type ProgressBar, transferProgress } from "../snapshot/progress-bar.ts";
import { type Terminal, write } from "../terminal.ts";
import type { RestoreOptions } from "./restore-options.ts";
import type { PlannedState } from "./restore-plan.ts";

/** Which state of a continuous backup was restored. */
export interface Source {
  readonly history: string;
  readonly keyspace: string | undefined;
  readonly name: string | undefined;
  /** In UTC. */
  readonly time: string;
}

/**
 * Reads the state of one keyspace, from a snapshot file or a continuous backup. All restores do.
 */
export class StateReader {
  /** Set after a read of a continuous backup. */
  source: Source | undefined;
  readonly state: PlannedState;
  readonly #terminal: Terminal;
  readonly #from: string;

  constructor(terminal: Terminal, from: string, state: PlannedState) {
    this.#terminal = terminal;
    this.#from = from;
    this.state = state;
  }

  /** Names {@link source} for people; empty without one. */
  get sourceLine(): string {
    const { source } = this;
    if (source === undefined) return "";
    const keyspace = source.keyspace === undefined ? "" : `keyspace ${source.keyspace}, `;
    return `read the state of ${source.time} from the backup of ${keyspace}cluster ${source.history} (${source.name ?? "name unknown"})\n`;
  }

  /** Describes the restore of this state into `store`, such as `keyspace shop`. */
  describe(
    store: string,
    revision: number,
    restored: Pick<SnapshotSummary, "revision" | "keys">,
  ): string {
    return `${this.sourceLine}restored revision ${restored.revision}; ${countOf(restored.keys, "key")}; ${store} starts at revision ${revision}`;
  }

  /** Checks all rows, and passes them on. Temporary files go below `parent`. */
  readRows(rows: RowListener, parent: string): Promise<SnapshotSummary> {
    const decode = (content: AsyncIterable<Uint8Array>): Promise<SnapshotSummary> =>
      decodeSnapshotFile(this.#from, content, rows);
    return (
      this.state.directories?.(parent, decode) ??
      this.#readArchive(parent, decode) ??
      this.#withProgress((listener) => readSnapshot(this.#from, { ...listener, rows }, { parent }))
    );
  }

  /** Calls `use` with the bytes of a snapshot file, which it must check. */
  withContent<Result>(
    use: (content: AsyncIterable<Uint8Array>) => Promise<Result>,
  ): Promise<Result> {
    return (
      this.#readArchive(tmpdir(), use) ??
      this.#withProgress((listener) => withSnapshotContent(this.#from, listener, use))
    );
  }

  /** Calls `use` with the path of a snapshot file. */
  withFile<Result>(
    use: (path: string, listener: FileListener) => Promise<Result>,
  ): Promise<Result> {
    const read = (path: string) => this.#withProgress((listener) => use(path, listener));
    if (this.state.archived === undefined) return read(this.#from);
    return withDirectory(tmpdir(), async (directory) => {
      const path = join(directory, "restored.db");
      await this.#readArchive(directory, (content) => writeFile(path, content));
      return read(path);
    });
  }

  #readArchive<Result>(
    parent: string,
    use: (content: AsyncIterable<Uint8Array>) => Promise<Result>,
  ): Promise<Result> | undefined {
    const { archived } = this.state;
    if (archived === undefined) return undefined;
    // A list of the backup's objects has no sizes, so the total is unknown.
    let bar = transferProgress(this.#terminal, "reading the backup");
    let snapshotBytes = 0;
    const progress = (bytes: number, ofSnapshot: number): void => {
      snapshotBytes = ofSnapshot;
      bar.update(bytes);
    };
    const restore = (content: AsyncIterable<Uint8Array>, time: number): Promise<Result> => {
      const { history, keyspace } = archived;
      const name = history.origin?.clusterName;
      this.source = { history: history.id, keyspace, name, time: new Date(time).toISOString() };
      bar.stop();
      bar = transferProgress(this.#terminal, "restoring");
      // The state has about the size of the snapshot that it began with.
      return use(counted(content, bar, snapshotBytes));
    };
    return archived.read(parent, restore, progress).finally(() => bar.stop());
  }

  #withProgress<Result>(read: (listener: FileListener) => Promise<Result>): Promise<Result> {
    const bar = transferProgress(this.#terminal, "reading");
    const { keyspace } = this.state;
    return read({ keyspace, progress: (...at) => bar.update(...at) }).finally(() => bar.stop());
  }
}

async function* counted(
  content: AsyncIterable<Uint8Array>,
  bar: ProgressBar,
  totalBytes: number,
): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  for await (const piece of content) {
    bytes += piece.length;
    bar.update(bytes, totalBytes);
    yield piece;
  }
}

interface FileListener {
  readonly keyspace: string | undefined;
  progress(bytes: number, ofBytes: number): void;
}

/**
 * Checks every byte of some states, by the names of their new keyspaces, and prints their sizes.
 */
export async function showDryRun(
  terminal: Terminal,
  readers: ReadonlyMap<string, StateReader>,
  { output }: RestoreOptions,
): Promise<readonly SnapshotSummary[]> {
  const summaries = [];
  const keyspaces = [];
  let text = "";
  for (const [keyspace, reader] of readers) {
    const summary = await reader.readRows(async () => undefined, tmpdir());
    const { revision, keys } = summary;
    summaries.push(summary);
    keyspaces.push({ keyspace, restored: { revision, keys, ...reader.source } });
    text += `${reader.sourceLine}would restore revision ${revision} with ${countOf(keys, "key")} as the keyspace ${keyspace}\n`;
  }
  const json = JSON.stringify({ keyspaces, applied: false });
  await write(terminal.out, output === "json" ? `${json}\n` : `${text}nothing was changed\n`);
  return summaries;
}
