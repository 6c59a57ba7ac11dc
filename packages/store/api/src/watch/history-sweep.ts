import type { Revision } from "@holdfast/base";
import type { Watcher } from "./watcher.ts";

/**
 * Chooses the pages of the history to read, in passes from old to new. A pass begins at the oldest
 * watch, and the others join it when it reaches their revision, so it reads each page once. It
 * never turns back for an older watch, which waits for the next pass. No watch can therefore starve
 * another.
 */
export class HistorySweep {
  /** The first revision of the last page. */
  #at: Revision = 0;
  /** The newest revision when the pass began. Without this end, writes could prolong it forever. */
  #end: Revision = 0;

  /** Returns the watch whose next events are to be read; `undefined` if there are no `watchers`. */
  next(watchers: readonly Watcher[], newest: Revision): Watcher | undefined {
    let watcher = oldestOf(watchers, this.#at + 1);
    if (watcher === undefined || watcher.nextRevision > this.#end) {
      watcher = oldestOf(watchers, 0);
      this.#end = newest;
    }
    this.#at = watcher?.nextRevision ?? 0;
    return watcher;
  }
}

function oldestOf(watchers: readonly Watcher[], from: Revision): Watcher | undefined {
  let oldest: Watcher | undefined;
  for (const watcher of watchers) {
    if (watcher.nextRevision < from) continue;
    if (oldest === undefined || watcher.nextRevision < oldest.nextRevision) oldest = watcher;
  }
  return oldest;
}
