import type {
  Compare,
  Operation,
  OperationResult,
  TxnBranchOperation,
} from "@holdfast/protocol/commands";
import { type ByteString, toByteString } from "@holdfast/protocol/runtime";
import { linkSignals } from "../abort-signals.ts";
import { textOf } from "../keys/entry.ts";
import type { KeyPrefix } from "../keys/key-prefix.ts";
import { contains, spanOf } from "../keys/key-selector.ts";
import { revisionCheck, toTxn } from "../keys/operations.ts";
import { invalidArgument, RequestError, rejected } from "../request-error.ts";
import { CLAIM_LOST, CLAIM_RECOVERED, type Claim, guardOf } from "./claim.ts";

/** Maximum attempts for a write that keeps racing with a compaction. */
const SENDS_MAX = 8;

/** Tracks which `withLock` functions enclose the current call. */
export interface HolderContext {
  current(): readonly Fence[];
  run<Result>(fence: Fence, run: () => Result | Promise<Result>): Promise<Result>;
}

/** Makes the cluster reject writes once a claim is lost (decision 77). */
export class Fence {
  /** Fires when this claim or an enclosing one is lost. */
  readonly lost: AbortSignal;
  readonly #claim: Claim;
  readonly #clusterId: number;
  /** The claim's full key. */
  readonly #key: Uint8Array;
  /** With full keys, so that they apply in every namespace. */
  readonly #compares: readonly Compare[];

  constructor(
    claim: Claim,
    clusterId: number,
    prefix: KeyPrefix | undefined,
    outer: Fence | undefined,
  ) {
    const guard = toTxn({ compare: [guardOf(claim)] });
    const { compares } = prefix?.operation(guard) ?? guard;
    this.#claim = claim;
    this.#clusterId = clusterId;
    this.#key = prefix?.key(claim.key) ?? claim.key;
    this.#compares = outer === undefined ? compares : [...outer.#compares, ...compares];
    this.lost =
      outer === undefined ? claim.lease.lost : linkSignals(outer.lost, claim.lease.lost).signal;
  }

  /** The number of transaction operations that the fence uses. */
  get operations(): number {
    return this.#compares.length;
  }

  /** Whether this claim or an enclosing one has this full name. */
  holds(clusterId: number, name: ByteString): boolean {
    const keys = this.#compares.map(({ key }) => toByteString(key));
    return (
      clusterId === this.#clusterId &&
      keys.some((key) => key.slice(0, key.lastIndexOf("/")) === name)
    );
  }

  /** @throws RequestError `INVALID_ARGUMENT` if the operation could delete the key of a claim */
  checkDeletions(operation: Operation | TxnBranchOperation): void {
    if (operation.kind === "txn")
      for (const inner of [...operation.success, ...operation.failure]) this.checkDeletions(inner);
    if (operation.kind !== "delete-range") return;
    const own = this.#compares.find(({ key }) => contains(spanOf(operation), toByteString(key)));
    if (own === undefined) return;
    throw invalidArgument(
      `the delete range includes ${JSON.stringify(textOf(own.key))}, the key of the enclosing lock or election; use a name outside the range, such as one under "locks/"`,
    );
  }

  /** @throws RequestError `LEASE_LOST`, `INVALID_ARGUMENT` */
  async write(
    operation: Operation,
    send: (guarded: Operation) => Promise<OperationResult>,
  ): Promise<OperationResult> {
    const { lease, known } = this.#claim;
    this.checkDeletions(operation);
    for (let sends = 1; !this.lost.aborted; sends++) {
      const before = known.beforeRequest();
      const success = [operation as TxnBranchOperation, revisionCheck(this.#key, before.revision)];
      const result = await send({ kind: "txn", compares: this.#compares, success, failure: [] });
      if (result.kind === "txn" && result.succeeded) {
        before.continuesTo(result.revision);
        return result.responses[0] as OperationResult;
      }
      // The result of a failed comparison is so small that a session always stores it.
      if (result.kind === "txn") lease.lose(CLAIM_LOST);
      else if (compactRevisionOf(result) <= before.revision) return result;
      else if (before.jumpsTo(result.revision)) lease.lose(CLAIM_RECOVERED);
      else if (sends === SENDS_MAX) return result;
      else before.continuesTo(result.revision);
    }
    const cause = this.lost.reason as RequestError;
    const message = `this store can no longer write, because its lock or leadership is no longer held (${cause.message}); await all writes inside the function, and set ttlSeconds higher than the longest pause`;
    throw new RequestError({ ...rejected("LEASE_LOST", message), cause });
  }
}

/** 0 unless a compaction has caused the result. */
function compactRevisionOf(result: OperationResult): number {
  const failure = result.kind === "failed" ? result.failure : undefined;
  return failure?.reason === "compacted" ? failure.compactRevision : 0;
}
