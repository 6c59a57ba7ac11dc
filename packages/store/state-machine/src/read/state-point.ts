import type { Revision } from "@holdfast/base";
import {
  compactedRejection,
  futureRejection,
  type RangeQuery,
  type ReadRejection,
} from "@holdfast/protocol/commands";
import type { KeyIndex } from "../key-index/key-index.ts";
import type { SummedRows } from "../queues/summed-rows.ts";
import type { OpenBlock } from "../rows/block.ts";
import type { RowLayout } from "../rows/row-layout.ts";
import type { ResponseBudget } from "./response-budget.ts";

/** The state that a read sees. */
export interface StatePoint {
  readonly revision: Revision;
  /** -1 before the first compaction. */
  readonly compactRevision: Revision;
  readonly keyIndex: KeyIndex;
  readonly queueRows: SummedRows;
}

/** The oldest and the latest revision that a read may ask for. */
export type Revisions = Pick<StatePoint, "revision" | "compactRevision">;

/** Where a read finds rows and, inside the state machine, events that are not written yet. */
export interface RowSource {
  readonly layout: RowLayout;
  /** The latest revision that the rows have. */
  readonly revision: Revision;
  readonly keyIndex: KeyIndex;
  readonly openBlock: OpenBlock | undefined;
  /**
   * The size budget of the response. Reads stop early when it is exceeded, and the caller reports
   * the error.
   */
  readonly budget: ResponseBudget;
}

/** The source of a read outside of the state machine. */
export function sourceAt(point: StatePoint, layout: RowLayout, budget: ResponseBudget): RowSource {
  const { revision, keyIndex } = point;
  return { layout, revision, keyIndex, openBlock: undefined, budget };
}

/**
 * Like {@link revisionRejection}, for reads inside a transaction. As in etcd, a negative revision
 * there counts as compacted if it is below `compactRevision`, otherwise as the latest one.
 */
export function txnRevisionRejection(
  query: Pick<RangeQuery, "revision">,
  point: Revisions,
): ReadRejection | undefined {
  if (query.revision < 0 && query.revision < point.compactRevision)
    return compactedRejection(point.compactRevision);
  return revisionRejection(query, point);
}

/**
 * Why `query.revision` cannot be read; `undefined` if it can. 0 and negative numbers mean the
 * latest revision.
 */
export function revisionRejection(
  query: Pick<RangeQuery, "revision">,
  point: Revisions,
): ReadRejection | undefined {
  if (query.revision <= 0) return undefined;
  if (query.revision > point.revision) return futureRejection();
  if (query.revision < point.compactRevision) return compactedRejection(point.compactRevision);
  return undefined;
}
