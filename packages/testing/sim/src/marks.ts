/** Rare situations that many runs together must reach; otherwise they test less than intended. */
export const SITUATIONS = [
  "cluster formed",
  "leader elected again",
  "process killed",
  "power cut",
  "process restarted",
  "crash during a write",
  "process paused",
  "links cut",
  "links cut one way",
  "disk stalled",
  "write failed, node stopped",
  "client connections broken",
  "leadership transferred",
  "minority stopped",
  "snapshot received",
  "node wiped",
  "wiped node admitted",
  "log corrupted",
  "older disk copy used",
  "corrupted node rebuilt",
  "member added",
  "member removed",
  "voter replaced",
  "healing paused",
  "leader moved to its zone",
  "node moved",
  "all nodes moved",
  "addresses exchanged",
  "build changed",
  "older build refused to start",
  "cluster version raised",
  "call rejected",
  "call with unknown outcome",
  "circuit breaker opened",
  "session expired",
  "client closed",
  "lease renewed",
  "lease ended",
  "lease revoked",
  "bank used",
  "mirror stale",
  "key expired",
  "lock held",
  "lock lost",
  "write without the lock rejected",
  "watch received an event",
  "watch read events from disk",
  "watch needed compacted events",
  "list at an earlier revision",
  "user rejected",
  "foreign session rejected",
  "watch of a user rejected",
  "history compacted",
  "backup objects merged",
  "backup objects expired",
  "backup unhealthy",
  "clock of a backup jumped",
  "time restored after a jump",
  "backup restored",
  "restore inside an entry",
  "restore rejected",
  "restore asked for the cluster",
  "drill passed",
  "cluster founded again",
  "cluster went back in time",
  "cluster restored",
  "two clusters with one target",
  "history checked completely",
] as const;

/** The same for runs with named keyspaces. */
export const KEYSPACE_SITUATIONS = [
  "keyspace updated",
  "keyspace dropped",
  "keyspace created again",
  "keyspace restored",
  "node drained",
  "replica left a drained node",
  "replica left a dead node",
  "replica left a working node",
  "dead machine replaced",
  "snapshot of a keyspace",
  "write of a keyspace failed",
  "corrupted store set aside",
  "removed store deleted",
  "dropped store deleted",
  "keyspace served without the system group",
  "call forwarded",
  "call to default forwarded",
  "rate limit reached",
  "replica moved under load",
  "keyspace served by a corrupted node",
  "keyspace restored from its backup",
] as const;

/** Situations of the runs with an operator. */
export const OPERATOR_SITUATIONS = [
  "all disks replaced",
  "node drained",
  "cluster scaled",
  "removed node joined again",
  "regions switched",
  "cluster upgraded",
  "keyspace kept by a recovery",
  "keyspace forced",
  "keyspace without a survivor",
  "recovery interrupted",
  "lost nodes accepted a write",
  "forced start rejected",
  "forced start beside a quorum",
  "cluster restored beside old nodes",
  "corrupted store kept without a majority",
  "states compared",
  "history checked completely",
] as const;

/** Situations of the runs with limits. */
export const LIMIT_SITUATIONS = [
  "deletion too large",
  "lease full",
  "too many leases",
  "put rejected by the leader",
  "put rejected by the alarm",
  "disk filled by another program",
  "wall clock jumped",
  "leader with a wrong clock",
] as const;

/** Situations of the runs with a bystander. */
export const BYSTANDER_SITUATIONS = [
  "slow snapshot reader",
  "slow learner added",
  "one disk filled gradually",
  "snapshot aborted for disk space",
  "bulk write throttled",
] as const;

/** Situations of the runs with a gray failure. */
export const GRAY_SITUATIONS = [
  "routed around a gray failure",
  "gray failure began gradually",
  "watch fed by a peer",
  "watch feed blocked by a compaction",
  "healthy node died beside a degraded one",
] as const;

/** Situations of the runs with queues. */
export const QUEUE_SITUATIONS = [
  "worker paused",
  "worker killed",
  "worker closed",
  "worker's write delayed",
  "job timed out",
  "job killed beside a poison job",
  "poison job dead",
  "duplicate job suppressed",
] as const;

export type Situation = (
  | typeof QUEUE_SITUATIONS
  | typeof BYSTANDER_SITUATIONS
  | typeof GRAY_SITUATIONS
  | typeof LIMIT_SITUATIONS
  | typeof SITUATIONS
  | typeof OPERATOR_SITUATIONS
  | typeof KEYSPACE_SITUATIONS
)[number];

/** Counts how many times a run reached each situation. */
export class Marks {
  readonly #counts = new Map<Situation, number>();

  hit(situation: Situation): void {
    this.#counts.set(situation, (this.#counts.get(situation) ?? 0) + 1);
  }

  get counts(): ReadonlyMap<Situation, number> {
    return this.#counts;
  }
}
