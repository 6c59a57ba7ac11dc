import { setTimeout } from "node:timers/promises";
import { Metadata, type ServiceError } from "@grpc/grpc-js";
import type { EtcdProtocol } from "@holdfast/protocol";
import { type Outcome, type Priority, problemOfStatusError } from "@holdfast/protocol/runtime";
import { onAbort } from "../core/base/abort-signals.ts";
import type { ErrorCode } from "../core/base/error-codes.ts";
import { checkFields } from "../core/base/fields.ts";
import { RequestError } from "../core/base/request-error.ts";
import { CALL_FIELDS } from "../core/calls/call-options.ts";
import { Entry } from "../core/calls/entry.ts";
import {
  type BytesLike,
  type KeySelector,
  toBytes,
  toKey,
  toKeyRange,
} from "../core/calls/key-selector.ts";
import type { RangeResponse } from "../core/calls/operation-response.ts";
import type { EndpointStatus } from "../core/cluster/cluster-status.ts";
import { decodeKeyValue, loadProtocol } from "./client-protocol.ts";
import { failureCode, failureReason } from "./failure-reason.ts";
import { keyspaceError } from "./keyspace-metadata.ts";
import { accessError } from "./login.ts";
import { NodeAccess } from "./node-access.ts";
import { type ReplyOf, type RequestOf, UnaryCalls } from "./unary-calls.ts";

/** The pause between two status requests during a hash, in ms. */
const STATUS_EVERY_MS = 1_000;

/** Options for a call to one node. */
export interface EndpointCall {
  readonly timeoutMs: number;
  /** Only `put` uses it. */
  readonly priority?: Priority;
}

export interface EndpointRead extends EndpointCall {
  /** @default false: linearizable */
  readonly serializable?: boolean;
}

/** The hash of a node's keys. */
export interface EndpointHash {
  readonly hash: number;
  /** The hashed revision. */
  readonly revision: number;
  /** -1 if nothing was compacted yet. */
  readonly compactRevision: number;
}

/** A lease's remaining TTL and keys. */
export interface EndpointLease {
  readonly remainingSeconds: number;
  readonly grantedSeconds: number;
  /** The attached keys in order; empty unless they were requested. */
  readonly keys: readonly Uint8Array[];
}

/** One chunk of a snapshot file. */
export interface SnapshotPart {
  readonly bytes: Uint8Array;
  /** The approximate size of the remaining chunks; 0 for the last one. */
  readonly remainingBytes: number;
}

/** An alarm that makes the cluster reject writes. */
export interface EndpointAlarm {
  /** The member that raised the alarm; 0 if unknown. */
  readonly member: bigint;
  readonly kind: "NOSPACE" | "CORRUPT";
}

type LeaseClient = InstanceType<EtcdProtocol["etcdserverpb"]["Lease"]>;
type KvClient = InstanceType<EtcdProtocol["etcdserverpb"]["KV"]>;
type MaintenanceClient = InstanceType<EtcdProtocol["etcdserverpb"]["Maintenance"]>;

/**
 * Calls one node through etcd's API, over dedicated connections.
 *
 * For status requests, tests and measurements, which must know the responding node. It does not
 * retry or switch to another node; applications use {@link connect}.
 */
export class EtcdEndpoint {
  readonly address: string;
  readonly #errorOf: (error: ServiceError) => RequestError;
  readonly #kv: UnaryCalls<KvClient>;
  readonly #maintenance: UnaryCalls<MaintenanceClient>;
  readonly #lease: UnaryCalls<LeaseClient>;

