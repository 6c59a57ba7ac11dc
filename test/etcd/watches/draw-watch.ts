import { below, type Random } from "@holdfast/base";
import { chance, drawKey, drawRangeEnd, pick } from "../requests/draw-fields.ts";
import type { StoreState } from "../requests/store-state.ts";

/** A request for a watch. */
export interface WatchDraft {
  readonly key: Buffer;
  readonly range_end: Buffer;
  readonly start_revision: string;
  readonly filters: readonly number[];
  readonly prev_kv: boolean;
  readonly fragment: boolean;
  readonly watch_id: string;
}

const SINGLE_KEY_PERCENT = 30;
const IDS = ["1", "2", "5", "9", "1000", "9223372036854775807"];
const FILTERS: readonly (readonly number[])[] = [[], [], [], [0], [1], [0, 1], [1, 1]];

export function drawWatch(random: Random, state: StoreState): WatchDraft {
  const key = drawKey(random);
  const start = drawStart(random, state);
  // etcd never releases the id of a watch that a compaction has ended, so let it choose one (0).
  const isOver = start !== "0" && Number(start) < state.compacted;
  return {
    key,
    range_end: drawRangeEnd(random, key, SINGLE_KEY_PERCENT),
    start_revision: start,
    filters: pick(random, FILTERS),
    prev_kv: chance(random, 40),
    fragment: chance(random, 30),
    watch_id: isOver || chance(random, 70) ? "0" : pick(random, IDS),
  };
}

/** Returns 0 (from the next revision on), or a past, a compacted or a future revision. */
function drawStart(random: Random, { revision, compacted }: StoreState): string {
  const kind = below(random, 20);
  if (kind < 9) return "0";
  // Never the compact revision: etcd 3.4.23 loses deletions at it.
  if (kind < 15) return String(compacted + 1 + below(random, Math.max(1, revision - compacted)));
  if (kind < 16) return String(Math.max(0, compacted - 1));
  if (kind < 17) return String(Math.max(revision, compacted + 1));
  return String(revision + 1 + below(random, 4));
}
