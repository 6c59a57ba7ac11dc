import type { Cancel, HoldfastError, Millis } from "@holdfast/base";
import { LEASE_IDS_MAX } from "@holdfast/protocol/commands";
import type { CoreLoop } from "../consensus/core-loop.ts";
import { LeaderMonitor } from "../leader-monitor.ts";
import type { MemberContext } from "../member-context.ts";
import type { NodeSession } from "../propose/node-session.ts";
import type { ReplicaCall } from "../replica-api.ts";
import { OverloadedError, RequestTimedOutError } from "../replica-errors.ts";
import type { LeaderRenewals } from "./leader-renewals.ts";

/**
 * The longest time that renewals wait for the result of earlier ones, in ms. They then share one
 * request (decision 13).
 */
const GATHER_MS_MAX: Millis = 50;
/** The maximum number of times that renewals are proposed if their result is lost. */
const ATTEMPTS = 3;
/** The maximum number of renewals without a result. */
export const RENEWALS_PENDING_MAX = 65_536;

interface Caller {
  readonly call: ReplicaCall;
  resolve(ttlSeconds: number): void;
  reject(failure: unknown): void;
}

/** Callers by the lease that they renew. */
type Renewals = readonly (readonly [bigint, readonly Caller[]])[];

/**
 * Renews leases for the clients of this node: in the leader's memory if possible, or else through
 * the log. Renewals are batched, but wait only while others are in flight.
 */
export class LeaseRenewals {
  readonly #context: MemberContext;
  readonly #session: Pick<NodeSession, "propose">;
  readonly #leader: Pick<LeaderRenewals, "renew">;
  readonly #leaderMonitor: LeaderMonitor;
  #gathered = new Map<bigint, Caller[]>();
  #pending = 0;
  /** The number of batches without a result. */
  #inFlight = 0;
  #isDeferred = false;
  #cancel: Cancel | undefined;
  #failure: HoldfastError | undefined;

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "leader">,
    session: Pick<NodeSession, "propose">,
    leader: Pick<LeaderRenewals, "renew">,
  ) {
    const { clock, electionTimeoutMs } = context;
    this.#context = context;
    this.#session = session;
    this.#leader = leader;
    this.#leaderMonitor = new LeaderMonitor(
      clock,
      () => electionTimeoutMs,
      () => core.leader !== undefined,
    );
  }

  /**
   * Resolves with the new TTL in seconds; 0 if the lease does not exist. A call that
   * requires a leader fails when none has been known for some time.
   */
  renew(id: bigint, call: ReplicaCall): Promise<number> {
    // No lease has the id 0: in a put it means "no lease".
    if (id === 0n) return Promise.resolve(0);
    if (this.#pending >= RENEWALS_PENDING_MAX) {
      return Promise.reject(
        new OverloadedError(`${RENEWALS_PENDING_MAX} renewals are already queued`),
      );
    }
    this.#pending++;
    let stopWatching = (): void => undefined;
    return new Promise<number>((resolve, reject) => {
      if (call.requireLeader === true) stopWatching = this.#leaderMonitor.watch(reject);
      const callers = this.#gathered.get(id);
      const caller = { call, resolve, reject };
      if (callers === undefined) this.#gathered.set(id, [caller]);
      else callers.push(caller);
      this.#schedule();
    }).finally(() => {
      stopWatching();
      this.#pending--;
    });
  }

  /** Fails the renewals that are not proposed yet. The session fails the others. */
  failAll(failure: HoldfastError): void {
    this.#failure = failure;
    this.#leaderMonitor.stop();
    for (const callers of this.#take().values()) {
      for (const { reject } of callers) reject(failure);
    }
  }

  #schedule(): void {
    if (this.#isDeferred || this.#gathered.size === 0) return;
    const { clock, eventLoop } = this.#context;
    if (this.#inFlight > 0) {
      this.#cancel ??= clock.timer(GATHER_MS_MAX, () => this.#send());
      return;
    }
    this.#isDeferred = true;
    eventLoop.defer(() => {
      this.#isDeferred = false;
      this.#send();
    });
  }

  #take(): Map<bigint, Caller[]> {
    this.#cancel?.();
    this.#cancel = undefined;
    const gathered = this.#gathered;
    this.#gathered = new Map();
    return gathered;
  }

  #send(): void {
    const renewals = [...this.#take()];
    for (let at = 0; at < renewals.length; at += LEASE_IDS_MAX) {
      void this.#renewAll(renewals.slice(at, at + LEASE_IDS_MAX));
    }
  }

  async #renewAll(renewals: Renewals): Promise<void> {
    this.#inFlight++;
    const ttls = await this.#leader.renew(renewals.map(([id]) => id));
    for (const [index, [, callers]] of renewals.entries()) {
      const ttlSeconds = ttls[index];
      if (ttlSeconds) for (const { resolve } of callers) resolve(ttlSeconds);
    }
    const remaining = renewals.filter((_, index) => !ttls[index]);
    if (remaining.length > 0) await this.#renewInLog(remaining);
    this.#inFlight--;
    this.#schedule();
  }

  async #renewInLog(renewals: Renewals): Promise<void> {
    try {
      const ttls = await this.#propose(renewals);
      for (const [index, [, callers]] of renewals.entries()) {
        for (const { resolve } of callers) resolve(ttls[index] ?? 0);
      }
    } catch (error) {
      for (const [, callers] of renewals) for (const { reject } of callers) reject(error);
    }
  }

  async #propose(renewals: Renewals): Promise<readonly number[]> {
    if (this.#failure !== undefined) throw this.#failure;
    const { clock } = this.#context;
    const ids = renewals.map(([id]) => id);
    let deadline = 0;
    for (const [, callers] of renewals) {
      for (const { call } of callers) deadline = Math.max(deadline, call.deadline);
    }
    // If the state machine has already dropped the result, renew again: that is harmless.
    for (let attempt = 0; attempt < ATTEMPTS && clock.now() < deadline; attempt++) {
      const result = await this.#session.propose({ kind: "lease-renew", ids }, { deadline });
      if (result.kind === "lease-renew") return result.ttls;
    }
    throw new RequestTimedOutError("this node received no result for the renewal", "unknown");
  }
}