  constructor(address: string, access: NodeAccess = new NodeAccess()) {
    const { user } = access.logIn;
    this.#errorOf = (error) => requestErrorOf(address, error, user);
    const { etcdserverpb } = loadProtocol();
    this.address = address;
    this.#kv = new UnaryCalls(new etcdserverpb.KV(...access.to(address)), this.#errorOf);
    this.#lease = new UnaryCalls(new etcdserverpb.Lease(...access.to(address)), this.#errorOf);
    this.#maintenance = new UnaryCalls(
      new etcdserverpb.Maintenance(...access.to(address)),
      this.#errorOf,
    );
  }

  /** @throws RequestError with the node's rejection; its code is gRPC's, such as `UNAVAILABLE`. */
  async put(
    key: BytesLike,
    value: BytesLike,
    call: EndpointCall,
  ): Promise<{ readonly revision: number }> {
    checkFields("the put options", { priority: call.priority }, CALL_FIELDS);
    const request = { key: toKey(key), value: toBytes(value) };
    const response = await this.#kv.call("Put", request, call, { metadata: metadataOf(call) });
    return { revision: Number(response.header?.revision ?? 0) };
  }

  /**
   * Reads one value.
   *
   * @throws RequestError with the node's rejection.
   */
  async get(key: BytesLike, call: EndpointRead): Promise<Uint8Array | undefined> {
    return (await this.read(key, call)).entry?.value;
  }

  /**
   * Reads one key together with the store's revision.
   *
   * @throws RequestError with the node's rejection.
   */
  async read(
    key: BytesLike,
    call: EndpointRead,
  ): Promise<{ readonly revision: number; readonly entry: Entry | undefined }> {
    const request = { key: toKey(key), serializable: call.serializable ?? false };
    const response = await this.#kv.call("Range", request, call);
    const [kv] = response.kvs;
    const entry = kv === undefined ? undefined : new Entry(decodeKeyValue(kv));
    return { revision: Number(response.header?.revision ?? 0), entry };
  }

  /**
   * Reads several keys at one revision; 0 means the latest.
   *
   * @throws RequestError with the node's rejection.
   */
  async range(
    keys: KeySelector,
    { limit, revision }: { readonly limit: number; readonly revision: number },
    call: EndpointCall,
  ): Promise<RangeResponse> {
    const { key, rangeEnd } = toKeyRange(keys);
    const request = { key, range_end: rangeEnd, limit, revision };
    const response = await this.#kv.call("Range", request, call);
    return {
      kind: "range",
      revision: Number(response.header?.revision ?? 0),
      entries: response.kvs.map((kv) => new Entry(decodeKeyValue(kv))),
      more: response.more,
      count: Number(response.count),
      stateAgeMs: undefined,
    };
  }

  /**
   * Removes the history before a revision on all nodes. With `physical` the call waits until this
   * node has deleted that history.
   *
   * @throws RequestError with the node's rejection.
   */
  async compact(
    revision: number,
    call: EndpointCall & { readonly physical?: boolean },
  ): Promise<{ readonly revision: number }> {
    const request = { revision, physical: call.physical ?? false };
    const response = await this.#kv.call("Compact", request, call);
    return { revision: Number(response.header?.revision ?? 0) };
  }

  /**
   * Returns a lease's remaining TTL, or `undefined` if it does not exist.
   *
   * @throws RequestError with the node's rejection.
   */
  async timeToLive(
    id: bigint,
    call: EndpointCall & { readonly keys?: boolean },
  ): Promise<EndpointLease | undefined> {
    const request = { ID: id.toString(), keys: call.keys ?? false };
    const { TTL, grantedTTL, keys } = await this.#lease.call("LeaseTimeToLive", request, call);
    if (Number(TTL) < 0) return undefined;
    return { remainingSeconds: Number(TTL), grantedSeconds: Number(grantedTTL), keys };
  }

  /**
   * Returns all leases. The leader sorts them by expiry, unless there are too many.
   *
   * @throws RequestError
   */
  async leases(call: EndpointCall): Promise<readonly bigint[]> {
    const { leases } = await this.#lease.call("LeaseLeases", {}, call);
    return leases.map(({ ID }) => BigInt(ID));
  }

  /**
   * Hashes all keys up to `revision`; 0 means the latest. That takes as long as the store's size
   * requires, so the timeout applies to status requests in the meantime.
   *
   * @throws RequestError with the node's rejection.
   */
  async hashKv(revision: number, call: EndpointCall): Promise<EndpointHash> {
    const ended = new AbortController();
    const { signal } = ended;
    const response = await Promise.race([
      this.#maintenance.call(
        "HashKV",
        { revision },
        { timeoutMs: Number.POSITIVE_INFINITY },
        { signal },
      ),
      this.#rejectWhenSilent(call, signal),
    ]).finally(() => ended.abort());
    return {
      hash: response.hash,
      revision: Number(response.hash_revision),
      compactRevision: Number(response.compact_revision),
    };
  }

  /**
   * Streams a snapshot of the node as the chunks of a file. The caller may stop early. Unless it
   * is `serializable`, the node first applies all acknowledged writes, which needs a quorum.
   *
   * @throws RequestError with the node's rejection.
   */
  async *snapshot(
    signal?: AbortSignal,
    { serializable = false }: { readonly serializable?: boolean | undefined } = {},
  ): AsyncGenerator<SnapshotPart> {
    const metadata = new Metadata();
    if (!serializable) metadata.set("hasleader", "true");
    const call = this.#maintenance.client.Snapshot({}, metadata);
    const cancel = (): void => call.cancel();
    const stopListening = onAbort(signal, cancel);
    try {
      for await (const message of call as AsyncIterable<WireSnapshot>) {
        yield { bytes: message.blob, remainingBytes: Number(message.remaining_bytes) };
      }
    } catch (error) {
      throw this.#errorOf(error as ServiceError);
    } finally {
      stopListening();
      cancel();
    }
  }

  /**
   * Returns all active alarms.
   *
   * @throws RequestError with the node's rejection.
   */
  alarms(call: EndpointCall): Promise<readonly EndpointAlarm[]> {
    return this.#alarm({ action: "GET" }, call);
  }

  /**
   * Disarms an alarm; returns whether it was active.
   *
   * @throws RequestError with the node's rejection.
   */
  async disarm({ member, kind }: EndpointAlarm, call: EndpointCall): Promise<boolean> {
    const request = { action: "DEACTIVATE", memberID: member.toString(), alarm: kind } as const;
    return (await this.#alarm(request, call)).length > 0;
  }

  async #alarm(
    request: RequestOf<MaintenanceClient["Alarm"]>,
    call: EndpointCall,
  ): Promise<readonly EndpointAlarm[]> {
    const { alarms } = await this.#maintenance.call("Alarm", request, call);
    return alarms.flatMap(({ memberID, alarm }) =>
      alarm === "NONE" ? [] : [{ member: BigInt(memberID), kind: alarm }],
    );
  }

  /** Returns the node's status, or `down` with the reason. */
  async status(call: EndpointCall): Promise<EndpointStatus> {
    const endpoint = this.address;
    try {
      return statusOf(endpoint, await this.#maintenance.call("Status", {}, call));
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      const cause = error.cause as ServiceError;
      const code = failureCode(cause);
      return {
        kind: "down",
        endpoint,
        ...(code && { code }),
        reason: failureReason(cause, endpoint),
      };
    }
  }

  async #rejectWhenSilent(call: EndpointCall, signal: AbortSignal): Promise<never> {
    for (;;) {
      await setTimeout(Math.min(call.timeoutMs, STATUS_EVERY_MS), undefined, { signal });
      await this.#maintenance.call("Status", {}, call, { signal });
    }
  }

  close(): void {
    this.#kv.close();
    this.#lease.close();
    this.#maintenance.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

interface WireSnapshot {
  readonly blob: Uint8Array;
  readonly remaining_bytes: string;
}

function statusOf(endpoint: string, wire: ReplyOf<MaintenanceClient["Status"]>): EndpointStatus {
  const memberId = Number(wire.header?.member_id ?? 0);
  const leaderId = Number(wire.leader);
  return {
    kind: "up",
    endpoint,
    version: wire.version,
    clusterId: Number(wire.header?.cluster_id ?? 0),
    memberId,
    leaderId,
    isLeader: leaderId !== 0 && leaderId === memberId,
    isLearner: wire.isLearner,
    revision: Number(wire.header?.revision ?? 0),
    raftTerm: Number(wire.raftTerm),
    raftIndex: Number(wire.raftIndex),
    raftAppliedIndex: Number(wire.raftAppliedIndex),
    stateBytes: Number(wire.dbSize),
    problems: wire.errors.map(problemOfStatusError),
    errors: wire.errors,
  };
}

/** gRPC status codes which prove that the node did not apply the request. */
const REJECTIONS: ReadonlyMap<number, ErrorCode> = new Map([
  [3, "INVALID_ARGUMENT"],
  [5, "NOT_FOUND"],
  [8, "RESOURCE_EXHAUSTED"],
  [9, "FAILED_PRECONDITION"],
  [11, "OUT_OF_RANGE"],
  [12, "UNIMPLEMENTED"],
]);
const DEADLINE_EXCEEDED = 4;

export function requestErrorOf(address: string, error: ServiceError, user?: string): RequestError {
  const accessRejection =
    keyspaceError(error) ?? accessError(error.details, { user, cause: error });
  if (accessRejection !== undefined) return accessRejection;
  const rejection = REJECTIONS.get(error.code);
  const reason = failureReason(error, address);
  // The node's messages stay unchanged; connection errors name the address.
  const isOfNode = reason === error.details;
  const outcome: Outcome = rejection === undefined ? "unknown" : "not-applied";
  return new RequestError({
    code: rejection ?? (error.code === DEADLINE_EXCEEDED ? "TIMEOUT" : "UNAVAILABLE"),
    message: isOfNode ? reason : `${address}: ${reason}`,
    outcome,
    retryable: rejection === undefined || rejection === "RESOURCE_EXHAUSTED",
    cause: error,
  });
}

function metadataOf({ priority = "normal" }: EndpointCall): Metadata {
  const metadata = new Metadata();
  metadata.set("holdfast-priority", priority);
  return metadata;
}
