import type { ByteString, Revision, RowWriter } from "@holdfast/base";
import type { CurrentRecord } from "../rows/current-row.ts";
import { EARLIER_BYTES_MAX, NO_EARLIER_VERSIONS, withVersion } from "../rows/earlier-versions.ts";
import { encodeHistory, type HistoryEvent } from "../rows/history-row.ts";
import { RowEncoder } from "../rows/row-encoder.ts";
import { type BlockId, historyKey, isSameBlock, type RowLayout } from "../rows/row-layout.ts";

/** The change of one key. */
export interface KeyChange {
  readonly key: ByteString;
  readonly revision: Revision;
  /**
   * The key's latest version. May be `undefined` for a key with a lease, whose `current` row lists
   * no versions.
   */
  readonly previous: CurrentRecord | undefined;
  /** The block of the change's event. */
  readonly block: BlockId;
  /** Whether the same revision may change the key again. */
  readonly mayRetryCall: boolean;
}

/**
 * Keeps each version of a key where reads at old revisions and the garbage collection find it: in
 * the key's `current` row, in a `history` row of its own, or in the list of one of these rows
 * (decision 48).
 *
 * 1. If a version has a row of its own, the next change of its key also has a row, which tells the
 *    collection when it was replaced.
 * 2. Only the last change of a key in a revision is a version. The collection removes the others
 *    with it if they share its block. Otherwise the list names them, before the version, so that no
 *    read selects them.
 */
export class HistoryWriter {
  readonly #rows: RowWriter;
  readonly #layout: RowLayout;
  readonly #earlierBytesMax: number;
  readonly #encoder = new RowEncoder();
  /**
   * The lists in the rows of the running revision. Another change of the same key replaces the row,
   * and must keep its list.
   */
  readonly #written = new Map<ByteString, Uint8Array>();

  constructor(rows: RowWriter, layout: RowLayout, earlierBytesMax: number = EARLIER_BYTES_MAX) {
    this.#rows = rows;
    this.#layout = layout;
    this.#earlierBytesMax = earlierBytesMax;
  }

  /**
   * Adds a put whose version needs no row of its own. Returns the list for the key's `current` row.
   */
  addListed(change: KeyChange): Uint8Array {
    const { key, previous } = change;
    const earlier = this.#earlierOf(change);
    const followsRow = previous !== undefined && previous.earlier === undefined;
    const needsRow = followsRow || earlier.length > this.#earlierBytesMax || this.#written.has(key);
    if (!needsRow) return earlier;
    this.#write(change, undefined, earlier);
    return NO_EARLIER_VERSIONS;
  }

  /** Adds a version with a row of its own. */
  addWithRow(change: KeyChange, event: HistoryEvent): void {
    this.#write(change, event, this.#earlierOf(change));
  }

  endRevision(): void {
    if (this.#written.size > 0) this.#written.clear();
  }

  /** Lists the key's earlier versions that are in no `history` row of an earlier revision. */
  #earlierOf({ key, revision, previous, block }: KeyChange): Uint8Array {
    if (previous?.earlier !== undefined && previous.modRevision < revision) {
      return withVersion(this.#encoder, previous.earlier, previous);
    }
    const list = this.#written.get(key) ?? previous?.earlier ?? NO_EARLIER_VERSIONS;
    if (previous?.modRevision !== revision) return list;
    return isSameBlock(previous, block) ? list : withVersion(this.#encoder, list, previous);
  }

  #write(change: KeyChange, event: HistoryEvent | undefined, earlier: Uint8Array): void {
    const { key, revision } = change;
    if (change.mayRetryCall) this.#written.set(key, earlier);
    const row = encodeHistory(this.#encoder, revision, { event, earlier });
    this.#rows.put(historyKey(this.#layout, key, revision), row);
  }
}
