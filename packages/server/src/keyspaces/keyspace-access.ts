import { status } from "@grpc/grpc-js";
import { RULES } from "@holdfast/auth";
import type { Authorization, AuthorizedCall, CallStatus } from "@holdfast/grpc-server";
import type { LocalKeyspace } from "@holdfast/keyspaces";
import { statusOfError } from "@holdfast/protocol";
import { NoLeaderError } from "@holdfast/replica";
import { rootProblem } from "@holdfast/service";
import type { ClientServices } from "../client-services.ts";

/** The methods that act only on their keyspace. A new method of `Cluster` or `Admin` is refused until it is listed here. */
const OF_A_KEYSPACE =
  /\.(KV|Watch|Lease|Maintenance|Auth|Lock|Election|Session)\/|\.Cluster\/MemberList$|\.Admin\/(ListMembers|MoveLeader|ExplainHealing|DescribeNode|DescribeLoad)$/;
/** How long a call waits for the latest users of `default`, in ms. A keyspace also works while `default` has no quorum. */
const CATCH_UP_MS = 500;

export const OF_THE_CLUSTER: CallStatus = {
  code: status.PERMISSION_DENIED,
  details:
    "holdfast: this request concerns the whole cluster: send it to the client port, without a keyspace",
};

type Verdict = ReturnType<Authorization>;

/** What a named keyspace refuses in addition to its own permissions. */
export class KeyspaceAccess {
  readonly #local: LocalKeyspace;
  readonly #node: ClientServices;
  /** Authentication may have been enabled in `default` while this node was down. */
  #hasCaughtUp = false;

  /** @param node The services of `default`. */
  constructor(local: LocalKeyspace, node: ClientServices) {
    this.#local = local;
    this.#node = node;
  }

  /** @param own The authorization by the keyspace's users. */
  restrict(own: Authorization): Authorization {
    return (path, call) => {
      if (!OF_A_KEYSPACE.test(path)) return OF_THE_CLUSTER;
      if (RULES[path] === "anyone") return own(path, call);
      const decide = (): Verdict => {
        const verdict = own(path, call);
        if (!(verdict instanceof Promise)) return verdict ?? this.checkSetUp(call);
        return verdict.then((refusal) => refusal ?? this.checkSetUp(call));
      };
      const isOpen = this.#hasCaughtUp && this.#node.replica.auth?.isEnabled === false;
      if (isOpen || this.#local.replica.auth?.isEnabled) return decide();
      return this.#catchUp(call).then((refusal) => refusal ?? decide());
    };
  }

  /** While only `default` has authentication on, refuses all but the cluster's root. So a new keyspace is never open. */
  checkSetUp(call: AuthorizedCall): CallStatus | undefined {
    const { replica, authenticator } = this.#node;
    if (this.#local.replica.auth?.isEnabled || !replica.auth?.isEnabled) return undefined;
    const identity = authenticator.identify(call);
    // For the audit log. No user has this revision, so the client must log in again when the keyspace has its own users.
    call.identity = identity && { name: identity.name, since: -1 };
    return statusOfError(rootProblem(replica.auth, identity));
  }

  /** Learns the latest users of both keyspaces, before the first call and before a refusal. */
  async #catchUp(call: AuthorizedCall): Promise<CallStatus | undefined> {
    const { replica, calls, authenticator } = this.#node;
    if (!this.#hasCaughtUp || this.checkSetUp(call) !== undefined) {
      const briefly = calls.call({ timeoutMs: CATCH_UP_MS, requireLeader: false });
      await Promise.allSettled([replica.barrier(briefly), this.#local.replica.barrier(briefly)]);
    }
    await authenticator.verifyJwt(call);
    this.#hasCaughtUp = replica.auth !== undefined && replica.status().hasJoined;
    if (this.#hasCaughtUp) return undefined;
    return statusOfError(new NoLeaderError("this node does not know the users of the cluster yet"));
  }
}
