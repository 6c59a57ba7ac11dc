import { type ByteString, below, type Random } from "@holdfast/base";
import type { StateStore } from "../../src/overlay/state-store.ts";
import type { View } from "../../src/overlay/views.ts";
import type { WriteAheadLog } from "../../src/wal/write-ahead-log.ts";
import type { ManualClock } from "../manual-time.ts";
import {
  ALL_ROWS,
  APPLIED_KEY,
  bytesOf,
  changesOf,
  type Rows,
  rowsOf,
  shownRows,
  textOf,
} from "./rows-model.ts";

/** A store has lost acknowledged data. */
export class LostDataError extends Error {
  override readonly name = "LostDataError";
}

/** The open parts of a store. */
export interface Running {
  readonly log: WriteAheadLog;
  readonly store: StateStore;
  readonly clock: ManualClock;
  /** The applied index and the rows when the store was opened. */
  readonly applied: number;
  readonly rows: Rows;
}

/** Applies entries and reads rows during one run of the process. */
export class StateWork {
  readonly #random: Random;
  readonly #rows: Map<ByteString, string>;
  readonly #views: { readonly view: View; readonly shown: string }[] = [];
  applied: number;

  constructor({ applied, rows }: Running, random: Random) {
    this.applied = applied;
    this.#rows = new Map(rows);
    this.#random = random;
  }

  /** Applies entries that it reads from the log, as a node does after a start. */
  async apply({ log, store }: Running, upTo: number): Promise<void> {
    while (this.applied < upTo) {
      for (const entry of await log.read(1, this.applied + 1, upTo, 1_000)) {
        // An entry may write a row twice. Views then depend on later versions, which the store
        // frees if no view needs them.
        store.put(APPLIED_KEY, bytesOf("incomplete"));
        store.publish();
        for (const { key, value } of changesOf(entry)) {
          if (value === undefined) {
            store.delete(key);
            this.#rows.delete(key);
          } else {
            store.put(key, bytesOf(value));
            this.#rows.set(key, value);
          }
        }
        store.markCommitPoint(entry.index);
        this.applied = entry.index;
      }
    }
  }

  /**
   * Checks that reads return the applied rows, and that a view still returns the rows that existed
   * when it was opened. Opens and closes views at random.
   *
   * @throws {LostDataError}
   */
  async look({ store }: Running): Promise<void> {
    for (const key of [APPLIED_KEY, `k${below(this.#random, 16)}`]) {
      const [found, expected] = [textOf(store.get(key)), this.#rows.get(key)];
      if (found !== expected) {
        throw new LostDataError(`${key} is ${found} and should be ${expected}`);
      }
    }
    const choice = below(this.#random, 8);
    if (choice < 2) this.#views.push({ view: store.view(), shown: shownRows(this.#rows) });
    else if (choice < 4) this.#views.splice(below(this.#random, 3), 1)[0]?.view.close();
    else if (choice < 6) await this.#lookAtView();
  }

  async #lookAtView(): Promise<void> {
    const held = this.#views[below(this.#random, Math.max(1, this.#views.length))];
    if (held === undefined) return;
    const found = shownRows(rowsOf(await held.view.scan(ALL_ROWS)));
    if (found !== held.shown) {
      throw new LostDataError(`a view shows\n  ${found}\nand should show\n  ${held.shown}`);
    }
  }
}
