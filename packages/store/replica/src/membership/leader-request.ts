import type { MemberId } from "@holdfast/base";
import { z } from "zod";
import { MEMBER_ID, type PeerRequest } from "../peers/request-declaration.ts";

/** Any member may send it, for an operator or for itself. */
export type LeaderRequest =
  | { readonly kind: "change-membership"; readonly request: MembershipRequest }
  /** Without `to`, the leadership goes to the voter with the longest log. */
  | { readonly kind: "transfer-leadership"; readonly to: MemberId | undefined };

/** A requested membership change. Addresses are `host:port`. */
export type MembershipRequest =
  | {
      readonly kind: "add";
      /** Empty if the node that joins from the peer address chooses the name. */
      readonly name: string;
      readonly peerAddress: string;
      /** Empty if the node announces it when it joins. */
      readonly clientAddress: string;
      /**
       * Whether the member remains a learner. Otherwise it becomes a voter once it has caught up
       * (decision 8).
       */
      readonly learner: boolean;
      /** The voter that leaves when the new member becomes one. Only the leader itself sets it. */
      readonly replaces?: MemberId | undefined;
    }
  | { readonly kind: "remove"; readonly id: MemberId }
  /** Promotes a learner that has caught up. */
  | { readonly kind: "promote"; readonly id: MemberId }
  | {
      readonly kind: "update";
      readonly id: MemberId;
      /** Empty to keep the address. */
      readonly peerAddress: string;
      /** Empty to keep the address. */
      readonly clientAddress: string;
    }
  /** Gives exactly these members a vote, in one joint change. The others become learners. */
  | { readonly kind: "set-voters"; readonly ids: readonly MemberId[] }
  /** Whether leaders replace failed voters (decision 37). */
  | { readonly kind: "pause-healing" | "resume-healing" };

const ADDRESSES = { peerAddress: z.string(), clientAddress: z.string() };

/**
 * The response is the member that was added, changed or removed, or that leads now. The request is
 * not repeated, because the leader might execute both copies.
 */
export const LEADER_REQUEST: PeerRequest<LeaderRequest, MemberId> = {
  name: "membership",
  request: z.union([
    z.object({ kind: z.literal("transfer-leadership"), to: z.union([MEMBER_ID, z.undefined()]) }),
    z.object({
      kind: z.literal("change-membership"),
      request: z.union([
        z.object({ kind: z.literal("add"), name: z.string(), ...ADDRESSES, learner: z.boolean() }),
        z.object({ kind: z.literal(["remove", "promote"]), id: MEMBER_ID }),
        z.object({ kind: z.literal("update"), id: MEMBER_ID, ...ADDRESSES }),
        z.object({ kind: z.literal(["pause-healing", "resume-healing"]) }),
        z.object({ kind: z.literal("set-voters"), ids: z.array(MEMBER_ID) }),
      ]),
    }),
  ]),
  response: MEMBER_ID,
  pendingMax: 64,
};
