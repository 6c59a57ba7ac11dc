import type {
  Compare,
  JobClaimOperation,
  Operation,
  OperationResult,
  TxnBranchOperation,
} from "@holdfast/protocol/commands";
import { type ByteString, type Revision, toByteString } from "@holdfast/protocol/runtime";
import { linkSignals } from "../base/abort-signals.ts";
import { invalidArgument, RequestError, rejected } from "../base/request-error.ts";
import { textOf } from "../calls/entry.ts";
import type { KeyPrefix } from "../calls/key-prefix.ts";
import { contains, spanOf } from "../calls/key-selector.ts";
import { failureError } from "../calls/operation-response.ts";
import { type Comparison, revisionCheck, toCompares } from "../calls/operations.ts";
import type { KnownRevision } from "./known-revision.ts";

/** Maximum attempts for a write that keeps racing with a compaction. */
const SENDS_MAX = 8;

export const CLAIM_LOST = "claim lost: its lease expired or its key was deleted";
export const CLAIM_RECOVERED =
  "claim lost: a recovery may have discarded writes that its holder observed";

/** The part of a lock or a leadership that its fence uses. */
export interface FencedClaim {
  readonly lease: {
    readonly id: bigint;
    readonly lost: AbortSignal;
    lose(why: string): void;
    checkTime(): void;
  };
  readonly key: Uint8Array;
  /** The key's create revision. It increases with each new holder. */
  readonly revision: Revision;
  readonly known: KnownRevision;
}

/** Returns a comparison that matches as long as the claim exists. */
export function guardOf({ key, revision, lease }: Omit<FencedClaim, "known">): Comparison {
  return { key: Uint8Array.from(key), createRevision: revision, lease: lease.id };
}

/** Makes the cluster reject writes once the claim of a lock or a job is lost (decision 77). */
export interface Fence {
  readonly lost: AbortSignal;
  /** The reason of {@link lost}, if it has fired. */
  readonly loss: RequestError | undefined;
  /** A write takes effect only if these match. */
  readonly compares: readonly Compare[];
  /** This fence, if it belongs to a lock or a leadership. */
  readonly lock: LockFence | undefined;
  /** Set while a write must also check the claim of a job. */
  readonly job: JobCheck | undefined;
  /** Fires {@link lost} if the lease's timer is overdue. */
  checkTime(): void;
  noteWrite(operation: Operation, sent: Promise<unknown>): void;
}

export interface JobCheck {
  operation(action: "check"): JobClaimOperation;
  isEndedBy(operation: Operation): boolean;
  /** Call this when the job's end is sent, with whether it commits. */
  noteEnd(outcome: Promise<boolean>): void;
  /**
   * Waits for the job's end if that is in flight. A check also fails after the end has committed.
   */
  hasFinished(): Promise<boolean>;
  lose(reason: RequestError): void;
}

export class LockFence implements Fence {
  readonly job: undefined = undefined;
  readonly lock: LockFence = this;
  /** Fires when the claim is lost, or that of the `store` through which it was acquired. */
  readonly lost: AbortSignal;
  readonly claim: FencedClaim;
  /** The claim's full key, so that it applies in every namespace. */
  readonly key: Uint8Array;
  readonly compares: readonly Compare[];
  /** Whether a range deletion leaves the claim's key. False below feature level 7. */
  readonly isSpared: boolean;
  readonly #clusterId: number;
  #openWrites = 0;
  #sharesLease = false;

  constructor(
    claim: FencedClaim,
    cluster: { readonly clusterId: number; readonly sparesClaims: boolean },
    prefix: KeyPrefix | undefined,
    outer: Fence | undefined,
  ) {
    this.claim = claim;
    this.#clusterId = cluster.clusterId;
    this.isSpared = cluster.sparesClaims;
    this.key = prefix?.key(claim.key) ?? claim.key;
    this.compares = toCompares({ ...guardOf(claim), key: this.key });
    this.lost =
      outer === undefined ? claim.lease.lost : linkSignals(outer.lost, claim.lease.lost).signal;
  }

  get loss(): RequestError | undefined {
    return this.lost.reason;
  }

  checkTime(): void {
    this.claim.lease.checkTime();
  }

  /**
   * Whether the holder must read its key before the release. The release would overtake a write
   * that the function has not awaited, and it cannot tell the claim's key from others of its lease.
   */
  get needsRead(): boolean {
    return this.#openWrites > 0 || this.#sharesLease;
  }

  noteWrite(operation: Operation, sent: Promise<unknown>): void {
    this.#sharesLease ||= attachesTo(this.claim.lease.id, operation);
    this.#openWrites++;
    const end = (): void => void this.#openWrites--;
    sent.then(end, end);
  }

  /** Whether the claim is still held, and has this full name. */
  holds(clusterId: number, name: ByteString): boolean {
    const key = toByteString(this.key);
    const own = key.slice(0, key.lastIndexOf("/"));
    return !this.lost.aborted && clusterId === this.#clusterId && own === name;
  }
}

