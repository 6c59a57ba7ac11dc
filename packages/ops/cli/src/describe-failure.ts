import { HoldfastError, messageOf, withoutPasswords } from "@holdfast/base";
import { resolveDocPaths } from "./locations.ts";

const ONLY_COPY =
  "no other member can rebuild this node: back up its directory, then restore the latest snapshot of the cluster with holdfast backup restore-cluster";

/** Clients may have written keys to the target that the source of an import lacks. */
const IMPORT_AGAIN =
  "back up this cluster with holdfast snapshot save, run holdfast del PREFIX --prefix, and import again";

const NEXT_STEPS: Readonly<Record<string, string>> = {
  DAMAGED_STATE: ONLY_COPY, // A row of the state machine.
  IDENTITY_LOST: ONLY_COPY,
  LOG_DAMAGED: ONLY_COPY,
  LOG_LOST: ONLY_COPY,
  STATE_DAMAGED: ONLY_COPY, // LevelDB's files.
  STORE_INCONSISTENT: ONLY_COPY,
  USAGE: "run the command with --help to see its arguments and options",
  CONFIG_INVALID:
    "correct the configuration; docs/reference/configuration.md describes every field",
  CERTIFICATE:
    "make the files readable by the user running this command; run holdfast cluster cert to create missing ones: docs/guides/security.md#certificates",
  PORT_TAKEN: "stop that process, or choose other ports in your own cluster file: holdfast up FILE",
  DIRECTORY_IN_USE: "stop that process, or choose another directory for this node",
  EARLIER_BUILD: "see docs/guides/maintain.md#upgrade",
  NODE_FAILED: "see its log above for the cause",
  STOP_UNFINISHED: "restart the node: no acknowledged writes were lost",
  TIMEOUT: "run holdfast status to see which nodes are up, or increase --timeout",
  NO_LEADER:
    "run holdfast status to see which nodes are up; reads with --serializable may still work",
  NO_QUORUM:
    "start the missing nodes; reads with --serializable work as long as one node is running",
  UNAVAILABLE:
    "check that the cluster is running (start one with holdfast up), and set its addresses with --endpoints or HOLDFAST_ENDPOINTS",
  NOT_AUTHENTICATED:
    "log in with --user NAME, or with HOLDFAST_USER and HOLDFAST_PASSWORD; see docs/guides/security.md#log-in",
  PERMISSION_DENIED:
    "run holdfast user get NAME to see the roles of a user, and holdfast role get NAME to see their permissions",
  COMPACTED: "use a later revision, or omit --rev to read the latest",
  FUTURE_REVISION: "omit --rev to read the latest revision",
  TOO_MANY_KEYS: "use holdfast del --no-atomic to delete a prefix or range of any size in batches",
  SNAPSHOT_DAMAGED:
    "use another snapshot file or an earlier backup state; run holdfast snapshot status to verify a file",
  DRILL_FAILED:
    "save a snapshot with holdfast snapshot save, and start a new backup with another backup.target",
  NOT_A_SNAPSHOT:
    "specify a file written by holdfast snapshot save; for a continuous backup, such as file:///PATH, use holdfast backup",
  MALFORMED_FILE: "fix the file and import again; see docs/reference/formats/key-export.md",
  CLUSTER_NOT_CHOSEN: "rerun the command with one of these options",
  NOT_RESTORABLE: "run holdfast backup status TARGET to see what can be restored",
  BACKUP_TARGET_UNUSABLE:
    "check the target: its directory must be mounted, or its bucket must exist and accept the credentials",
  DIRECTORY_NOT_EMPTY:
    "choose a new or empty directory: holdfast backup restore-cluster never overwrites data",
  KEYS_EXIST: `import another --prefix, or into an empty keyspace. If an interrupted import left these keys, ${IMPORT_AGAIN}`,
  KEYS_DIFFER: `stop all clients that write to either cluster, ${IMPORT_AGAIN}`,
  CANNOT_SORT:
    "set TMPDIR to a directory with enough space for all keys and values, or import them in batches with --prefix",
  SOURCE_COMPACTED: `pause auto-compaction on the source, ${IMPORT_AGAIN}`,
  SOURCE_REFUSED: "log in with --source-user NAME, and check the --source-* options",
  SOURCE_INCOMPLETE:
    "the source does not serve this range the way etcd does: import its keys in batches with --prefix",
  SOURCE_UNAVAILABLE:
    "check the address; if the source uses TLS, pass its CA file with --source-cacert",
  OVERLOADED: "try again in a moment",
  NO_SPACE:
    "run holdfast status to see whether the quota, a disk or memory is exhausted; reads and deletions still work",
  CORRUPT:
    "keep all data directories, and compare the members with holdfast cluster hash: docs/guides/troubleshoot.md#alarms",
  CHANGE_IN_PROGRESS:
    "run holdfast member list to see the change in progress; retry when it completes",
  MEMBER_NAME_TAKEN: "choose another name, or remove that member first",
  PEER_ADDRESS_TAKEN: "choose another address, or remove that member first",
  TOO_MANY_LEARNERS: "wait until holdfast member list shows them as voters, or remove one",
  LEARNER_NOT_READY:
    "check that its node is running, and retry once holdfast status shows little lag",
  QUORUM_NOT_CONNECTED: "first start the nodes that holdfast status shows as down",
  NODE_CRITICAL:
    "first start the nodes that holdfast status shows as down, or add a node; otherwise writes would stop",
  NODES_NOT_READY: "check holdfast status; start the node if it is down, then rerun the command",
  RESTART_UNSAFE: "fix the files on its machine, then rerun the command",
  KEYSPACE_NOT_FOUND: "run holdfast keyspace list to see the keyspaces",
  QUEUE_NOT_FOUND:
    "run holdfast queue list to see the queues; to pause or limit a queue before its first use, add --create",
  JOB_NOT_FOUND: "run holdfast queue dead NAME to see the ids; other jobs cannot be selected by id",
  LAST_VOTER: "a cluster requires at least one voter; to shut the cluster down, stop its node",
  BAD_TRANSFER_TARGET: "choose a voter from holdfast member list",
  OUTCOME_UNKNOWN: "run holdfast member list to see whether the change took effect",
};

