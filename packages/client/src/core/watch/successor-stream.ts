import type { OpenWatch, WatchListener } from "./watch-transport.ts";

export interface SuccessorEvents {
  /** Whether the stream counts as caught up as soon as its node accepts it. */
  readonly isReadyAtOnce: boolean;
  /** The stream has all changes up to its node's revision. It now reports to its listener alone. */
  caughtUp(stream: OpenWatch): void;
  /** The stream has ended before that, for example because its start was compacted. */
  failed(): void;
}

/**
 * Opens a stream that may replace a working one. Until it has caught up, `listener` gets its
 * changes, but none of its failures.
 */
export function openSuccessor(
  open: (listener: WatchListener) => OpenWatch,
  listener: WatchListener,
  events: SuccessorEvents,
): OpenWatch {
  let isCaughtUp = false;
  const ending =
    <Reason>(end: (reason: Reason) => void) =>
    (reason: Reason): void =>
      isCaughtUp ? end(reason) : events.failed();
  const stream: OpenWatch = open({
    acceptsCluster: listener.acceptsCluster,
    created: (revision) => {
      isCaughtUp = events.isReadyAtOnce;
      if (isCaughtUp) events.caughtUp(stream);
      listener.created(revision);
      // A node accepts a watch before it looks for its history.
      if (!isCaughtUp) stream.requestProgress();
    },
    changed: (changes, revision) => {
      if (!isCaughtUp && changes.length === 0) {
        isCaughtUp = true;
        events.caughtUp(stream);
      }
      listener.changed(changes, revision);
    },
    compacted: ending(listener.compacted),
    rejected: ending(listener.rejected),
    notLoggedIn: ending(listener.notLoggedIn),
    ended: ending(listener.ended),
    overloaded: ending(listener.overloaded),
  });
  return stream;
}
