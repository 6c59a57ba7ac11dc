import { hexId } from "@holdfast/base";
import type { ReplicaStatus } from "@holdfast/replica";

/** The state of a node, for the program that runs it. */
export interface NodeStatus {
  /** Such as `leader`, `follower` or `stopped`. */
  readonly role: string;
  /** The name of the known leader. */
  readonly leader: string | undefined;
  readonly term: number;
  /** Why the node does not serve clients; `undefined` if it does. */
  readonly notServingReason: string | undefined;
}

export function statusOf({
  role,
  leader,
  term,
  membership,
  notServingReason,
}: ReplicaStatus): NodeStatus {
  const name = membership.profiles.find(({ id }) => id === leader)?.name;
  return {
    role,
    leader: name ?? (leader === undefined ? undefined : hexId(leader)),
    term,
    notServingReason,
  };
}
