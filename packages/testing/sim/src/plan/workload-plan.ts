import type { Millis } from "@holdfast/base";
import type { Dice } from "../dice.ts";

/** The clients of a run. */
export interface WorkloadPlan {
  /** SDK clients that read and write keys. */
  readonly clients: number;
  /** Etcd clients's KV API. */
  readonly etcdClients: number;
  /** Concurrent calls of each SDK client. */
  readonly concurrency: number;
  readonly keys: number;
  /** The mean pause between two calls, in ms. Clients of leases and locks pause a quarter of it. */
  readonly thinkMs: Millis;
  /** The shortest timeout of a call, in ms. Most calls have ten times as much. */
  readonly timeoutMs: Millis;
  readonly readShare: number;
  readonly valueBytesMax: number;
  /** The mean time between two compactions, in ms. */
  readonly compactMs: Millis | undefined;
  readonly leaseClients: number;
  readonly lockClients: number;
  /**
   * SDK clients with transactions as functions, counters, a mirror and keys with a TTL. If there
   * are any, another client checks when keys expire.
   */
  readonly bankClients: number;
  /** The workers of each of two queues, which also get a producer. Absent: no queues. */
  readonly queueWorkers?: number;
  /** Watches of all keys. */
  readonly watchClients: number;
  /**
   * Users whose permissions change. If there are any, authentication is on, and all other clients
   * have the role `root`.
   */
  readonly users: number;
}

/** The user with the role `root`. */
export const ROOT = "root";

/** The user of the clients that may do everything; `undefined` while authentication is off. */
export function rootIn({ users }: WorkloadPlan): typeof ROOT | undefined {
  return users > 0 ? ROOT : undefined;
}

/**
 * Draws few kinds of clients, because some kinds hide bugs that others would find (decision 19).
 */
export function drawWorkload(dice: Dice): WorkloadPlan {
  const some = (share: number, max: number): number =>
    dice.chance(share) ? dice.between(1, max) : 0;
  const clients = some(0.8, 3);
  const etcdClients = some(0.5, 4);
  const leaseClients = some(0.5, 3);
  const lockClients = some(0.3, 3);
  const isUsed = clients + etcdClients + leaseClients + lockClients > 0;
  return {
    clients: isUsed ? clients : 1,
    etcdClients,
    leaseClients,
    lockClients,
    watchClients: some(0.9, 3),
    concurrency: dice.between(1, 3),
    keys: dice.between(3, 6),
    thinkMs: dice.logarithmic(500, 40_000),
    timeoutMs: dice.logarithmic(100, 2_000),
    readShare: dice.pick([0.2, 0.4, 0.7]),
    valueBytesMax: dice.pick([10, 200, 2_000]),
    compactMs: dice.chance(0.5) ? dice.logarithmic(1_000, 10_000) : undefined,
    users: 0,
    bankClients: 0,
  };
}
