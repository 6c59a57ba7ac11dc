import { HoldfastError } from "@holdfast/base";
import type { Operation, UserName } from "@holdfast/protocol/commands";
import { NotPermittedError, type ReplicaApi, type ReplicaCall } from "@holdfast/replica";
import { type Auth, NOBODY, needsNoUser } from "@holdfast/state-machine";

/** The user of a client, from a token or from the client's certificate. */
export interface Identity {
  readonly name: UserName;
  /**
   * The auth revision in the token: see {@link import("@holdfast/state-machine").User.since}.
   * Missing for certificates.
   */
  readonly since?: number;
  /** When the token expires, in seconds since the epoch. Missing for certificates. */
  readonly expires?: number;
  /** Whether an outside identity provider has issued the token. */
  readonly isExternal?: boolean;
  /** The node has admitted the root of `default` to this call of a named keyspace (decision 75). */
  readonly isClusterRoot?: boolean;
}

/** The token is malformed or has expired, or its user has been deleted or has a new password. */
export class InvalidTokenError extends HoldfastError {
  readonly code = "INVALID_TOKEN";
  readonly outcome = "not-applied";

  constructor() {
    super("etcdserver: invalid auth token");
  }
}

/** Why a client has no valid user although it needs one; otherwise `undefined`. */
export function identityProblem(
  auth: Auth | undefined,
  identity: Identity | undefined,
): NotPermittedError | InvalidTokenError | undefined {
  if (auth?.isEnabled !== true) return undefined;
  if (identity === undefined) return new NotPermittedError("user-missing");
  const { name, since } = identity;
  const user = auth.user(name);
  if (since === undefined) {
    return user === undefined ? new NotPermittedError("permission-denied") : undefined;
  }
  return user?.since === since ? undefined : new InvalidTokenError();
}

/**
 * Why a client is not a valid user with the role `root` although it needs to be; otherwise
 * `undefined`.
 */
export function rootProblem(
  auth: Auth | undefined,
  identity: Identity | undefined,
): NotPermittedError | InvalidTokenError | undefined {
  const problem = identityProblem(auth, identity);
  if (problem !== undefined || auth?.isEnabled !== true) return problem;
  const isRoot = identity !== undefined && auth.isRoot(identity.name);
  return isRoot ? undefined : new NotPermittedError("permission-denied");
}

/**
 * Rejects if the client needs the role `root` and lacks it. This node catches up first: the leader
 * does not check the users of requests that nodes forward to it.
 */
export async function confirmRoot(
  replica: Pick<ReplicaApi, "auth" | "barrier">,
  call: ReplicaCall,
  identity: Identity | undefined,
): Promise<void> {
  // Without a leader, these requests fail at once.
  await replica.barrier({ ...call, requireLeader: true });
  const problem = rootProblem(replica.auth, identity);
  if (problem !== undefined) throw problem;
}

/**
 * The user that a client's operation has in the log. This node may not know yet that authentication
 * is on. So an operation that nodes also propose without a user must show that it comes from a
 * client.
 */
export function userInLog(
  operation: Operation,
  identity: Identity | undefined,
): UserName | undefined {
  if (identity !== undefined || !needsNoUser(operation)) return identity?.name;
  return NOBODY;
}
