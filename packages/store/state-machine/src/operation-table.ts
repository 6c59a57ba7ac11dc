import type { AlarmKind, ApplyFailure, Operation } from "@holdfast/protocol/commands";
import { type Access, type Read, rangeOfKey } from "./auth/access.ts";
import { isClaim } from "./leases/claims.ts";
import type { OperationRules } from "./operation-rules.ts";
import { ALARM } from "./operations/alarm.ts";
import { AUTH } from "./operations/auth.ts";
import { COMPACT } from "./operations/compact.ts";
import { DELETE_RANGE } from "./operations/delete-range.ts";
import { EXPIRE_DUE } from "./operations/expire-due.ts";
import { EXPIRE_KEYS } from "./operations/expire-keys.ts";
import { JOB_ADD } from "./operations/job-add.ts";
import { JOB_CLAIM } from "./operations/job-claim.ts";
import { LEASE_CHECKPOINT } from "./operations/lease-checkpoint.ts";
import { LEASE_GRANT } from "./operations/lease-grant.ts";
import { LEASE_RENEW } from "./operations/lease-renew.ts";
import { LEASE_REVOKE } from "./operations/lease-revoke.ts";
import { PUT } from "./operations/put.ts";
import { QUEUE } from "./operations/queue.ts";
import { RAISE_REVISION } from "./operations/raise-revision.ts";
import { SESSION_EXPIRE } from "./operations/session-expire.ts";
import { SESSION_OPEN } from "./operations/session-open.ts";
import { SET_LIMITS } from "./operations/set-limits.ts";
import { TXN } from "./operations/txn.ts";
import { keyRange } from "./rows/row-layout.ts";

const RULES: { readonly [Kind in Operation["kind"]]: OperationRules<Kind> } = {
  put: PUT,
  "delete-range": DELETE_RANGE,
  txn: TXN,
  compact: COMPACT,
  "raise-revision": RAISE_REVISION,
  "session-open": SESSION_OPEN,
  "session-expire": SESSION_EXPIRE,
  "lease-grant": LEASE_GRANT,
  "lease-revoke": LEASE_REVOKE,
  "lease-renew": LEASE_RENEW,
  "lease-checkpoint": LEASE_CHECKPOINT,
  alarm: ALARM,
  auth: AUTH,
  "set-limits": SET_LIMITS,
  "expire-keys": EXPIRE_KEYS,
  "expire-due": EXPIRE_DUE,
  "job-add": JOB_ADD,
  "job-claim": JOB_CLAIM,
  queue: QUEUE,
};

export function rulesOf({ kind }: Operation): OperationRules<Operation["kind"]> {
  return RULES[kind] as OperationRules<Operation["kind"]>;
}

/** Whether the operation needs no user, because nodes also propose it themselves. */
export function needsNoUser(
  request: Operation | Extract<Read, { readonly kind: string }>,
): boolean {
  if (request.kind === "keys" || request.kind === "lease-keys" || request.kind === "queue-query")
    return false;
  return rulesOf(request).needsNoUser(request);
}

/** Returns what a request reads and writes. */
export function accessOf(request: Operation | Read): Access {
  const access: Access = {
    isRootOnly: false,
    reads: [],
    writes: [],
    readLeases: [],
    writtenLeases: [],
  };
  if (!("kind" in request)) {
    const queries = "key" in request ? [request] : request;
    for (const query of queries) access.reads.push(keyRange(query));
  } else if (request.kind === "keys") {
    for (const key of request.keys) access.reads.push({ from: key, to: `${key}\0` });
  } else if (request.kind === "lease-keys") access.readLeases.push(...request.ids);
  else if (request.kind === "queue-query") {
    const range = request.of === "queues" ? keyRange(request) : rangeOfKey(request.key);
    access.reads.push(range);
    if (request.of === "claims") access.writes.push(range);
  } else rulesOf(request).access(request, access);
  return access;
}

/** Whether the alarm `NOSPACE` rejects an operation, whatever the state is. */
export function needsSpace(operation: Operation): boolean {
  return rulesOf(operation).rejectedBy(operation).includes("nospace") && !isClaim(operation);
}

/** Why these alarms reject an operation; `undefined` if they do not. */
export function alarmFailure(
  alarms: ReadonlySet<AlarmKind>,
  operation: Operation,
): ApplyFailure | undefined {
  const rejecting = rulesOf(operation).rejectedBy(operation);
  if (alarms.has("corrupt") && rejecting.includes("corrupt")) return { reason: "corrupt" };
  return alarms.has("nospace") && rejecting.includes("nospace")
    ? { reason: "no-space" }
    : undefined;
}
