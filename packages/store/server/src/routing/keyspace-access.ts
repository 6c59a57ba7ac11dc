import { status } from "@grpc/grpc-js";
import { rootProblem } from "@holdfast/api";
import { RULES } from "@holdfast/auth";
import type { Authorization, AuthorizedCall, CallStatus } from "@holdfast/grpc-http2";
import type { Keyspaces } from "@holdfast/keyspaces";
import { statusOfError } from "@holdfast/protocol";
import { NoLeaderError, type ReplicaApi } from "@holdfast/replica";
import type { ClientServices } from "../client-services.ts";

/**
 * The methods that act only on their keyspace. A new method of `Cluster` or `Admin` is rejected
 * until it is listed here.
 */
const OF_A_KEYSPACE =
  /\.(KV|Watch|Lease|Maintenance|Auth|Lock|Election|Queue|Session)\/|\.Cluster\/MemberList$|\.Admin\/(ListMembers|MoveLeader|ExplainHealing|DescribeNode|DescribeLoad|MeasurePrefixes)$/;
/** What the cluster's root may call in every keyspace, to save it and to test its backup. */
const FOR_BACKUPS = /\.Maintenance\/(Snapshot|Status|Hash|HashKV)$|\/(MemberList|DescribeNode)$/;
/**
 * How long a call waits for the latest users of `default`, in ms. A keyspace also works while
 * `default` has no quorum.
 */
export const CATCH_UP_MS = 500;
/**
 * How often a call waits that long if `default` has a leader, and this node has never caught up
 * with it.
 */
const CATCH_UP_ATTEMPTS_MAX = 8;

export const OF_THE_CLUSTER: CallStatus = {
  code: status.PERMISSION_DENIED,
  details:
    "holdfast: this is a cluster-wide request: send it to the client port, without a keyspace",
};

type Verdict = ReturnType<Authorization>;

/** What a named keyspace rejects in addition to its own permissions. */
export class KeyspaceAccess {
  readonly #replica: ReplicaApi;
  readonly #keyspaces: Keyspaces;
  readonly #ofDefault: () => ClientServices;
  /**
   * The replicas of `default` that have caught up, and those for which a call has waited.
   * Authentication may have been enabled before a replica opened.
   */
  readonly #caughtUp = new WeakSet<ReplicaApi>();
  readonly #awaited = new WeakSet<ReplicaApi>();

  /** @param ofDefault Returns the services of the current replica of `default`. */
  constructor(replica: ReplicaApi, keyspaces: Keyspaces, ofDefault: () => ClientServices) {
    this.#replica = replica;
    this.#keyspaces = keyspaces;
    this.#ofDefault = ofDefault;
  }

