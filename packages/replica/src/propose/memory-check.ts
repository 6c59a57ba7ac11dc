import { HoldfastError } from "@holdfast/base";
import { type Operation, REVISION_DELETIONS_MAX } from "@holdfast/protocol/commands";
import { type Excess, MemoryDemand } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { NodeBudgets } from "../node-budgets.ts";
import type { ReplicaCall } from "../replica-api.ts";
import type { ReplicaOptions } from "../replica-options.ts";

class TooManyKeysError extends HoldfastError {
  readonly code = "TOO_MANY_KEYS";
  readonly outcome = "not-applied";
}

class NoMemoryError extends HoldfastError {
  readonly code = "NO_MEMORY";
  readonly outcome = "not-applied";
}

/**
 * Refuses operations that would not fit into this node's memory. In the log, they would end every
 * such member, and again at each start (decision 79).
 *
 * @param operations Not called on a node with enough memory for any write.
 * @returns `undefined` for most operations, which need no read to pass. A promise rejects with the
 * refusal.
 */
export function checkMemory(
  operations: () => readonly Operation[],
  { signal }: ReplicaCall,
  state: ActiveState,
  { budgets, options }: { readonly budgets: NodeBudgets; readonly options: ReplicaOptions },
): Promise<void> | undefined {
  const { deletionsMax, resultBytesMax } = options;
  if (deletionsMax >= REVISION_DELETIONS_MAX) return undefined;
  const demand = new MemoryDemand(operations(), state.machine, deletionsMax);
  // A lease or a session takes about as much memory as a key during its deletion.
  if (demand.grants > 0 && budgets.count("leases") + demand.grants > deletionsMax) {
    return Promise.reject(new NoMemoryError(messageOf(`for ${deletionsMax} leases: revoke some`)));
  }
  if (demand.opensSession && budgets.count("sessions") >= deletionsMax) {
    return Promise.reject(
      new NoMemoryError(
        messageOf(`for ${deletionsMax} sessions: close each SDK client after its use`),
      ),
    );
  }
  if (demand.isSmall) return undefined;
  return Promise.resolve(state.read((point) => demand.excess(point, resultBytesMax), signal)).then(
    (excess) => {
      if (excess !== undefined) throw errorOf(excess, options);
    },
  );
}

function errorOf(excess: Excess, { deletionsMax, resultBytesMax }: ReplicaOptions): HoldfastError {
  if (excess === "values")
    return new NoMemoryError(
      messageOf(`to copy or sort ${resultBytesMax} bytes in one write: use smaller requests`),
    );
  const remedy = {
    deletions: "the request would delete more: delete smaller ranges",
    "lease-keys": "the lease has that many: use several leases",
    "expiring-keys": "that many would expire together: try again later",
  }[excess];
  return new TooManyKeysError(messageOf(`to delete ${deletionsMax} keys at once, and ${remedy}`));
}

function messageOf(limitAndRemedy: string): string {
  return `holdfast: this node has the memory ${limitAndRemedy}, or give all nodes more memory`;
}
