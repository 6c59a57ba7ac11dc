import { below, type Random } from "@holdfast/base";
import type { WireRequest } from "../stores/wire-method.ts";
import { drawAdministration } from "./draw-administration.ts";
import { drawAuth } from "./draw-auth.ts";
import { chance, drawRevision, type StoreState } from "./draw-fields.ts";
import { drawLeaseRequest } from "./draw-lease.ts";
import { drawRange } from "./draw-range.ts";
import { drawTxn } from "./draw-txn.ts";
import { drawDeleteRange, drawPut } from "./draw-write.ts";

/** Returns a random request. */
export function drawRequest(random: Random, state: StoreState): WireRequest {
  const kind = below(random, 100);
  if (kind < 22) return { method: "Put", request: drawPut(random) };
  if (kind < 48) return { method: "Range", request: drawRange(random, state) };
  if (kind < 55) return { method: "DeleteRange", request: drawDeleteRange(random) };
  if (kind < 80) return { method: "Txn", request: drawTxn(random, state) };
  if (kind < 92) return drawLeaseRequest(random, state);
  if (kind < 95) return { method: "Compact", request: drawCompaction(random, state) };
  return kind < 99 ? drawAdministration(random, state) : drawAuth(random);
}

/** Mostly compacts less than half of the history, so that reads of past revisions still succeed. */
function drawCompaction(random: Random, state: StoreState): Readonly<Record<string, unknown>> {
  const { revision, compacted } = state;
  const ahead = Math.floor((revision - compacted) / 2);
  return {
    revision: chance(random, 60)
      ? String(compacted + below(random, Math.max(1, ahead)))
      : drawRevision(random, state, 5),
    physical: chance(random, 30),
  };
}