  /** @param own The authorization by the keyspace's users. */
  restrict(own: Authorization): Authorization {
    const usual = this.#restrict(own);
    return (path, call) => {
      const verdict = usual(path, call);
      if (verdict === undefined || !FOR_BACKUPS.test(path)) return verdict;
      return Promise.resolve(verdict).then(async (rejection) =>
        rejection === undefined || (await this.#admitClusterRoot(call)) ? undefined : rejection,
      );
    };
  }

  /** While `default` has authentication off, nobody can prove to be the cluster's root. */
  async #admitClusterRoot(call: AuthorizedCall): Promise<boolean> {
    if (!this.#replica.auth?.isEnabled || !this.#ofDefault().replica.auth?.isEnabled) return false;
    await this.#waitForUsers();
    const { replica, authenticator, edge } = this.#ofDefault();
    await authenticator.verifyJwt(call);
    const identity = authenticator.identify(call);
    if (identity === undefined || edge.node.hasStaleUsers || !this.#trustsCopy) return false;
    if (rootProblem(replica.auth, identity) !== undefined) return false;
    call.identity = { name: identity.name, isClusterRoot: true };
    call.connection.budget.logIn();
    return true;
  }

  #restrict(own: Authorization): Authorization {
    return (path, call) => {
      if (!OF_A_KEYSPACE.test(path)) return OF_THE_CLUSTER;
      if (RULES[path] === "anyone") return own(path, call);
      const decide = (): Verdict => {
        const verdict = own(path, call);
        if (!(verdict instanceof Promise)) return verdict ?? this.checkSetUp(call);
        return verdict.then((rejection) => rejection ?? this.checkSetUp(call));
      };
      const isOff =
        this.#ofDefault().replica.auth?.isEnabled === false && !this.#keyspaces.hasMissedAuth;
      if (
        this.#replica.auth?.isEnabled ||
        this.#keyspaces.remembersAuthOff ||
        (isOff && this.#trustsCopy)
      )
        return decide();
      return this.#catchUp(call).then((rejection) => rejection ?? decide());
    };
  }

  /**
   * While only `default` has authentication on, rejects all but the cluster's root. So a new
   * keyspace is never open.
   */
  checkSetUp(call: AuthorizedCall): CallStatus | undefined {
    const { replica, authenticator } = this.#ofDefault();
    if (this.#replica.auth?.isEnabled) return undefined;
    if (!replica.auth?.isEnabled) return this.#keyspaces.hasMissedAuth ? usersUnknown() : undefined;
    const identity = authenticator.identify(call);
    // For the audit log. No user has this revision, so the client must log in again when the
    // keyspace has its own users.
    call.identity = identity && { ...identity, since: -1 };
    return statusOfError(rootProblem(replica.auth, identity));
  }

  /** Learns the latest users of both keyspaces, before the first call and before a rejection. */
  async #catchUp(call: AuthorizedCall): Promise<CallStatus | undefined> {
    const { replica, authenticator } = this.#ofDefault();
    if (!this.#trustsCopy || this.checkSetUp(call) !== undefined) {
      for (let attempt = 0; attempt < CATCH_UP_ATTEMPTS_MAX; attempt++) {
        await this.#waitForUsers();
        if (this.#trustsCopy || !replica.status().hasJoined) break;
      }
    }
    await authenticator.verifyJwt(call);
    if (replica.auth === undefined || !replica.status().hasJoined) this.#caughtUp.delete(replica);
    else if (this.#trustsCopy) return undefined;
    return usersUnknown();
  }

  async #waitForUsers(): Promise<void> {
    const { replica, calls } = this.#ofDefault();
    const briefly = calls.call({ timeoutMs: CATCH_UP_MS, requireLeader: false });
    const [ofDefault] = await Promise.allSettled([
      replica.barrier(briefly),
      this.#replica.barrier(briefly),
    ]);
    this.#awaited.add(replica);
    if (ofDefault.status === "fulfilled") this.#caughtUp.add(replica);
  }

  /** A copy of `default` that has never caught up counts only while there is no leader to ask. */
  get #trustsCopy(): boolean {
    const { replica } = this.#ofDefault();
    if (this.#caughtUp.has(replica)) return true;
    const { leader, hasJoined } = replica.status();
    return this.#awaited.has(replica) && hasJoined && leader === undefined;
  }
}

/**
 * Restricts the authorization of `default`. A failed replica learns no changes of its users, so it
 * accepts no root, and nobody once another node reports that authentication is on.
 */
export function whileRunning(
  { edge: { node } }: ClientServices,
  own: Authorization,
): Authorization {
  return (path, call) => {
    if (!node.hasStaleUsers || RULES[path] === "anyone") return own(path, call);
    // A test must be able to end the fault that has stopped the replica.
    const needsRoot = RULES[path] === "root" && path !== "/faults";
    return needsRoot || node.keyspaces.hasMissedAuth ? usersUnknown() : own(path, call);
  };
}

function usersUnknown(): CallStatus | undefined {
  return statusOfError(new NoLeaderError("this node has not loaded the cluster's users yet"));
}
