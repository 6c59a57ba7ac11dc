import { assert, type EventLoop, Semaphore } from "@holdfast/base";
import { StagedCheckpoint, type StagedCheckpointDeps } from "../checkpoint/staged-checkpoint.ts";
import type { Files } from "../files.ts";
import { RevisionTimes } from "../revision-times.ts";

const NAME = /^state\.([1-9][0-9]{0,14})$/;

/**
 * The directories of applied states: `state.1`, `state.2` and so on. The WAL contains the name of
 * the current one. The others are snapshots being received, and replaced states (decision 7).
 */
export class StateDirectories {
  /** All states of a replica have the same history. */
  readonly revisionTimes: RevisionTimes;
  readonly #files: Files;
  readonly #gate: Pick<Semaphore, "run">;
  #last = 0;

  /** @param gate Limits the thread pool jobs of the snapshots that a node receives. */
  constructor(files: Files, gate: Pick<Semaphore, "run"> = new Semaphore(1)) {
    this.#files = files;
    this.#gate = gate;
    this.revisionTimes = new RevisionTimes(files);
  }

  /**
   * Removes all states except `directory` and returns their names: incomplete ones after a crash,
   * and replaced ones. Creates `directory` if it does not exist, and syncs its parent, because
   * LevelDB syncs only its own files.
   */
  async keepOnly(directory: string): Promise<readonly string[]> {
    const number = NAME.exec(directory)?.[1];
    assert(number !== undefined, `${directory} must be a state's directory`);
    this.#last = Number(number);
    const names = await this.#files.list("");
    const others = names.filter((name) => NAME.test(name) && name !== directory);
    for (const name of others) await this.#files.removeDirectory(name);
    if (!names.includes(directory)) await this.#files.makeDirectory(directory);
    // Always sync: a killed process may have created the directory without syncing its parent.
    await this.#files.syncDirectory("");
    return others;
  }

  /** Returns a new name, with a higher number than all names since the WAL was opened. */
  next(): string {
    this.#last++;
    return `state.${this.#last}`;
  }

  /** Returns the receiver of a checkpoint, for a name from {@link next}. */
  stage(
    directory: string,
    eventLoop: Pick<EventLoop, "next">,
    admit?: StagedCheckpointDeps["admit"],
  ): StagedCheckpoint {
    const gate = this.#gate;
    return new StagedCheckpoint({ files: this.#files, directory, gate, eventLoop, admit });
  }

  /** The free space for new states now; `undefined` if the system does not report it. */
  freeBytes(): Promise<number | undefined> {
    return this.#files.freeBytes();
  }

  /** Makes the name of a new state durable. */
  sync(): Promise<void> {
    return this.#files.syncDirectory("");
  }

  remove(directory: string): Promise<void> {
    assert(NAME.test(directory), `${directory} must be a state's directory`);
    return this.#files.removeDirectory(directory);
  }
}
