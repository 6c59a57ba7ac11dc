import { constants } from "node:os";
import { HoldfastError } from "@holdfast/base";

export const EXIT: {
  readonly ok: 0;
  /** Wrong command line or configuration, a problem of this machine, or a bug. */
  readonly usage: 1;
  /** The key, lease, keyspace, queue or job does not exist. */
  readonly notFound: 2;
  /** The cluster state does not allow it, such as a read of a compacted revision. */
  readonly conflict: 3;
  /** The cluster did not respond or cannot serve requests. Trying again may help. */
  readonly unavailable: 4;
  /** `doctor` has found an error, or with `--strict` a warning. */
  readonly unhealthy: 5;
} = Object.freeze({ ok: 0, usage: 1, notFound: 2, conflict: 3, unavailable: 4, unhealthy: 5 });

/** The exit status that a shell reports for a command that this signal has ended. */
export function statusAfterSignal(signal: NodeJS.Signals): number {
  return 128 + constants.signals[signal];
}

const USAGE_CODES = new Set([
  "USAGE",
  "FILE_UNUSABLE",
  "FILES_UNUSABLE",
  "NOT_A_SNAPSHOT",
  "MALFORMED_FILE",
  "INVALID_TEXT",
  "CONFIG_INVALID",
  "TOO_LITTLE_MEMORY",
  "UNSUPPORTED_PLATFORM",
  "INVALID_ARGUMENT",
  "INVALID_VALUE",
  "INVALID_KEYSPACE",
  "REQUEST_TOO_LARGE",
  "NOT_AUTHENTICATED",
  "PERMISSION_DENIED",
  "SOURCE_REFUSED",
  "UNIMPLEMENTED",
]);
const NOT_FOUND_CODES = new Set(["KEYSPACE_NOT_FOUND", "QUEUE_NOT_FOUND", "JOB_NOT_FOUND"]);
const CONFLICT_CODES = new Set([
  "COMPACTED",
  "CONFLICT",
  "FUTURE_REVISION",
  "KEY_NOT_FOUND",
  "LEASE_NOT_FOUND",
  "TOO_MANY_KEYS",
  "NO_MEMORY",
  "OUT_OF_RANGE",
  // Files on this machine.
  "SNAPSHOT_DAMAGED",
  "SNAPSHOT_UNSUPPORTED",
  "EARLIER_BUILD",
  "NOT_RESTORABLE",
  "CLUSTER_NOT_CHOSEN",
  "DRILL_FAILED",
  "DIRECTORY_NOT_EMPTY",
  // Imports.
  "KEYS_EXIST",
  "KEYS_DIFFER",
  "CANNOT_SORT",
  "SOURCE_COMPACTED",
  "SOURCE_INCOMPLETE",
  // Rejected membership changes.
  "MEMBER_NOT_FOUND",
  "MEMBER_AMBIGUOUS",
  "MEMBER_NAME_TAKEN",
  "PEER_ADDRESS_TAKEN",
  "TOO_MANY_LEARNERS",
  "TOO_MANY_MEMBERS",
  "NOT_A_LEARNER",
  "LEARNER_NOT_READY",
  "QUORUM_NOT_CONNECTED",
  "LAST_VOTER",
  "MEMBER_DIFFERS",
  "PLAN_OUTDATED",
  "BAD_TRANSFER_TARGET",
  "NODE_CRITICAL",
  "RESTART_UNSAFE",
  // Rejected recoveries.
  "NODE_NOT_LOST",
  "PLAN_OUTDATED",
  "NOT_RECOVERABLE",
  // Rejected changes of keyspaces.
  "KEYSPACE_EXISTS",
  "TOO_FEW_NODES",
  "TOO_MANY_REPLICAS",
  // Rejected changes of users and roles.
  "FAILED_PRECONDITION",
]);
/** Commands that run nodes on this machine. All their failures are local. */
const LOCAL_COMMANDS = new Set(["up", "serve"]);

/**
 * Returns the exit status for a failure of `command`. A code that is in neither list means that the
 * cluster is unavailable.
 */
export function exitCodeOf(failure: unknown, command: string | undefined): number {
  if (command !== undefined && LOCAL_COMMANDS.has(command)) return EXIT.usage;
  if (!(failure instanceof HoldfastError) || USAGE_CODES.has(failure.code)) return EXIT.usage;
  if (NOT_FOUND_CODES.has(failure.code)) return EXIT.notFound;
  return CONFLICT_CODES.has(failure.code) ? EXIT.conflict : EXIT.unavailable;
}
