import type { Cancel, HoldfastError, Millis } from "@holdfast/base";
import { LEASE_IDS_MAX } from "@holdfast/protocol/commands";
import type { CoreLoop } from "../consensus/core-loop.ts";
import { LeaderMonitor } from "../leader-monitor.ts";
import type { MemberContext } from "../member-context.ts";
import type { NodeSession } from "../propose/node-session.ts";
import type { ReplicaCall } from "../replica-api.ts";
import { OverloadedError, RequestTimedOutError } from "../replica-errors.ts";

/** The minimum time between two entries with renewals, in ms. Renewals that arrive meanwhile share the next entry (decision 13). */
const GATHER_MS: Millis = 50;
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

/** Renews leases for the clients of this node, many with one log entry. The first one after a pause is proposed at once. */
export class LeaseRenewals {
  readonly #context: MemberContext;
  readonly #session: Pick<NodeSession, "propose">;
  readonly #leaderMonitor: LeaderMonitor;
  #gathered = new Map<bigint, Caller[]>();
  #pending = 0;
  #sentAt: Millis = Number.NEGATIVE_INFINITY;
  #cancel: Cancel | undefined;

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "leader">,
    session: Pick<NodeSession, "propose">,
  ) {
    const { clock, electionTimeoutMs } = context;
    this.#context = context;
    this.#session = session;
    this.#leaderMonitor = new LeaderMonitor(
      clock,
      () => electionTimeoutMs,
      () => core.leader !== undefined,
    );
  }

  /**
   * Resolves with the new time to live in seconds; 0 if the lease does not exist. A call that requires
   * a leader fails when none has been known for some time.
   */
  renew(id: bigint, call: ReplicaCall): Promise<number> {
    // No lease has the id 0: in a put it means "no lease".
    if (id === 0n) return Promise.resolve(0);
    if (this.#pending >= RENEWALS_PENDING_MAX) {
      return Promise.reject(
        new OverloadedError(`${RENEWALS_PENDING_MAX} renewals are already waiting`),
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
    this.#leaderMonitor.stop();
    this.#cancel?.();
    this.#cancel = undefined;
    for (const callers of this.#take().values()) {
      for (const { reject } of callers) reject(failure);
    }
  }

  #schedule(): void {
    if (this.#cancel !== undefined) return;
    const { clock } = this.#context;
    const waitMs = Math.max(0, this.#sentAt + GATHER_MS - clock.now());
    this.#cancel = clock.timer(waitMs, () => {
      this.#cancel = undefined;
      this.#sentAt = clock.now();
      this.#send([...this.#take()]);
    });
  }

  #take(): Map<bigint, Caller[]> {
    const gathered = this.#gathered;
    this.#gathered = new Map();
    return gathered;
  }

  #send(renewals: Renewals): void {
    for (let at = 0; at < renewals.length; at += LEASE_IDS_MAX) {
      const part = renewals.slice(at, at + LEASE_IDS_MAX);
      this.#propose(part).then(
        (ttls) => {
          for (const [index, [, callers]] of part.entries()) {
            for (const { resolve } of callers) resolve(ttls[index] ?? 0);
          }
        },
        (failure) => {
          for (const [, callers] of part) for (const { reject } of callers) reject(failure);
        },
      );
    }
  }

  async #propose(renewals: Renewals): Promise<readonly number[]> {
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
