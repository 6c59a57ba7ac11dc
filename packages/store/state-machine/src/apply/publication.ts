import type { Revision, RowWriter } from "@holdfast/base";
import type { BlockEvent } from "../rows/block.ts";
import type { CurrentRecord } from "../rows/current-row.ts";
import { FRESH_STATE, type StateMeta } from "../rows/meta-row.ts";

/**
 * New revisions, a compaction, new claims, or a change of users and roles, that readers can see
 * from now on.
 */
export interface PublishedRevisions {
  /** The latest revision. */
  readonly revision: Revision;
  /** The compacted revision; -1 before the first compaction. */
  readonly compactRevision: Revision;
  /**
   * All changes of the new revisions, in order. `undefined` if there are too many, or if a snapshot
   * was installed: the listener must then read them from the state.
   */
  readonly events: readonly AppliedEvent[] | undefined;
  /** Whether users may have other permissions than before. */
  readonly isAuthChanged: boolean;
  /** The leases of the workers that have jobs to take, or have ended. Absent: any may have. */
  readonly workers?: ReadonlySet<bigint>;
}

/** Makes written rows visible to readers and reports the new revisions. */
export class Publication {
  readonly #rows: RowWriter;
  readonly #onPublished: ((revisions: PublishedRevisions) => void) | undefined;
  /** What was reported last. */
  #last: StateMeta = FRESH_STATE;

  constructor(rows: RowWriter, published: ((revisions: PublishedRevisions) => void) | undefined) {
    this.#rows = rows;
    this.#onPublished = published;
  }

  /** Sets the state that readers can already see. */
  begin(meta: StateMeta): void {
    this.#last = meta;
  }

  publish(
    meta: StateMeta,
    changes: UnpublishedChanges,
    isAuthChanged: boolean,
    workers: ReadonlySet<bigint>,
  ): void {
    this.#rows.publish();
    const events = changes.take();
    const { revision, compactRevision } = meta;
    const { revision: before, compactRevision: compactedBefore } = this.#last;
    const isSame = revision === before && compactRevision === compactedBefore;
    if (isSame && !isAuthChanged && workers.size === 0) return;
    this.#last = meta;
    this.#onPublished?.({ revision, compactRevision, events, isAuthChanged, workers });
  }
}

/** A change of one key, with the key's previous version. */
export interface AppliedEvent extends BlockEvent {
  /**
   * `undefined` if the key did not exist, or if the state machine did not need to read it. {@link
   * BlockEvent.version} is 1 in the first case.
   */
  readonly before: CurrentRecord | undefined;
}

/** Limit for the keys and values that are reported with their revisions, in bytes. */
export const REPORTED_BYTES_MAX: number = 1024 * 1024;
/** Limit for the changes that are reported with their revisions. */
export const REPORTED_EVENTS_MAX = 4096;

/**
 * Changes that no reader can see yet, kept for watches. Above the limits the changes are dropped,
 * and watches read them from the rows. So a large deletion does not fill the memory.
 */
export class UnpublishedChanges {
  #events: AppliedEvent[] = [];
  #bytes = 0;
  #areTooMany = false;

  add(event: AppliedEvent): void {
    if (this.#areTooMany) return;
    this.#bytes += event.key.length + event.value.length;
    this.#events.push(event);
    this.#areTooMany =
      this.#bytes > REPORTED_BYTES_MAX || this.#events.length > REPORTED_EVENTS_MAX;
    if (this.#areTooMany) this.#events = [];
  }

  /** All changes since the last call, in order; `undefined` if they exceeded a limit. */
  take(): readonly AppliedEvent[] | undefined {
    const taken = this.#areTooMany ? undefined : this.#events;
    this.#events = [];
    this.#bytes = 0;
    this.#areTooMany = false;
    return taken;
  }
}
