import type {
  Compare,
  Operation,
  OperationResult,
  TxnBranchOperation,
} from "@holdfast/protocol/commands";
import type { KeyPrefix } from "../key-prefix.ts";
import type { Lease } from "../lease.ts";
import { toTxn } from "../operations.ts";
import { RequestError, refused } from "../request-error.ts";
import { CLAIM_LOST, type Claim, guardOf } from "./claim.ts";

/** Makes the cluster refuse writes once a claim is lost (decision 77). */
export class Fence {
  /** Fires when this claim or an enclosing one is lost. */
  readonly lost: AbortSignal;
  readonly #lease: Lease;
  /** With whole keys, so that they hold in every namespace. */
  readonly #compares: readonly Compare[];

  constructor(claim: Claim, prefix: KeyPrefix | undefined, outer: Fence | undefined) {
    const guard = toTxn({ compare: [guardOf(claim)] });
    const { compares } = prefix?.operation(guard) ?? guard;
    this.#lease = claim.lease;
    this.#compares = outer === undefined ? compares : [...outer.#compares, ...compares];
    this.lost =
      outer === undefined ? claim.lease.lost : AbortSignal.any([outer.lost, claim.lease.lost]);
  }

  /** @throws RequestError `LEASE_LOST` */
  guarded(operation: Operation): Operation {
    if (this.lost.aborted) throw this.#error();
    return {
      kind: "txn",
      compares: this.#compares,
      success: [operation as TxnBranchOperation],
      failure: [],
    };
  }

  /** @throws RequestError `LEASE_LOST` */
  resultOf(result: OperationResult): OperationResult {
    // The result of a failed comparison is so small that a session always stores it.
    if (result.kind !== "txn") return result;
    if (result.succeeded) return result.responses[0] as OperationResult;
    this.#lease.lose(CLAIM_LOST);
    throw this.#error();
  }

  #error(): RequestError {
    const cause = this.lost.reason as RequestError;
    const message = `this store may no longer write, because its lock or leadership has ended (${cause.message}); await all writes inside the function, and choose a ttlSeconds above the longest pause`;
    return new RequestError({ ...refused("LEASE_LOST", message), cause });
  }
}
