import type { GroupId, RowWriter } from "@holdfast/base";
import type { PublishedRevisions } from "./apply/publication.ts";
import type { KeyIndexLimits } from "./key-index/key-index-limits.ts";

export interface StateMachineOptions {
  readonly group: GroupId;
  /** Receives the rows. The machine's own reads must see its writes at once. */
  readonly writer: RowWriter;
  /**
   * Limit for the result of one operation, in bytes. A larger result is dropped, but the operation
   * stays applied. So members may use different limits, but none below {@link
   * STORED_RESULT_BYTES_MAX}, because sessions keep results up to that size.
   *
   * @default REPLY_BYTES_MAX
   */
  readonly resultBytesMax?: number;
  /**
   * Limit for the results of one entry together, in bytes. Members may differ in this option too.
   *
   * @default ENTRY_RESULTS_BYTES_MAX
   */
  readonly entryResultsBytesMax?: number;
  /**
   * Values up to this many bytes are also stored in the key's `current` row. It changes where a
   * value is read from, but no result and no hash, so members may differ in this option.
   *
   * @default INLINE_VALUE_BYTES
   */
  readonly inlineBytesMax?: number;
  /**
   * A key's `current` row lists earlier versions in up to this many bytes. It changes no result and
   * no hash. Only tests set it.
   *
   * @default EARLIER_BYTES_MAX
   */
  readonly earlierBytesMax?: number;
  /**
   * Maximum number of keys that one revision may delete. An operation that would delete more fails.
   * Every member must use the same number, so only tests set it.
   *
   * @default REVISION_DELETIONS_MAX
   */
  readonly revisionDeletionsMax?: number;
  /**
   * The most memory that this process can find for one revision, and for the leases and sessions,
   * in bytes. The replicated limits keep a member far below it. If older data needs more, the
   * machine throws `TooLittleMemoryError` before the kernel ends the process.
   *
   * @default Infinity
   */
  readonly heldBytesMax?: number;
  /** Deletions after which an entry's applied part may become durable. Only tests set it. */
  readonly partDeletions?: number;
  /** @default KEY_INDEX_LIMITS */
  readonly keyIndexLimits?: Partial<KeyIndexLimits>;
  /**
   * Called in order, in the event-loop iteration that publishes the revisions. It must not throw.
   */
  readonly published?: (revisions: PublishedRevisions) => void;
}
