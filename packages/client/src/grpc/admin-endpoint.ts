import type { ServiceError } from "@grpc/grpc-js";
import {
  type AdminClient,
  type DescribeLoadReply__Output,
  decodeNodeProblems,
  type MeasurePrefixesReply__Output,
  type WireAdminMemberRead,
  type WireMembershipRequest,
} from "@holdfast/protocol";
import type { Outcome } from "@holdfast/protocol/runtime";
import type { ErrorCode } from "../core/base/error-codes.ts";
import { abortedError, RequestError, rejected } from "../core/base/request-error.ts";
import { toBytes } from "../core/calls/key-selector.ts";
import type {
  AdminNode,
  ClusterMember,
  MembershipChange,
  MembershipChanged,
} from "../core/cluster/cluster-admin.ts";
import type { NodeDescription } from "../core/cluster/cluster-status.ts";
import type { FrequentClient, FrequentKey, NodeLoad } from "../core/cluster/node-load.ts";
import type { KeysSize, MeasureOptions, PrefixSizes } from "../core/cluster/prefix-sizes.ts";
import { loadProtocol } from "./client-protocol.ts";
import type { EndpointCall } from "./etcd-endpoint.ts";
import { failureReason, wasNeverSent } from "./failure-reason.ts";
import { accessError } from "./login.ts";
import { NodeAccess } from "./node-access.ts";
import { UnaryCalls } from "./unary-calls.ts";

interface NodeTime {
  /** Lower and upper bounds of the majority's wall-clock time, in ms since 1970. */
  readonly earliestMs: number;
  readonly latestMs: number;
  /** How far the clock on which keys have their deadlines is ahead of these clocks. */
  readonly ttlOffsetMs: number;
}

/** Calls one node's `holdfast.v1.Admin` service, which forwards changes to the leader. */
export class AdminEndpoint implements AdminNode {
  readonly address: string;
  readonly #admin: UnaryCalls<AdminClient>;

  constructor(address: string, access: NodeAccess = new NodeAccess()) {
    const { user } = access.logIn;
    this.address = address;
    const client = new (loadProtocol().holdfast.v1.Admin)(...access.to(address));
    this.#admin = new UnaryCalls(client, (error) => adminErrorOf(address, error, user));
  }

  /**
   * Returns all members.
   *
   * @throws RequestError with the node's rejection.
   */
  async members({
    serializable = false,
    ...call
  }: EndpointCall & { readonly serializable?: boolean }): Promise<readonly ClusterMember[]> {
    const { members } = await this.#admin.call("ListMembers", { serializable }, call);
    return members.map(memberOf);
  }

  /**
   * Resolves when the change is committed.
   *
   * @throws RequestError with the leader's rejection.
   */
  async change(change: MembershipChange, call: EndpointCall): Promise<MembershipChanged> {
    const request = wireChange(change);
    const reply = await this.#admin.call("ChangeMembership", request, call);
    return { id: Number(reply.id), members: reply.members.map(memberOf) };
  }

  /**
   * Resolves with the new leader's id.
   *
   * @throws RequestError with the leader's rejection.
   */
  async moveLeader(target: number | undefined, call: EndpointCall): Promise<number> {
    const request = { target_id: target ?? 0 };
    const { leader_id } = await this.#admin.call("MoveLeader", request, call);
    return Number(leader_id);
  }

  /**
   * Returns one sentence for each decision about the replacement of voters.
   *
   * @throws RequestError `NO_LEADER` if the node is not the leader.
   */
  async explainHealing(call: EndpointCall): Promise<readonly string[]> {
    const { decisions } = await this.#admin.call("ExplainHealing", {}, call);
    return decisions;
  }

  /**
   * Returns the cluster's time; `undefined` if the node does not know it.
   *
   * @throws RequestError with the node's rejection.
   */
  async time(call: EndpointCall): Promise<NodeTime | undefined> {
    const wire = await this.#admin.call("DescribeNode", {}, call);
    const [earliestMs, latestMs] = [wire.earliest_time_ms, wire.latest_time_ms];
    return latestMs === 0 ? undefined : { earliestMs, latestMs, ttlOffsetMs: wire.ttl_offset_ms };
  }

