import { below, type Random } from "@holdfast/base";
import {
  chance,
  drawKey,
  drawLease,
  drawRangeEnd,
  drawRevision,
  drawValue,
  pick,
} from "./draw-fields.ts";
import { drawRange } from "./draw-range.ts";
import { drawDeleteRange, drawPut } from "./draw-write.ts";
import type { StoreState } from "./store-state.ts";

type Draft = Readonly<Record<string, unknown>>;

/** etcd's limit. Some transactions exceed it. */
const OPERATIONS_MAX = 128;
const DEPTH_MAX = 3;
const ALWAYS = 100;
const RESULTS = [0, 1, 2, 3];
const TARGETS = [0, 1, 2, 3, 4];
const SINGLE_KEY_PERCENT = 70;

/** The nesting level of a transaction, and whether it may delete keys. */
interface Nesting {
  readonly depth: number;
  readonly deletes: boolean;
}

/**
 * Returns a TxnRequest with random comparisons, operations and nested transactions, sometimes too
 * many of them.
 *
 * If a transaction may delete keys, its puts do not use `ignore_value` and `ignore_lease`, because
 * etcd has no response to some of them that could be compared.
 */
export function drawTxn(
  random: Random,
  state: StoreState,
  nesting: Nesting = { depth: 1, deletes: chance(random, 70) },
): Draft {
  const { depth } = nesting;
  const steps = (): Draft[] => many(random, depth, () => drawStep(random, state, nesting));
  return {
    compare: many(random, depth + 1, () => drawCompare(random, state)),
    success: steps(),
    failure: steps(),
  };
}

function many(random: Random, depth: number, draw: () => Draft): Draft[] {
  const few = below(random, depth === 1 ? 6 : 3);
  const count = depth === 1 && chance(random, 1) ? OPERATIONS_MAX - 1 + below(random, 3) : few;
  return Array.from({ length: count }, draw);
}

function drawStep(random: Random, state: StoreState, { depth, deletes }: Nesting): Draft {
  const kind = below(random, 100);
  if (kind < 35) return { request_put: drawPut(random, { keeps: !deletes }) };
  if (kind < 65) return { request_range: drawRead(random, state) };
  if (kind < 80 && deletes) return { request_delete_range: drawDeleteRange(random) };
  if (kind < 99 && depth < DEPTH_MAX)
    return { request_txn: drawTxn(random, state, { depth: depth + 1, deletes }) };
  return kind === 99 ? {} : { request_range: drawRead(random, state) };
}

/**
 * With several members, reads only the current revision: members of etcd may disagree on which past
 * revisions are compacted.
 */
function drawRead(random: Random, state: StoreState): Draft {
  return state.nodes > 1 ? drawRange(random, state, ALWAYS) : drawRange(random, state);
}

/** The type of the operand sometimes does not match the target. */
function drawCompare(random: Random, state: StoreState): Draft {
  const key = drawKey(random);
  const target = pick(random, TARGETS);
  return {
    key,
    range_end: drawRangeEnd(random, key, SINGLE_KEY_PERCENT),
    result: pick(random, RESULTS),
    target,
    ...drawOperand(random, state, chance(random, 3) ? pick(random, TARGETS) : target),
  };
}

function drawOperand(random: Random, state: StoreState, target: number): Draft {
  switch (target) {
    case 0:
      return { version: below(random, 4) - (chance(random, 10) ? 1 : 0) };
    case 1:
      return { create_revision: drawRevision(random, state, 30) };
    case 2:
      return { mod_revision: drawRevision(random, state, 20) };
    case 3:
      return { value: drawValue(random) };
    default:
      return { lease: chance(random, 50) ? "0" : drawLease(random) };
  }
}
