import {
  claimId,
  localClaimId,
  type Operation,
  type OperationResult,
} from "@holdfast/protocol/commands";
import { continuousOf } from "@holdfast/protocol/runtime";
import { closedError, type RequestError } from "../base/request-error.ts";
import { same } from "../calls/call.ts";
import { resultError } from "../calls/operation-response.ts";
import { toTtlSeconds } from "../calls/operations.ts";
import type { Connection } from "../connection/connection.ts";
import {
  LEASE_TTL_SECONDS,
  Lease,
  type LeaseDeps,
  type LeaseOptions,
  randomLeaseId,
  toRevoke,
  toUnsharedLeaseId,
} from "./lease.ts";

/** The leases that a client renews. */
export class ClientLeases {
  readonly #connection: Connection;
  /** Each with what happens to it when the client closes. */
  readonly #open = new Map<Lease, "abandon" | "revoke">();
  /** The lease ids of claims whose grant has no result yet. */
  readonly #pendingClaims = new Set<bigint>();

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  newClaimId(): bigint {
    const { isLocal, deps } = this.#connection;
    return (isLocal ? localClaimId : claimId)(deps.random);
  }

  async grant(options: LeaseOptions, atClose: "abandon" | "revoke"): Promise<Lease> {
    const connection = this.#connection;
    const { random } = connection.deps;
    // A store's only member is suspended with this process, so its leases do not run out meanwhile.
    const clock = connection.isLocal ? connection.deps.clock : continuousOf(connection.deps.clock);
    const ttlSeconds = toTtlSeconds(options.ttlSeconds ?? LEASE_TTL_SECONDS);
    const id =
      options.id === undefined ? randomLeaseId(random) : toUnsharedLeaseId(options.id, "grant");
    const requestedAt = clock.now();
    const { signal } = options;
    const terms = signal === undefined ? {} : { signal };
    const write: LeaseDeps["write"] = (operation, timeoutMs) =>
      connection.writeUntraced(operation, { timeoutMs, priority: "critical" });
    let granted: OperationResult;
    try {
      if (atClose === "revoke") this.#pendingClaims.add(id);
      granted = await connection.write({ kind: "lease-grant", id, ttlSeconds }, terms, same);
    } catch (error) {
      // The claim's key may be in its queue. If the revocation fails too, the lease expires.
      if (atClose === "revoke" && (error as RequestError).outcome !== "not-applied")
        write(toRevoke(id), connection.timeoutMs).catch(() => undefined);
      throw error;
    } finally {
      this.#pendingClaims.delete(id);
    }
    if (granted.kind !== "lease-grant") throw resultError(granted, "lease-grant");
    // The client was closed while the reply was in flight: nobody would stop the renewals.
    if (connection.isClosed) throw closedError("applied");
    const lease: Lease = new Lease(
      { id, ttlSeconds, requestedAt },
      {
        clock,
        write,
        emit: connection.functions.share(),
        checkWrite: () => connection.checkWrite(),
        closed: (ended) => void this.#open.delete(ended),
      },
    );
    this.#open.set(lease, atClose);
    return lease;
  }

  /** The writes that release the client's locks and leaderships when it closes. */
  revocations(): Operation[] {
    const claims = [...this.#open].filter(([, atClose]) => atClose === "revoke");
    return [...claims.map(([{ id }]) => id), ...this.#pendingClaims].map(toRevoke);
  }

  abandon(why: string): void {
    for (const lease of [...this.#open.keys()]) lease.abandon(why);
  }
}