  /**
   * Returns the node's release, its problems and its use of limits.
   *
   * @throws RequestError; `retryable` is false if the node is not a Holdfast node.
   */
  async describe(call: EndpointCall): Promise<NodeDescription> {
    const wire = await this.#admin.call("DescribeNode", {}, call);
    return {
      version: wire.version,
      commit: wire.commit,
      featureLevel: wire.feature_level,
      ...decodeNodeProblems(wire),
      degradationLevel: wire.degradation_level,
      bootId: wire.boot_id,
      standbyLagSeconds: wire.standby_lag_seconds,
      memoryUsedBytes: Number(wire.memory_used_bytes),
      memoryBudgetBytes: Number(wire.memory_budget_bytes),
      limits: wire.limits,
      clockOffsetSeconds: wire.clock_offset_seconds,
      degradedNodes: wire.degraded_nodes,
      snapshotTransfers: wire.snapshot_transfers.map((transfer) => ({
        keyspace: transfer.keyspace,
        sender: transfer.sender,
        receiver: transfer.receiver,
        bytes: Number(transfer.bytes),
        totalBytes: Number(transfer.total_bytes) || undefined,
        bytesPerSecond: Number(transfer.bytes_per_second) || undefined,
        missingBytes: Number(transfer.missing_bytes) || undefined,
      })),
      hasKeyspaces: wire.has_keyspaces,
      keyspace: wire.keyspace || undefined,
    };
  }

  /**
   * Returns how busy the node is.
   *
   * @throws RequestError
   */
  async load(call: EndpointCall): Promise<NodeLoad> {
    const reply = await this.#admin.call("DescribeLoad", {}, call);
    return {
      name: reply.name,
      role: reply.role,
      uptimeSeconds: reply.uptime_seconds,
      cpuSeconds: reply.cpu_seconds,
      reads: reply.reads ?? NO_OPERATIONS,
      writes: reply.writes ?? NO_OPERATIONS,
      conflicts: reply.conflicts,
      receivedBytes: reply.received_bytes,
      sentBytes: reply.sent_bytes,
      connections: reply.connections,
      watches: reply.watches,
      events: reply.events,
      eventLoopDelaySeconds: reply.event_loop_delay_seconds,
      keys: reply.keys.map(frequentKey),
      prefixes: reply.prefixes.map(frequentKey),
      clients: reply.clients.map(frequentClient),
    };
  }

