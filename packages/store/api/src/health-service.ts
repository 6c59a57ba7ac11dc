import { HoldfastError } from "@holdfast/base";
import type { ReplicaApi } from "@holdfast/replica";
import { noSteps, type ReplicaCalls } from "./call-context.ts";
import { alarmsKnownTo } from "./maintenance-service.ts";

/** A description of the problem; `undefined` if there is none. */
export type HealthFinding = string | undefined;

/** The default timeout of a read, in ms. */
const CHECK_MS = 5_000;

/**
 * Health checks for load balancers, operators and clients. Each returns the problem that it found.
 */
export class HealthService {
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;

  constructor(replica: ReplicaApi, calls: ReplicaCalls) {
    this.#replica = replica;
    this.#calls = calls;
  }

  /** Checks that the replica has not stopped. */
  checkRunning(): HealthFinding {
    const { role, notServingReason } = this.#replica.status();
    return role === "stopped" ? (notServingReason ?? "the replica has stopped") : undefined;
  }

  checkLeader(): HealthFinding {
    const { leader, notServingReason } = this.#replica.status();
    if (leader !== undefined) return undefined;
    return notServingReason === undefined
      ? "RAFT NO LEADER"
      : `RAFT NO LEADER: ${notServingReason}`;
  }

  /** Checks that there is no alarm, except those in `excluded`. The texts are etcd's. */
  checkAlarms(excluded: readonly string[] = []): HealthFinding {
    const status = this.#replica.status();
    const named = alarmsKnownTo(status).map(({ kind }) => kind.toUpperCase());
    const [first] = named.filter((name) => !excluded.includes(name)).sort();
    if (first === undefined) return undefined;
    const why = first === "NOSPACE" ? status.diskFullReason : undefined;
    return why === undefined ? `ALARM ${first}` : `ALARM ${first}: ${why}`;
  }

  checkAuthentication(): HealthFinding {
    return this.#replica.auth?.isEnabled ? undefined : "authentication is disabled";
  }

  checkVoter(): HealthFinding {
    const { role } = this.#replica.status();
    return role === "learner" || role === "uninitialized" ? `this member is ${role}` : undefined;
  }

  /**
   * Fails only if a restart may help: a replica that should serve cannot read. A restart would
   * delay a replica that opens, joins or is rebuilt, and does not bring back a removed one.
   */
  async checkAlive(): Promise<HealthFinding> {
    const { role, hasJoined } = this.#replica.status();
    return hasJoined && role !== "stopped" ? this.checkReads({ linearizable: false }) : undefined;
  }

  /** Checks that reads work. A linearizable read needs a quorum. */
  async checkReads(options: {
    readonly linearizable: boolean;
    readonly timeoutMs?: number;
  }): Promise<HealthFinding> {
    try {
      const context = {
        timeoutMs: options.timeoutMs ?? CHECK_MS,
        requireLeader: options.linearizable,
      };
      if (options.linearizable) await this.#replica.barrier(this.#calls.call(context));
      else await this.#replica.read(noSteps, this.#calls.read(context, false, undefined));
      // A quorum of the other voters confirms reads without this member's disk.
      const { walPendingMs, electionTimeoutMs } = this.#replica.status();
      if (!options.linearizable || walPendingMs < 2 * electionTimeoutMs) return undefined;
      return `DISK STALL: a WAL write has been blocked for ${Math.round(walPendingMs)} ms`;
    } catch (error) {
      if (error instanceof HoldfastError) return `RANGE ERROR: ${error.message}`;
      throw error;
    }
  }
}
