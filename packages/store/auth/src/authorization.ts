import { type Identity, identityProblem, type ReplicaCalls, rootProblem } from "@holdfast/api";
import type { HoldfastError } from "@holdfast/base";
import type { Authorization, AuthorizedCall, Logins } from "@holdfast/grpc-http2";
import { statusOfError, statusOfFailure, unexpectedStatus } from "@holdfast/protocol";
import type { ReplicaApi } from "@holdfast/replica";
import { type Authenticator, tokenOf } from "./authenticator.ts";

/**
 * Who may call a method while authentication is on:
 *
 * - `anyone`: every caller, also with an invalid token.
 * - `guest`: every caller, but not with an invalid token.
 * - `user`: every valid user. The replica checks what the request reads and writes (decision 41).
 * - `watcher`: every caller may open the stream. The node checks each watch separately, as in etcd.
 * - `root`: users with the role `root`.
 */
export type Rule = "anyone" | "guest" | "user" | "watcher" | "root";

/** The rule of each method. A method that is missing here is rejected. */
export const RULES: Readonly<Record<string, Rule>> = {
  ...all("user", "etcdserverpb.KV", "Range RangeStream Put DeleteRange Txn Compact"),
  ...all("user", "holdfast.v1.KV", "Txn"),
  ...all(
    "user",
    "holdfast.v1.Queue",
    "Add Take Finish Fail ListQueues ListDeadJobs RetryDeadJobs DeleteDeadJobs Pause Resume",
  ),
  ...all("watcher", "etcdserverpb.Watch", "Watch"),
  ...all(
    "user",
    "etcdserverpb.Lease",
    "LeaseGrant LeaseRevoke LeaseKeepAlive LeaseTimeToLive LeaseLeases",
  ),
  ...all("user", "etcdserverpb.Cluster", "MemberList"),
  ...all("root", "etcdserverpb.Cluster", "MemberAdd MemberRemove MemberUpdate MemberPromote"),
  // The replica rejects changes of alarms by users without the role `root`.
  ...all("user", "etcdserverpb.Maintenance", "Status Alarm"),
  ...all(
    "root",
    "etcdserverpb.Maintenance",
    "Defragment Hash HashKV Snapshot MoveLeader Downgrade",
  ),
  ...all("anyone", "etcdserverpb.Auth", "Authenticate"),
  ...all("guest", "etcdserverpb.Auth", "AuthStatus"),
  // The handlers let users without the role `root` read only their own user and the roles that they
  // have.
  ...all("user", "etcdserverpb.Auth", "UserGet RoleGet"),
  ...all(
    "root",
    "etcdserverpb.Auth",
    "AuthEnable AuthDisable UserAdd UserList UserDelete UserChangePassword UserGrantRole UserRevokeRole RoleAdd RoleList RoleDelete RoleGrantPermission RoleRevokePermission",
  ),
  ...all("user", "v3lockpb.Lock", "Lock Unlock"),
  ...all("user", "v3electionpb.Election", "Campaign Proclaim Leader Observe Resign"),
  ...all("user", "holdfast.v1.Session", "Open"),
  ...all("user", "holdfast.v1.Admin", "ListMembers ExplainHealing DescribeNode MeasurePrefixes"),
  ...all(
    "root",
    "holdfast.v1.Admin",
    "ChangeMembership MoveLeader StopNode GetClusterFile DescribeLoad",
  ),
  ...all(
    "root",
    "holdfast.v1.Keyspaces",
    "CreateKeyspace RestoreKeyspace ListKeyspaces DescribeKeyspace UpdateKeyspace DropKeyspace ForgetKeyspace DrainNode Recover",
  ),
  ...all("anyone", "grpc.health.v1.Health", "Check Watch List"),
  ...all("anyone", "grpc.reflection.v1.ServerReflection", "ServerReflectionInfo"),
  ...all("anyone", "grpc.reflection.v1alpha.ServerReflection", "ServerReflectionInfo"),
  "/events": "user",
  "/console/node": "user",
  "/console/clients": "root",
  "/faults": "root",
};

