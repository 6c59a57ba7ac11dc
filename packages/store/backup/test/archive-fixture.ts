import { fromByteString, silentLogger } from "@holdfast/base";
import { SystemClock, SystemEventLoop } from "@holdfast/base/node";
import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import type { Entry } from "@holdfast/raft";
import { ReplayedState } from "@holdfast/replica";
import { MemoryEngine } from "@holdfast/storage";
import { temporaryDirectory } from "@holdfast/testkit";
import { onTestFinished } from "vitest";
import { encodeBlock, hashEntries } from "../src/archive/archive-blocks.ts";
import { type ArchiveKind, type ArchiveObject, nameOf } from "../src/archive/archive-objects.ts";
import { History, type RestorePoint } from "../src/archive/history.ts";
import {
  type BackupHost,
  type BackupStore,
  readHistory,
  snapshotFileOf,
  systemHost,
  withRestoredState,
} from "../src/index.ts";
import { DirectoryBackupStore } from "../src/store/directory-backup-store.ts";

export const HISTORY = "abc.0";
const SESSION = new Uint8Array(16).fill(7);
/** Each entry after the first one has this many puts. */
export const PUTS = 5;

function entryAt(index: number, writer: string): Entry {
  const firstSequence = index === 1 ? 0 : (index - 2) * PUTS + 1;
  const puts = Array.from(
    { length: PUTS },
    (_, at): Operation => ({
      kind: "put",
      key: fromByteString(`key ${(index * PUTS + at) % 7}`),
      value: fromByteString(`${writer}${index}.${at}`),
      lease: 0n,
      prevKv: false,
      ignoreValue: false,
      ignoreLease: false,
    }),
  );
  const operations = index === 1 ? [{ kind: "session-open" } as const] : puts;
  const payload = encodeBatch({ session: SESSION, firstSequence, ackedBelow: 0, operations });
  return { index, term: 1, kind: "commands", payload };
}

/**
 * The entries from `first` to `last` of a log that opens a session, then puts {@link PUTS} values
 * per entry. Another `writer` puts other values.
 */
export function entriesOf(first: number, last: number, writer = ""): readonly Entry[] {
  return Array.from({ length: last - first + 1 }, (_, at) => entryAt(first + at, writer));
}

/** The store's revision after entry `index`. */
export function revisionAt(index: number): number {
  return 1 + (index - 1) * PUTS;
}

/** Returns the state after entry `last`, computed without a backup. */
export async function stateAfter(last: number, writer = ""): Promise<ReplayedState> {
  const state = await ReplayedState.open(new MemoryEngine(), {
    clock: new SystemClock(),
    eventLoop: new SystemEventLoop(),
    logger: silentLogger,
  });
  onTestFinished(() => state.close());
  await state.apply(entriesOf(1, last, writer));
  return state;
}

/** Describes an object that was written at the time `last`. */
export function objectFor(kind: ArchiveKind, first: number, last: number): ArchiveObject {
  const hashBefore = hashEntries(0, entriesOf(1, first - 1));
  const hash = hashEntries(0, entriesOf(1, last));
  return {
    history: HISTORY,
    kind,
    first,
    last,
    revision: revisionAt(last),
    hashBefore,
    hash,
    time: last,
  };
}

/** A backup in a new directory, whose leader is this test. */
export class TestArchive {
  readonly directory: string;
  readonly store: BackupStore;
  readonly host: BackupHost;

  static async create(): Promise<TestArchive> {
    const directory = await temporaryDirectory();
    onTestFinished(() => directory.remove());
    return new TestArchive(directory.path);
  }

  private constructor(directory: string) {
    this.directory = directory;
    this.store = new DirectoryBackupStore(directory);
    this.host = systemHost(this.store, silentLogger);
  }

  /**
   * Archives entries, one block for each. The time of a block is the index of its entry, unless
   * `changes` has a time.
   */
  async log(first: number, last: number, changes: Partial<ArchiveObject> = {}): Promise<string> {
    const name = nameOf({ ...objectFor("recent", first, last), ...changes });
    const blocks = entriesOf(first, last).map((entry) =>
      encodeBlock({
        since: 0,
        time: changes.time ?? entry.index,
        revision: revisionAt(entry.index),
        entries: [entry],
      }),
    );
    await this.store.write(name, blocks);
    return name;
  }

  /** Archives entries without a revision after entry `last`, each in a block of the same time. */
  async logAfter(last: number, operations: readonly Operation[], time: number): Promise<void> {
    const entries = operations.map((operation, at): Entry => {
      const batch = { session: SESSION, firstSequence: last * PUTS + at, ackedBelow: 0 };
      const payload = encodeBatch({ ...batch, operations: [operation] });
      return { index: last + 1 + at, term: 1, kind: "commands", payload };
    });
    const { hash: hashBefore, revision, ...before } = objectFor("recent", 1, last);
    const range = { first: last + 1, last: last + entries.length };
    const hash = hashEntries(hashBefore, entries);
    await this.store.write(
      nameOf({ ...before, ...range, revision, hashBefore, hash, time }),
      entries.map((entry) => encodeBlock({ since: 0, time, revision, entries: [entry] })),
    );
  }

  /** Archives a snapshot of the state after entry `last`. */
  async snapshot(last: number, writer = ""): Promise<string> {
    const name = nameOf(objectFor("snapshots", 1, last));
    await this.store.write(
      name,
      snapshotFileOf(await stateAfter(last, writer), new History(HISTORY, [])),
    );
    return name;
  }

  history(): Promise<History> {
    return readHistory(this.store, HISTORY);
  }

  /** @param listed default: the history as it is now */
  async restore(point: RestorePoint = {}, listed?: History) {
    const history = listed ?? (await this.history());
    return withRestoredState(this.host, { history, point }, async ({ state }) => ({
      applied: state.applied,
      ...(await state.hashKv()),
    }));
  }
}