  /**
   * Returns the size of the keys by prefix, from this node's replica.
   *
   * @throws RequestError `UNIMPLEMENTED` from etcd.
   */
  async measurePrefixes(options: MeasureOptions): Promise<PrefixSizes> {
    const { prefix = "", depth = 0, limit = 0, signal } = options;
    const request = { prefix: toBytes(prefix), depth, limit };
    if (signal?.aborted) throw abortedError("not-applied", signal.reason);
    try {
      return prefixSizesOf(await this.#admin.call("MeasurePrefixes", request, options, { signal }));
    } catch (error) {
      if (signal?.aborted) throw abortedError("not-applied", signal.reason);
      throw isUnimplemented(error) ? cannotMeasure(this.address, error) : error;
    }
  }

  /**
   * Stops this node's process, so that its supervisor restarts it. Resolves before the
   * process exits.
   *
   * @throws RequestError `NODE_CRITICAL` if the cluster would lose its quorum, unless `force` is
   * set.
   */
  async stopNode({
    force = false,
    ...call
  }: EndpointCall & { readonly force?: boolean }): Promise<void> {
    await this.#admin.call("StopNode", { force }, call);
  }

  /**
   * Returns the text of a cluster file with the current members, for a joining node.
   *
   * @throws RequestError
   */
  async clusterFile(call: EndpointCall): Promise<string> {
    const { text } = await this.#admin.call("GetClusterFile", {}, call);
    return text;
  }

  close(): void {
    this.#admin.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

const NO_OPERATIONS = { failed: 0, durations: [] } as const;

function frequentKey(wire: DescribeLoadReply__Output["keys"][number]): FrequentKey {
  return {
    key: wire.key,
    readsPerSecond: wire.reads_per_second,
    writesPerSecond: wire.writes_per_second,
  };
}

function frequentClient(wire: DescribeLoadReply__Output["clients"][number]): FrequentClient {
  return {
    name: wire.name,
    user: wire.user,
    host: wire.host,
    readsPerSecond: wire.reads_per_second,
    writesPerSecond: wire.writes_per_second,
    connections: wire.connections.map(({ port, per_second }) => ({ port, perSecond: per_second })),
  };
}

function prefixSizesOf(wire: MeasurePrefixesReply__Output): PrefixSizes {
  const sizeOf = (size: MeasurePrefixesReply__Output["total"]): KeysSize => ({
    keys: Number(size?.keys ?? 0),
    liveBytes: Number(size?.live_bytes ?? 0),
    historyBytes: Number(size?.history_bytes ?? 0),
    modRevision: Number(size?.mod_revision ?? 0),
  });
  return {
    total: sizeOf(wire.total),
    largest: wire.largest.map(({ prefix, depth, is_key: isKey, size }) => ({
      prefix,
      depth,
      isKey,
      ...sizeOf(size),
    })),
    omitted: Number(wire.omitted),
    isPartial: wire.partial,
    isEstimated: wire.estimated,
    isStale: wire.stale,
  };
}

function isUnimplemented(failure: unknown): boolean {
  return (failure as { readonly cause?: Partial<ServiceError> }).cause?.code === UNIMPLEMENTED;
}

function cannotMeasure(address: string, cause: unknown): RequestError {
  const message = `${address} cannot measure prefixes: it is not a Holdfast node`;
  return new RequestError({ ...rejected("UNIMPLEMENTED", message), cause });
}

function memberOf(wire: WireAdminMemberRead): ClusterMember {
  return {
    id: Number(wire.id),
    name: wire.name,
    peerAddress: wire.peer_address,
    clientAddress: wire.client_address,
    isStarted: wire.started,
    isLearner: wire.learner,
    becomesVoter: wire.promoting,
    replaces: wire.replaces === "0" ? undefined : Number(wire.replaces),
    isConnected: wire.connection === "CONNECTED",
    zone: wire.zone,
    region: wire.region || undefined,
    isReadReplica: wire.read_replica,
    jointHalf: JOINT_HALVES[wire.joint_half],
    peerUrl: wire.peer_url || undefined,
    clientUrl: wire.client_url || undefined,
  };
}

const JOINT_HALVES = { BOTH: undefined, NEW: "new", OLD: "old" } as const;

function wireChange(change: MembershipChange): WireMembershipRequest {
  switch (change.kind) {
    case "add": {
      const { name, peerAddress, clientAddress = "", learner = false } = change;
      return { add: { name, peer_address: peerAddress, client_address: clientAddress, learner } };
    }
    case "remove":
      return { remove: { id: change.id } };
    case "promote":
      return { promote: { id: change.id } };
    case "update": {
      const { id, peerAddress = "", clientAddress = "" } = change;
      return { update: { id, peer_address: peerAddress, client_address: clientAddress } };
    }
    case "set-voters":
      return { voters: { ids: [...change.ids] } };
    case "set-healing":
      return { healing: { paused: change.paused } };
  }
}

const DEADLINE_EXCEEDED = 4;
const UNIMPLEMENTED = 12;
const OUTCOMES: ReadonlySet<string> = new Set(["not-applied", "applied", "unknown"]);

/**
 * Rejections carry a code and an outcome. An error without them means that the connection broke, or
 * that the node has no Admin service.
 */
export function adminErrorOf(address: string, error: ServiceError, user?: string): RequestError {
  const header = (name: string): string => error.metadata?.get(name)[0]?.toString() ?? "";
  const code = header("holdfast-code");
  const outcome = header("holdfast-outcome");
  if (code !== "" && OUTCOMES.has(outcome)) {
    return new RequestError({
      code: code as ErrorCode,
      message: error.details,
      outcome: outcome as Outcome,
      retryable: header("holdfast-retryable") === "true",
      cause: error,
    });
  }
  const rejection = accessError(error.details, { user, cause: error });
  if (rejection !== undefined) return rejection;
  const hasNoAdminService = error.code === UNIMPLEMENTED;
  const isNotApplied = hasNoAdminService || wasNeverSent(error);
  return new RequestError({
    code: error.code === DEADLINE_EXCEEDED ? "TIMEOUT" : "UNAVAILABLE",
    message: `${address}: ${failureReason(error, address)}`,
    outcome: isNotApplied ? "not-applied" : "unknown",
    retryable: !hasNoAdminService,
    cause: error,
  });
}
