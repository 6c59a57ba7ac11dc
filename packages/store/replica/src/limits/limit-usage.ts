import { REVISION_DELETIONS_MAX } from "@holdfast/protocol/commands";
import { endBytes, type StateMachine } from "@holdfast/state-machine";
import { longKeyShare, quotaShare, type StateSize } from "../disk-space/state-size.ts";
import type { ReplicaDeps } from "../replica-options.ts";

/** The limits whose use a node reports (docs/reference/limits.md#warnings). */
export type LimitName =
  | "quota"
  | "disk"
  | "long-keys"
  | "leases"
  | "user-leases"
  | "lease-keys"
  | "sessions"
  | "queues"
  | "watches";

/** The used share of each limit. From 1 on, the limit rejects requests. */
export type LimitUsage = Readonly<Partial<Record<LimitName, number>>>;

/** `size` and `machine` are `undefined` while the replica has no state. */
export function usageOf(
  { options, diskSpace }: Pick<ReplicaDeps, "options" | "diskSpace">,
  size: StateSize | undefined,
  machine: StateMachine | undefined,
): LimitUsage {
  return {
    quota: quotaShare(size?.bytes ?? 0, options.quotaBytes),
    "long-keys": longKeyShare(size?.longKeyBytes ?? 0, machine?.limits),
    disk: diskSpace.usedShare ?? 0,
    ...(machine && stateUsage(machine)),
  };
}

/** The use of the replicated limits. `lease-keys` is that of the largest lease of a client. */
function stateUsage(machine: StateMachine): LimitUsage {
  const { leases, sessionCount, sessionsMax, queues, limits } = machine;
  const { revisionBytes = Number.POSITIVE_INFINITY } = limits ?? {};
  let largest = 0;
  for (const lease of leases.all()) {
    if (lease.isShared || lease.keys < 2) continue;
    largest = Math.max(
      largest,
      endBytes(lease) / revisionBytes,
      lease.keys / REVISION_DELETIONS_MAX,
    );
  }
  return {
    leases: leases.count / leases.countMax,
    "user-leases": machine.auth.isEnabled ? (leases.topOwner?.share ?? 0) : 0,
    "lease-keys": largest,
    sessions: sessionCount / sessionsMax,
    queues: queues.items / queues.itemsMax,
  };
}
