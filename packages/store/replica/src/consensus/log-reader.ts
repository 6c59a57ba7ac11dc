import { FIRST_GROUP, type LogIndex, messageOf } from "@holdfast/base";
import type { Entry, Fetch, Raft } from "@holdfast/raft";
import { LogCorruptError, type WriteAheadLog } from "@holdfast/storage";
import type { MemberContext } from "../member-context.ts";
import type { CoreLoop } from "./core-loop.ts";

/**
 * Reads entries to apply them, or to send them to a peer when raft no longer has them in memory.
 */
export class LogReader {
  readonly #context: MemberContext;
  readonly #core: Pick<CoreLoop, "enqueue">;
  readonly #raft: Pick<Raft, "entriesInMemory">;
  readonly #log: WriteAheadLog;

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "enqueue">,
    raft: Pick<Raft, "entriesInMemory">,
    log: WriteAheadLog,
  ) {
    this.#context = context;
    this.#core = core;
    this.#raft = raft;
    this.#log = log;
  }

  /**
   * Returns the entries from `from` on, at least one and none after `to`; synchronously if they are
   * in memory.
   */
  entries(from: LogIndex, to: LogIndex): readonly Entry[] | Promise<readonly Entry[]> {
    const { options } = this.#context;
    const { readBytesMax } = options;
    return (
      this.#raft.entriesInMemory(from, to, readBytesMax) ??
      this.#log.read(FIRST_GROUP, from, to, readBytesMax)
    );
  }

  /** Reads entries that the core needs for a peer, and enqueues them as its input. */
  fetch({ fetchId, from, to, bytesMax }: Fetch): void {
    const { logger, fail } = this.#context;
    this.#log.read(FIRST_GROUP, from, to, bytesMax).then(
      (entries) => this.#core.enqueue({ kind: "entries-fetched", fetchId, entries }),
      (failure: unknown) => {
        if (failure instanceof LogCorruptError) {
          fail(failure);
          return;
        }
        logger.warn({ from, to, failure: messageOf(failure) }, "failed to read entries for a peer");
        this.#core.enqueue({ kind: "entries-fetched", fetchId, entries: undefined });
      },
    );
  }
}
