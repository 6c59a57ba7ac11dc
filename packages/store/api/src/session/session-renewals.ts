import type { Clock, Millis, Steps } from "@holdfast/base";
import type { Operation, OperationResult } from "@holdfast/protocol/commands";
import type { ReplicaApi, ReplicaCall } from "@holdfast/replica";
import type { ReplicaCalls } from "../call-context.ts";
import type { Identity } from "../identity.ts";

/**
 * A session that only renews leases still logs a batch at this interval, in ms. Otherwise the
 * cluster would expire it as idle (decision 29).
 */
const SESSION_REFRESH_MS: Millis = 300_000;

interface RenewalDeps {
  readonly clock: Clock;
  readonly replica: ReplicaApi;
  readonly calls: ReplicaCalls;
}

/**
 * Serves the lease renewals of one session stream like etcd keep-alives. Renewals are idempotent,
 * so they need no deduplication by the session (decision 13).
 */
export class SessionRenewals {
  readonly #deps: RenewalDeps;
  readonly #identity: Identity | undefined;
  #loggedAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(deps: RenewalDeps, identity: Identity | undefined) {
    this.#deps = deps;
    this.#identity = identity;
  }

  /** Call this when a batch of the session has been applied. */
  logged(): void {
    this.#loggedAt = this.#deps.clock.now();
  }

  /** The lease of each operation, if the batch may bypass the session. */
  leasesOf(operations: readonly Operation[]): readonly bigint[] | undefined {
    const ids: bigint[] = [];
    for (const operation of operations) {
      if (operation.kind !== "lease-renew" || operation.ids.length !== 1) return undefined;
      ids.push(...operation.ids);
    }
    return this.#deps.clock.now() - this.#loggedAt < SESSION_REFRESH_MS ? ids : undefined;
  }

  /** Resolves with `undefined` if a permission is missing: the log reports that per operation. */
  async renew(
    ids: readonly bigint[],
    call: ReplicaCall,
  ): Promise<readonly OperationResult[] | undefined> {
    const { replica } = this.#deps;
    if (replica.auth?.isEnabled === true && !(await this.#isPermitted(ids, call))) return undefined;
    const ttls = await Promise.all(ids.map((id) => replica.leases.renew(id, call)));
    const { revision } = replica.status();
    return ttls.map((ttl) => ({ kind: "lease-renew", revision, ttls: [ttl] }));
  }

  async #isPermitted(ids: readonly bigint[], { deadline }: ReplicaCall): Promise<boolean> {
    const { replica, calls, clock } = this.#deps;
    const timeoutMs = deadline - clock.now();
    const context = { timeoutMs, requireLeader: false, identity: this.#identity };
    try {
      await replica.read(noSteps, calls.read(context, false, { kind: "lease-renew", ids }));
      return true;
    } catch {
      return false;
    }
  }
}

function* noSteps(): Steps<void> {}
