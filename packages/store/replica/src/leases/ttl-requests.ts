import type { Clock, EventLoop, HoldfastError, MemberId, Millis } from "@holdfast/base";
import { LEASE_IDS_MAX } from "@holdfast/protocol/commands";
import { z } from "zod";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { PeerRequests } from "../peers/peer-requests.ts";
import { COUNT, type PeerRequest } from "../peers/request-declaration.ts";
import type { ReplicaCall } from "../replica-api.ts";
import { NoLeaderError, OverloadedError, RequestTimedOutError } from "../replica-errors.ts";
import type { LeaseKeeper } from "./lease-keeper.ts";

export interface TtlRequestsDeps {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly core: Pick<CoreLoop, "leader">;
  readonly requests: PeerRequests;
  readonly keeper: Pick<LeaseKeeper, "remainingMs">;
  /** The time after which a request without a response is repeated, in ms. */
  readonly answerMs: Millis;
  /** Whether the lease exists in the applied state of this member. */
  exists(id: bigint): boolean;
}

/** The maximum number of callers that wait for the remaining time of a lease. */
export const PENDING_TTL_REQUESTS_MAX = 4096;
/** The pause before a request is repeated, in ms. */
const RETRY_MS = 100;

interface Caller {
  readonly id: bigint;
  /** Called with `undefined` if the leader did not respond or does not know. */
  settle(remainingMs: Millis | undefined): void;
}

/**
 * The response has the remaining ms of each lease, or -1 if it does not exist; `undefined` if the
 * member does not know.
 */
export const LEASE_TIMES: PeerRequest<readonly bigint[], readonly Millis[] | undefined> = {
  name: "lease-times",
  request: z.array(z.bigint()).max(LEASE_IDS_MAX),
  response: z.array(z.union([COUNT, z.literal(-1)])).optional(),
};

/**
 * Requests the remaining time of leases from the leader, because only the leader knows it. The
 * requests of an event-loop iteration form one message. Lost requests are repeated; they change
 * nothing.
 */
export class TtlRequests {
  readonly #deps: TtlRequestsDeps;
  #unsent: Caller[] = [];
  #waiting = 0;
  #failure: HoldfastError | undefined;

  constructor(deps: TtlRequestsDeps) {
    this.#deps = deps;
    deps.requests.handle(LEASE_TIMES, (leases) => {
      const times = leases.map((lease) => deps.keeper.remainingMs(lease));
      return times.every((one) => one !== undefined) ? times.map(Math.floor) : undefined;
    });
  }

  /** Resolves with the remaining time in ms; `undefined` if the lease does not exist. */
  async remainingMs(id: bigint, call: ReplicaCall): Promise<Millis | undefined> {
    if (this.#waiting >= PENDING_TTL_REQUESTS_MAX) {
      throw new OverloadedError(
        `${PENDING_TTL_REQUESTS_MAX} lease TTL requests are already queued`,
      );
    }
    this.#waiting++;
    try {
      return await this.#requestUntilKnown(id, call);
    } finally {
      this.#waiting--;
    }
  }

  failAll(failure: HoldfastError): void {
    this.#failure = failure;
    for (const { settle } of this.#unsent.splice(0)) settle(undefined);
  }

  async #requestUntilKnown(id: bigint, call: ReplicaCall): Promise<Millis | undefined> {
    const { core, clock } = this.#deps;
    for (;;) {
      if (call.requireLeader === true && core.leader === undefined) {
        throw new NoLeaderError("no leader is known");
      }
      const remainingMs = await this.#request(id);
      if (remainingMs !== undefined && remainingMs >= 0) return remainingMs;
      // If the lease exists here but not on the leader, this member or the leader is behind.
      if (remainingMs !== undefined && !this.#deps.exists(id)) return undefined;
      if (this.#failure !== undefined) throw this.#failure;
      if (clock.now() + RETRY_MS >= call.deadline) {
        throw new RequestTimedOutError(
          "timed out waiting for a leader to return the lease's remaining TTL",
          "not-applied",
        );
      }
      await new Promise<void>((resume) => void clock.timer(RETRY_MS, resume));
    }
  }

  #request(id: bigint): Promise<Millis | undefined> {
    const { self, eventLoop, core, keeper } = this.#deps;
    const { leader } = core;
    if (leader === undefined || leader === self) return Promise.resolve(keeper.remainingMs(id));
    return new Promise((settle) => {
      if (this.#unsent.length === 0) eventLoop.defer(() => this.#flush());
      this.#unsent.push({ id, settle });
    });
  }

  #flush(): void {
    while (this.#unsent.length > 0) void this.#askLeader(this.#unsent.splice(0, LEASE_IDS_MAX));
  }

  async #askLeader(callers: readonly Caller[]): Promise<void> {
    const { core, requests, answerMs } = this.#deps;
    const leases = callers.map(({ id }) => id);
    const times =
      core.leader === undefined
        ? undefined
        : await requests.request(core.leader, LEASE_TIMES, leases, answerMs).catch(() => undefined);
    for (const [at, { settle }] of callers.entries()) settle(times?.[at]);
  }
}