/**
 * The replica rejects requests until it knows the users. These paths do not ask the replica, so
 * they need the same check here.
 */
const OF_THIS_NODE: ReadonlySet<string> = new Set(["/events", "/console/node"]);

function all(rule: Rule, service: string, methods: string): Readonly<Record<string, Rule>> {
  return Object.fromEntries(methods.split(" ").map((method) => [`/${service}/${method}`, rule]));
}

/**
 * Recognizes the users of all calls, over gRPC and HTTP, and rejects those that may not call the
 * method.
 */
export function authorization(
  replica: ReplicaApi,
  calls: ReplicaCalls,
  authenticator: Authenticator,
): Authorization {
  /**
   * Whether this node has caught up since its start. Authentication may have been enabled while it
   * was down.
   */
  let hasCaughtUp = false;
  const authorize: Authorization = (path, call) => {
    const rule = RULES[path];
    const isEnabled = replica.auth?.isEnabled === true;
    // The client has logged in, so this node may have missed that authentication was enabled.
    const hasMissedUsers = !isEnabled && rule !== undefined && tokenOf(call.metadata) !== undefined;
    const lacksUsers = OF_THIS_NODE.has(path) && !replica.status().hasJoined;
    const mustCatchUp = hasMissedUsers || lacksUsers || (rule === "root" && !hasCaughtUp);
    if (!isEnabled && !mustCatchUp) return undefined;
    if (rule === undefined) return statusOfFailure({ reason: "permission-denied" });
    if (rule === "anyone") return undefined;
    const decide = (): HoldfastError | undefined => {
      const identity = authenticator.identify(call);
      call.identity = identity;
      if (call.connection.budget.isAnonymous) logInIfValid(call, identity, replica);
      return rejectionOf(rule, identity, replica);
    };
    if (!mustCatchUp && decide() === undefined) return undefined;
    // This node may not have applied the latest changes of users yet.
    const context = { timeoutMs: Number.POSITIVE_INFINITY, requireLeader: !hasMissedUsers };
    return replica
      .barrier(calls.call(context))
      .then(
        () => {
          hasCaughtUp = true;
          return undefined;
        },
        (failure: unknown) => {
          const { hasJoined, leader } = replica.status();
          // Without a leader, this node decides by its own copy of the users, which may be
          // outdated: an operator may need this node's data to restore the cluster.
          return mustCatchUp && (leader !== undefined || !hasJoined) ? failure : undefined;
        },
      )
      .then(async (failure) => {
        // Not done yet if authentication seemed to be off.
        await authenticator.verifyJwt(call);
        await authenticator.catchUpOnBindings(call);
        const rejection = failure ?? decide();
        if (rejection === undefined || rule === "watcher") return undefined;
        return statusOfError(rejection) ?? unexpectedStatus(rejection);
      });
  };
  return (path, call) => {
    const verified = authenticator.verifyJwt(call);
    return verified === undefined
      ? authorize(path, call)
      : verified.then(() => authorize(path, call));
  };
}

/** Tells the client port which connections have logged in, with a token or with a certificate. */
export function logins(replica: ReplicaApi, authenticator: Authenticator): Logins {
  return {
    isRequired: () => replica.auth?.isEnabled === true,
    isPublic: (path) => RULES[path] === "anyone",
    recognize: (call) => {
      const check = (): void => logInIfValid(call, authenticator.identify(call), replica);
      const verified = authenticator.verifyJwt(call);
      if (verified === undefined) check();
      return verified?.then(check, check);
    },
  };
}

function logInIfValid(
  { connection }: AuthorizedCall,
  identity: Identity | undefined,
  { auth }: ReplicaApi,
): void {
  if (identity !== undefined && identityProblem(auth, identity) === undefined)
    connection.budget.logIn();
}

function rejectionOf(
  rule: Rule,
  identity: Identity | undefined,
  { auth }: ReplicaApi,
): HoldfastError | undefined {
  if (rule === "guest" && identity === undefined) return undefined;
  return rule === "root" ? rootProblem(auth, identity) : identityProblem(auth, identity);
}
