import type { ClusterId, LogIndex, MemberId, Revision, StoreId, Term } from "@holdfast/base";
import { COUNT, type ForcedQuorum, MEMBER_ID, type PeerRequest } from "@holdfast/replica";
import { z } from "zod";
import { KEYSPACE_ID, STORE_ID } from "../catalogue.ts";

/** A replica that runs as a member of its group. */
export interface SurveyedMember {
  readonly id: MemberId;
  readonly term: Term;
  readonly committed: LogIndex;
  /** The last durable entry. */
  readonly lastIndex: LogIndex;
  /** The first index and the term of each run of entries, from the commit index on. */
  readonly terms: readonly (readonly [LogIndex, Term])[];
  /** The revision that it has applied. */
  readonly revision: Revision;
  /** Its latest membership, encoded. */
  readonly membership: Uint8Array;
  readonly isLeader: boolean;
  /** Whether its whole log is durable. */
  readonly isDurable: boolean;
}

/** What a node has of a keyspace. Without any of the optional fields, it has no data. */
export interface SurveyedReplica {
  /** Absent for `default`. */
  readonly keyspace?: ClusterId | undefined;
  readonly member?: SurveyedMember | undefined;
  /** Why a store that may run later does not run now. */
  readonly delay?: string | undefined;
  /** Why a store never runs again. */
  readonly damage?: string | undefined;
}

export interface Survey {
  /** The stores of `default` by which the node recognizes itself. */
  readonly stores: readonly StoreId[];
  /** The names of the nodes that it is connected to. */
  readonly connected: readonly string[];
  /** The latest catalogue that it knows to be committed. */
  readonly catalogue: string;
  readonly replicas: readonly SurveyedReplica[];
}

/**
 * Names one survey of a confirmed recovery. A node forces a replica only for the last one that it
 * has responded, so a delayed request cannot force a second replica of a keyspace.
 */
export interface Round {
  readonly generation: string;
  readonly number: number;
}

const ROUND = z.object({ generation: z.string(), number: COUNT });

/** Asks a survivor what it has. The request carries the sender's catalogue. */
export const SURVEY: PeerRequest<
  { readonly catalogue: string; readonly round?: Round | undefined },
  Survey
> = {
  name: "recovery-survey",
  request: z.object({ catalogue: z.string(), round: ROUND.optional() }),
  response: z.object({
    stores: z.array(STORE_ID),
    connected: z.array(z.string()),
    catalogue: z.string(),
    replicas: z.array(
      z.object({
        keyspace: KEYSPACE_ID.optional(),
        member: z
          .object({
            id: MEMBER_ID,
            term: COUNT,
            committed: COUNT,
            lastIndex: COUNT,
            terms: z.array(z.tuple([COUNT, COUNT])),
            revision: COUNT,
            membership: z.instanceof(Uint8Array),
            isLeader: z.boolean(),
            isDurable: z.boolean(),
          })
          .optional(),
        delay: z.string().optional(),
        damage: z.string().optional(),
      }),
    ),
  }),
  repeatMs: 250,
};

/** Lets a survivor begin to force a replica. The next survey shows the outcome. */
export const FORCE: PeerRequest<
  {
    readonly round: Round;
    readonly keyspace?: ClusterId | undefined;
    readonly forced: ForcedQuorum;
  },
  undefined
> = {
  name: "recovery-force",
  request: z.object({
    round: ROUND,
    keyspace: KEYSPACE_ID.optional(),
    forced: z.object({
      term: COUNT,
      revision: COUNT,
      survivors: z.array(z.string()),
      voters: z.array(z.string()),
      catalogue: z.string().optional(),
    }),
  }),
  response: z.undefined(),
};
