import { hexId } from "@holdfast/base";
import type { ReplicaState, ReplicaStatus } from "@holdfast/replica";

/** A node's state, as reported to the embedding application. */
export interface NodeStatus {
  /**
   * `starting`, `joining` or `running`; `damaged` while it waits for a rebuild; after it stops,
   * `stopped`, `failed`, `removed`, or `superseded` if a recovery has continued without it.
   */
  readonly state: ReplicaState | "superseded" | "damaged";
  /** Such as `leader`, `follower` or `stopped`. */
  readonly role: string;
  /** The name of the known leader. */
  readonly leader: string | undefined;
  readonly term: number;
  /** Why the node does not serve clients; `undefined` if it does. */
  readonly notServingReason: string | undefined;
}

export function statusOf({
  state,
  role,
  leader,
  term,
  membership,
  notServingReason,
}: ReplicaStatus): NodeStatus {
  const name = membership.profiles.find(({ id }) => id === leader)?.name;
  return {
    state,
    role,
    leader: name ?? (leader === undefined ? undefined : hexId(leader)),
    term,
    notServingReason,
  };
}
