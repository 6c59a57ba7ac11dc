import type { Revision } from "@holdfast/protocol/runtime";
import { type Comparison, onlyBelow } from "../calls/operations.ts";
import { guardOf } from "../functions/fence.ts";
import type { Claim } from "./claim.ts";

/** The claim at the head of a queue: the base class of {@link Lock} and `Leadership`. */
export abstract class HeldClaim implements AsyncDisposable {
  protected readonly claim: Claim;

  constructor(claim: Claim) {
    this.claim = claim;
  }

  /** The key `<name>/<lease in hex>`, which exists as long as the claim does. */
  get key(): Uint8Array {
    return Uint8Array.from(this.claim.key);
  }

  /**
   * A fencing token: it increases with each new holder. Reject requests with a token lower than the
   * highest one seen.
   */
  get token(): Revision {
    return this.claim.revision;
  }

  /** Aborted when the lease may have expired, or the key was deleted. */
  get lost(): AbortSignal {
    return this.claim.lease.lost;
  }

  /** A comparison for `txn` in the claim's namespace, which fails once the claim is lost. */
  get guard(): Comparison {
    return onlyBelow(this.claim.prefix, guardOf(this.claim));
  }

  /** Stops renewing the lease without revoking it, as if this process had died. */
  abandon(): void {
    this.claim.lease.abandon();
  }

  /** Releases the claim to the next one in the queue. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.claim.lease.revoke();
  }
}

/**
 * A lock that is held until it is released or lost.
 *
 * A lock alone does not exclude an old holder whose process was paused for longer than its lease.
 * Send {@link token} with each access to the protected resource, or write in transactions with
 * {@link guard}, and stop when {@link lost} fires.
 */
export class Lock extends HeldClaim {
  /** Releases the lock, so that the next caller gets it. */
  release(): Promise<void> {
    return this[Symbol.asyncDispose]();
  }
}
