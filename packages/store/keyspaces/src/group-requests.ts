import type { ClusterId, LogIndex, MemberId, Millis, StoreId } from "@holdfast/base";
import { COUNT, MEMBER_ID, NoLeaderError, type PeerRequest, type Replica } from "@holdfast/replica";
import { z } from "zod";
import { KEYSPACE_ID, STORE_ID } from "./catalogue.ts";
import { isChanging } from "./reports.ts";

/**
 * What the controller asks of the leader of a keyspace. It cannot remove a voter without a
 * replacement.
 */
export type GroupChange =
  /**
   * Adds a learner, which becomes a voter when it has caught up. The voter `replaces` leaves in
   * that change.
   */
  | { readonly kind: "add"; readonly node: string; readonly replaces?: MemberId | undefined }
  | { readonly kind: "add-standby"; readonly node: string }
  /** Lets standbys vote. The voters that `ids` lacks become standbys in that change. */
  | { readonly kind: "set-voters"; readonly ids: readonly MemberId[] }
  | { readonly kind: "remove-learner" | "transfer"; readonly member: MemberId };

export interface GroupRequest {
  readonly keyspace: ClusterId;
  /** The index of the membership that the controller has seen. */
  readonly basedOn: LogIndex;
  readonly change: GroupChange;
}

export const CHANGE_GROUP: PeerRequest<GroupRequest, MemberId> = {
  name: "change-keyspace",
  request: z.object({
    keyspace: KEYSPACE_ID,
    basedOn: COUNT,
    change: z.union([
      z.object({ kind: z.literal("add"), node: z.string(), replaces: MEMBER_ID.optional() }),
      z.object({ kind: z.literal(["remove-learner", "transfer"]), member: MEMBER_ID }),
      z.object({ kind: z.literal("add-standby"), node: z.string() }),
      z.object({ kind: z.literal("set-voters"), ids: z.array(MEMBER_ID) }),
    ]),
  }),
  response: MEMBER_ID,
};

/**
 * Executes a change on the leader of a keyspace, unless the membership has changed since the
 * controller saw it.
 */
export function changeGroup(
  replica: Replica,
  { basedOn, change }: GroupRequest,
): Promise<MemberId> {
  const { role, membershipIndex } = replica.status();
  if (role !== "leader" || membershipIndex !== basedOn) {
    throw new NoLeaderError("the keyspace's leader or membership has changed");
  }
  // With a deadline in the past, the leader tries once. A second attempt would use another
  // membership.
  const once = { deadline: Number.NEGATIVE_INFINITY };
  if (change.kind === "set-voters") return replica.changeMembership(change, once);
  if (change.kind === "add" || change.kind === "add-standby") {
    const { node: name } = change;
    const role =
      change.kind === "add" ? { learner: false, replaces: change.replaces } : { learner: true };
    return replica.changeMembership(
      { kind: "add", name, peerAddress: name, clientAddress: "", ...role },
      once,
    );
  }
  return change.kind === "transfer"
    ? replica.transferLeadership(change.member, once)
    : replica.changeMembership({ kind: "remove", id: change.member }, once);
}

/** Asks for the stores of a keyspace. A response also proves that the keyspace has a quorum. */
export const LIST_STORES: PeerRequest<ClusterId, readonly StoreId[]> = {
  name: "keyspace-stores",
  request: KEYSPACE_ID,
  response: z.array(STORE_ID),
};

/** Returns the stores of a committed membership that is at least as new as this call. */
export async function listStores(replica: Replica, deadline: Millis): Promise<readonly StoreId[]> {
  await replica.barrier({ deadline });
  const status = replica.status();
  if (isChanging(status))
    throw new NoLeaderError("a membership change is in progress in the keyspace");
  return status.membership.profiles.map(({ storeId }) => storeId);
}

/** Asks whether a keyspace has authentication on, with all changes that were committed before. */
export const HAS_AUTH: PeerRequest<ClusterId, boolean> = {
  name: "keyspace-has-auth",
  request: KEYSPACE_ID,
  response: z.boolean(),
};

export async function hasAuth(replica: Replica, deadline: Millis): Promise<boolean> {
  await replica.barrier({ deadline });
  return replica.auth?.isEnabled !== false;
}