function attachesTo(lease: bigint, operation: Operation | TxnBranchOperation): boolean {
  if (operation.kind !== "txn") return operation.kind === "put" && operation.lease === lease;
  return [...operation.success, ...operation.failure].some((inner) => attachesTo(lease, inner));
}

/** Returns each fence once: those of jobs first, and that of the newest lock last. */
export function allFences(...lists: (readonly Fence[])[]): readonly Fence[] {
  const order = ({ lock }: Fence): number => lock?.claim.revision ?? 0;
  return [...new Set(lists.flat())].sort((a, b) => order(a) - order(b));
}

/** @throws RequestError `INVALID_ARGUMENT` if the operation could delete the key of a claim */
export function checkDeletions(
  fences: readonly Fence[],
  operation: Operation | TxnBranchOperation,
): void {
  if (operation.kind === "txn")
    for (const inner of [...operation.success, ...operation.failure]) checkDeletions(fences, inner);
  if (operation.kind !== "delete-range") return;
  const own = fences
    .flatMap(({ lock }) => lock ?? [])
    .find(
      ({ key, isSpared }) =>
        !(isSpared && operation.sparesClaims) && contains(spanOf(operation), toByteString(key)),
    );
  if (own === undefined) return;
  throw invalidArgument(
    `this would delete ${JSON.stringify(textOf(own.key))}, the key of the enclosing lock or election; return from the function to release it, and below cluster version 7 keep its name outside the ranges that you delete`,
  );
}

/**
 * Sends a write that takes effect only while all claims exist.
 *
 * @param fences at least one
 * @throws RequestError `LEASE_LOST`, `INVALID_ARGUMENT`
 */
export async function writeFenced(
  fences: readonly Fence[],
  operation: Operation,
  send: (guarded: Operation) => Promise<OperationResult>,
): Promise<OperationResult> {
  const compares = fences.flatMap((fence) => fence.compares);
  const lock = fences.at(-1)?.lock;
  // The end of a job checks its claim itself, so alone it needs no transaction around it.
  const ending = fences.find(({ job }) => job?.isEndedBy(operation))?.job;
  const isBare = ending !== undefined && fences.length === 1;
  const unwrap = (result: OperationResult): OperationResult =>
    !isBare && result.kind === "txn" && result.succeeded
      ? (result.responses[0] as OperationResult)
      : result;
  const sendGuarded = async (writes: readonly TxnBranchOperation[]): Promise<OperationResult> => {
    const loss = lossOf(fences);
    if (loss !== undefined) throw fencedError(loss);
    const jobs = fences.flatMap(({ job }) => job ?? []);
    const success = [...writes, ...jobs.map((job) => job.operation("check"))];
    const sent = send(isBare ? operation : { kind: "txn", compares, success, failure: [] });
    for (const fence of fences) fence.noteWrite(operation, sent);
    ending?.noteEnd(sent.then((result) => isCommitted(unwrap(result))));
    const result = await sent;
    if (result.kind !== "failed" || result.failure.reason !== "claim-lost") return result;
    const finished = await Promise.all(jobs.map((job) => job.hasFinished()));
    if (finished.includes(true)) return sendGuarded(writes);
    const error = failureError(result.failure);
    // The result does not say which of several claims is lost.
    if (jobs.length === 1) jobs[0]?.lose(error);
    throw fencedError(error);
  };
  checkDeletions(fences, operation);
  if (lock !== undefined) return writeLocked(lock, operation as TxnBranchOperation, sendGuarded);
  return unwrap(await sendGuarded([operation as TxnBranchOperation]));
}

function isCommitted(result: OperationResult): boolean {
  // The result of a conflict is so small that a session always stores it.
  return result.kind === "txn" ? result.succeeded : result.kind === "answer-gone";
}

export function lossOf(fences: readonly Fence[]): RequestError | undefined {
  return fences.find((fence) => fence.loss !== undefined)?.loss;
}

/** Also detects a recovery, after which a lock's key may exist although its holder has lost it. */
async function writeLocked(
  { claim: { lease, known }, key }: LockFence,
  operation: TxnBranchOperation,
  sendGuarded: (writes: readonly TxnBranchOperation[]) => Promise<OperationResult>,
): Promise<OperationResult> {
  for (let sends = 1; ; sends++) {
    const before = known.beforeRequest();
    const success = [operation, revisionCheck(key, before.revision)];
    const result = await sendGuarded(success);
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
}

export function fencedError(cause: RequestError): RequestError {
  const message = `this write belongs to a function whose lock, leadership or job is no longer held (${cause.message}); await all writes inside the function, and set ttlSeconds higher than the longest pause. For a write that needs no lock, such as a cleanup, use store.unfenced((keys) => …), and write through keys`;
  return new RequestError({ ...rejected("LEASE_LOST", message), cause });
}

/** 0 unless a compaction has caused the result. */
function compactRevisionOf(result: OperationResult): number {
  const failure = result.kind === "failed" ? result.failure : undefined;
  return failure?.reason === "compacted" ? failure.compactRevision : 0;
}
