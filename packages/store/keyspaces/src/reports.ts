import type { BootId, ClusterId, LogIndex, MemberId, Millis, StoreId } from "@holdfast/base";
import {
  COUNT,
  MEMBER_ID,
  type PeerNotification,
  type PeerRequest,
  type ReplicaStatus,
} from "@holdfast/replica";
import { z } from "zod";
import { KEYSPACE_ID, STORE_ID } from "./catalogue.ts";

/** A node repeats its report at this interval, in ms. It also sends one after each change. */
export const REPORT_MS: Millis = 2_000;

/** What a node tells the other nodes about its replicas of named keyspaces. */
export interface NodeReport {
  readonly bootId: string;
  /** Grows with each report of a process. */
  readonly sequence: number;
  /** False while the node stops, or while its disk is full. */
  readonly takesWork: boolean;
  /** See `KeyspaceHost.replicasMax`. */
  readonly replicasMax?: number | undefined;
  readonly replicas: readonly ReplicaReport[];
}

export interface ReplicaReport {
  readonly keyspace: ClusterId;
  /** Absent while the node has no store for the keyspace. */
  readonly storeId?: StoreId | undefined;
  /** Present while the replica runs as a member of its group. */
  readonly member?: MemberReport | undefined;
  /**
   * False once the node knows that the replica must leave, and all its writes have their results.
   * Absent while the replica is not open.
   */
  readonly isInUse?: boolean | undefined;
  /** Why the replica does not run, and for how long it has not. */
  readonly problem?: { readonly text: string; readonly forMs: Millis } | undefined;
}

export interface MemberReport {
  readonly id: MemberId;
  readonly term: number;
  readonly isLeader: boolean;
  /** Whether it has the data from before its addition, and so can serve clients. */
  readonly hasJoined: boolean;
  readonly membershipIndex: LogIndex;
  /** Whether its membership is joint or not committed. */
  readonly isChanging: boolean;
  readonly members: readonly GroupMember[];
  readonly revision: number;
  readonly stateBytes: number;
  readonly alarms: readonly string[];
  /** Set while its disk is too full to take over leadership. */
  readonly isDiskLow?: boolean | undefined;
}

/** A member in the membership of a keyspace. While a node replaces its store, it has two. */
export interface GroupMember {
  readonly id: MemberId;
  readonly node: string;
  readonly votes: boolean;
  /** Set for a learner that does not become a voter by itself. */
  readonly isStandby?: boolean | undefined;
}

export const BOOT_ID: z.ZodType<BootId> = z.custom<BootId>((value) => typeof value === "string");

const MEMBER_REPORT: z.ZodType<MemberReport> = z.object({
  id: MEMBER_ID,
  term: COUNT,
  isLeader: z.boolean(),
  hasJoined: z.boolean(),
  membershipIndex: COUNT,
  isChanging: z.boolean(),
  members: z.array(
    z.object({
      id: MEMBER_ID,
      node: z.string(),
      votes: z.boolean(),
      isStandby: z.boolean().optional(),
    }),
  ),
  revision: COUNT,
  stateBytes: z.number(),
  alarms: z.array(z.string()),
  isDiskLow: z.boolean().optional(),
});

export const REPORT: PeerNotification<NodeReport> = {
  name: "replicas",
  request: z.object({
    bootId: BOOT_ID,
    sequence: COUNT,
    takesWork: z.boolean(),
    replicasMax: COUNT.optional(),
    replicas: z.array(
      z.object({
        keyspace: KEYSPACE_ID,
        storeId: STORE_ID.optional(),
        member: MEMBER_REPORT.optional(),
        isInUse: z.boolean().optional(),
        problem: z.object({ text: z.string(), forMs: z.number() }).optional(),
      }),
    ),
  }),
};

/**
 * Precedes each report while the sender's copy of `default` has authentication on. The body is its
 * applied index.
 */
export const AUTH_ENABLED: PeerNotification<LogIndex> = { name: "auth-enabled", request: COUNT };

/** How far the start of a node has come. */
export interface StartProgress {
  readonly bootId: string;
  /** Grows with each change in a process. */
  readonly sequence: number;
  /** The keyspaces whose replicas have not caught up, or lack their vote. */
  readonly waitsFor: readonly string[];
}

/** A node sends it to each process once it can vote in `default`, and after each change. */
export const START_PROGRESS: PeerRequest<StartProgress, undefined> = {
  name: "start-progress",
  request: z.object({ bootId: BOOT_ID, sequence: COUNT, waitsFor: z.array(z.string()) }),
  response: z.undefined(),
};

export function isChanging({ membership, membershipIndex, committed }: ReplicaStatus): boolean {
  return membership.outgoing.length > 0 || membershipIndex > committed;
}

export function memberReport(status: ReplicaStatus): MemberReport | undefined {
  const { memberId, role, term, hasJoined, membership, membershipIndex, revision, stateBytes } =
    status;
  if (memberId === undefined || role === "stopped") return undefined;
  return {
    id: memberId,
    term,
    isLeader: role === "leader",
    hasJoined,
    membershipIndex,
    isChanging: isChanging(status),
    members: membership.profiles.map(({ id, name }) => ({
      id,
      node: name,
      votes: !membership.learners.includes(id),
      ...(membership.learners.includes(id) &&
        membership.promotions.every(({ learner }) => learner !== id) && { isStandby: true }),
    })),
    revision,
    stateBytes,
    alarms: [...new Set(status.alarms.map(({ kind }) => kind))],
    ...(status.isDiskLow && { isDiskLow: true }),
  };
}

/** The reports about one keyspace. */
export class GroupView {
  /** By the names of the nodes. */
  readonly replicas: Map<string, ReplicaReport> = new Map();
  /** The leader with the latest term. */
  readonly leader: (MemberReport & { readonly node: string }) | undefined;
  /** The leader's report, or else the one with the latest membership. */
  readonly latest: MemberReport | undefined;

  constructor(
    id: ClusterId,
    nodes: Iterable<{ readonly name: string; readonly report: NodeReport | undefined }>,
  ) {
    for (const { name, report } of nodes) {
      const replica = report?.replicas.find(({ keyspace }) => keyspace === id);
      if (replica !== undefined) this.replicas.set(name, replica);
    }
    const running = [...this.replicas].flatMap(([node, { member }]) =>
      member ? [{ ...member, node }] : [],
    );
    this.leader = running.filter(({ isLeader }) => isLeader).sort((a, b) => b.term - a.term)[0];
    this.latest = this.leader ?? running.sort((a, b) => b.membershipIndex - a.membershipIndex)[0];
  }

  get members(): readonly GroupMember[] {
    return this.latest?.members ?? [];
  }

  /** The standbys that run and have the data from before their addition. */
  get standbys(): readonly GroupMember[] {
    return this.members.filter(({ id, node, isStandby }) => {
      const member = this.replicas.get(node)?.member;
      return isStandby && member?.id === id && member.hasJoined;
    });
  }

  /** The nodes of the voters that run. */
  get voting(): readonly string[] {
    return this.members
      .filter(({ id, node, votes }) => votes && this.replicas.get(node)?.member?.id === id)
      .map(({ node }) => node);
  }

  /**
   * Whether the group has a leader, a running voter on each of these nodes, and no other members
   * except standbys.
   */
  isSettledOn(nodes: readonly string[]): boolean {
    const members = this.members.filter(({ isStandby }) => !isStandby);
    if (this.leader?.isChanging !== false || members.length !== nodes.length) return false;
    return nodes.every((node) => this.voting.includes(node));
  }
}
