import type { Cancel, Clock, EventLoop, HoldfastError, MemberId, Millis } from "@holdfast/base";
import { LEASE_IDS_MAX } from "@holdfast/protocol/commands";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { LeaseMessage } from "../ports/peer-messages.ts";
import type { PeerNetwork } from "../ports/peer-network.ts";
import type { ReplicaCall } from "../replica-api.ts";
import { NoLeaderError, OverloadedError, RequestTimedOutError } from "../replica-errors.ts";
import type { LeaseKeeper } from "./lease-keeper.ts";

export interface TimeToLiveRequestsParts {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly core: Pick<CoreLoop, "leader">;
  readonly network: Pick<PeerNetwork, "send">;
  readonly keeper: Pick<LeaseKeeper, "remainingMs">;
  /** The time after which a request without a response is repeated, in ms. */
  readonly answerMs: Millis;
  /** Whether the lease exists in the applied state of this member. */
  exists(id: bigint): boolean;
}

/** The maximum number of callers that wait for the remaining time of a lease. */
export const TIME_TO_LIVE_REQUESTS_MAX = 4096;
/** The pause before a request is repeated, in ms. */
const RETRY_MS = 100;

interface Caller {
  readonly id: bigint;
  /** Called with `undefined` if the leader did not respond or does not know. */
  settle(remainingMs: Millis | undefined): void;
}

interface PendingRequest {
  readonly to: MemberId;
  readonly callers: readonly Caller[];
  readonly cancel: Cancel;
}

/**
 * Requests the remaining time of leases from the leader, because only the leader knows it. The
 * requests of an event-loop iteration form one message. Lost requests are repeated; they change
 * nothing.
 */
export class TimeToLiveRequests {
  readonly #parts: TimeToLiveRequestsParts;
  readonly #pending = new Map<number, PendingRequest>();
  #unsent: Caller[] = [];
  #waiting = 0;
  #lastId = 0;
  #failure: HoldfastError | undefined;

  constructor(parts: TimeToLiveRequestsParts) {
    this.#parts = parts;
  }

  /** Resolves with the remaining time in ms; `undefined` if the lease does not exist. */
  async remainingMs(id: bigint, call: ReplicaCall): Promise<Millis | undefined> {
    if (this.#waiting >= TIME_TO_LIVE_REQUESTS_MAX) {
      throw new OverloadedError(
        `${TIME_TO_LIVE_REQUESTS_MAX} requests for the time to live of leases are already waiting`,
      );
    }
    this.#waiting++;
    try {
      return await this.#requestUntilKnown(id, call);
    } finally {
      this.#waiting--;
    }
  }

  received(message: LeaseMessage): void {
    if (message.kind === "lease-response") {
      const request = this.#pending.get(message.id);
      if (request?.to === message.from) this.#settle(message.id, request, message.remainingMs);
      return;
    }
    const { self, keeper, network } = this.#parts;
    const { from, id, leases } = message;
    const times = leases.map((lease) => keeper.remainingMs(lease));
    const remainingMs = times.every((one) => one !== undefined) ? times.map(Math.floor) : undefined;
    network.send(from, [{ kind: "lease-response", from: self, id, remainingMs }]);
  }

  disconnected(peer: MemberId): void {
    for (const [id, request] of this.#pending) {
      if (request.to === peer) this.#settle(id, request, undefined);
    }
  }

  failAll(failure: HoldfastError): void {
    this.#failure = failure;
    for (const [id, request] of this.#pending) this.#settle(id, request, undefined);
    for (const { settle } of this.#unsent.splice(0)) settle(undefined);
  }

  async #requestUntilKnown(id: bigint, call: ReplicaCall): Promise<Millis | undefined> {
    const { core, clock } = this.#parts;
    for (;;) {
      if (call.requireLeader === true && core.leader === undefined) {
        throw new NoLeaderError("no leader is known");
      }
      const remainingMs = await this.#request(id);
      if (remainingMs !== undefined && remainingMs >= 0) return remainingMs;
      // If the lease exists here but not on the leader, this member or the leader is behind.
      if (remainingMs !== undefined && !this.#parts.exists(id)) return undefined;
      if (this.#failure !== undefined) throw this.#failure;
      if (clock.now() + RETRY_MS >= call.deadline) {
        throw new RequestTimedOutError(
          "no leader returned the remaining time of the lease in time",
          "not-applied",
        );
      }
      await new Promise<void>((resume) => void clock.timer(RETRY_MS, resume));
    }
  }

  #request(id: bigint): Promise<Millis | undefined> {
    const { self, eventLoop, core, keeper } = this.#parts;
    const { leader } = core;
    if (leader === undefined || leader === self) return Promise.resolve(keeper.remainingMs(id));
    return new Promise((settle) => {
      if (this.#unsent.length === 0) eventLoop.defer(() => this.#flush());
      this.#unsent.push({ id, settle });
    });
  }

  #flush(): void {
    const { self, clock, answerMs, core, network } = this.#parts;
    const to = core.leader;
    const unsent = this.#unsent.splice(0);
    for (let at = 0; at < unsent.length; at += LEASE_IDS_MAX) {
      const callers = unsent.slice(at, at + LEASE_IDS_MAX);
      if (to === undefined || to === self) {
        for (const { settle } of callers) settle(undefined);
        continue;
      }
      this.#lastId++;
      const id = this.#lastId;
      const cancel = clock.timer(answerMs, () => {
        const request = this.#pending.get(id);
        if (request !== undefined) this.#settle(id, request, undefined);
      });
      this.#pending.set(id, { to, callers, cancel });
      const leases = callers.map((one) => one.id);
      network.send(to, [{ kind: "lease-request", from: self, id, leases }]);
    }
  }

  #settle(
    id: number,
    { callers, cancel }: PendingRequest,
    times: readonly Millis[] | undefined,
  ): void {
    this.#pending.delete(id);
    cancel();
    for (const [at, { settle }] of callers.entries()) settle(times?.[at]);
  }
}