/** The next step after an unexpected failure. */
const REPORT_BUG = "this is a bug in Holdfast: please report it with the stack trace";

const OUTCOMES: Readonly<Record<string, string>> = {
  unknown: "it may or may not have taken effect",
  applied: "it has taken effect",
};

/**
 * Formats a failure for standard error: code and message, the effect if there may be one, and the
 * next step.
 */
export function describeFailure(failure: unknown): string {
  if (!(failure instanceof HoldfastError)) {
    return `error INTERNAL: ${detailOf(failure)}\n  next: ${REPORT_BUG}\n`;
  }
  const [first = "", ...rest] = withoutPasswords(failure.message).split("\n");
  // The end of a node is not a request, which could have an effect.
  const effect = failure.code === "NODE_FAILED" ? undefined : OUTCOMES[failure.outcome];
  const next = nextStep(failure.code);
  return [
    `error ${failure.code}: ${first}`,
    ...rest.map((line) => `  ${line}`),
    ...(effect === undefined ? [] : [`  effect: ${effect}`]),
    ...(next === undefined ? [] : [`  next: ${next}`]),
    "",
  ].join("\n");
}

/** Returns a failure as fields of a log line. Only an unexpected failure has a stack trace. */
export function failureFields(failure: unknown): {
  readonly message: string;
  readonly code: string;
  readonly next?: string;
  readonly stack?: string;
} {
  const message = withoutPasswords(messageOf(failure));
  if (!(failure instanceof HoldfastError)) {
    return { message, code: "INTERNAL", next: REPORT_BUG, stack: detailOf(failure) };
  }
  const { code } = failure;
  const next = nextStep(code);
  return { message, code, ...(next === undefined ? {} : { next }) };
}

function nextStep(code: string): string | undefined {
  const next = NEXT_STEPS[code];
  return next && resolveDocPaths(next);
}

/** Returns the stack trace, because an unexpected failure is a bug. */
function detailOf(failure: unknown): string {
  return withoutPasswords((failure instanceof Error && failure.stack) || messageOf(failure));
}
