import { HoldfastError, THIRD_LEVEL } from "@holdfast/base";
import { decodeBatch, type Operation, REVISION_DELETIONS_MAX } from "@holdfast/protocol/commands";
import { type Excess, ITEM_BYTES, MemoryDemand } from "@holdfast/state-machine";
import type { Member } from "../member.ts";
import type { NodeBudgets } from "../node-budgets.ts";
import type { ReplicaCall, SessionBatch } from "../replica-api.ts";
import { totalOf } from "./node-shares.ts";

class TooManyKeysError extends HoldfastError {
  readonly code = "TOO_MANY_KEYS";
  readonly outcome = "not-applied";
}

class NoMemoryError extends HoldfastError {
  readonly code = "NO_MEMORY";
  readonly outcome = "not-applied";
}

const REMEDIES: Readonly<Record<Excess | "leases" | "sessions", string>> = {
  deletions: "to delete that many keys at once: delete smaller ranges",
  "lease-keys": "for more keys on this lease: use another lease",
  "expiring-keys": "for more keys that expire together: retry later",
  values: "to copy or sort that many bytes in one write: use smaller requests",
  leases: "for more leases: revoke some",
  sessions: "for more sessions: close unused SDK clients",
};

/**
 * Rejects operations that would not fit into this node's memory, while members older than 0.3.0
 * prevent replicated limits. Those members rely on the proposing node for this check: once
 * committed, such an entry would stop every member, and again at each restart.
 *
 * @returns `undefined` for most operations, which pass without a read
 */
export function checkMemory(
  member: Member | undefined,
  budgets: NodeBudgets,
  request: Operation | SessionBatch,
  { signal, user }: ReplicaCall,
): Promise<void> | undefined {
  if (member === undefined || member.state.machine.limits !== undefined) return undefined;
  if (member.core.status().membership.clusterVersion >= THIRD_LEVEL) return undefined;
  const { state, context } = member;
  const itemsMax = Math.floor(context.options.writeBytesMax / ITEM_BYTES);
  if (itemsMax >= REVISION_DELETIONS_MAX) return undefined;
  const operations =
    "kind" in request
      ? [{ ...request, user: user ?? request.user }]
      : decodeBatch(request.bytes).operations;
  const demand = new MemoryDemand(operations, state.machine, itemsMax);
  if (demand.grants > 0 && totalOf(budgets.holdings(), "leases") + demand.grants > itemsMax)
    return Promise.reject(errorOf("leases"));
  if (demand.opensSession && totalOf(budgets.holdings(), "sessions") >= itemsMax)
    return Promise.reject(errorOf("sessions"));
  if (demand.isSmall) return undefined;
  const reading = state.read((point) => demand.excess(point, context.options), signal);
  return Promise.resolve(reading).then((excess) => {
    if (excess !== undefined) throw errorOf(excess);
  });
}

function errorOf(excess: keyof typeof REMEDIES): HoldfastError {
  const message = `holdfast: this node has insufficient memory ${REMEDIES[excess]}, or give all nodes more memory`;
  const hasKeys = excess === "deletions" || excess === "lease-keys" || excess === "expiring-keys";
  return hasKeys ? new TooManyKeysError(message) : new NoMemoryError(message);
}
