import { Metadata, status } from "@grpc/grpc-js";
import { HoldfastError } from "@holdfast/base";
import {
  type CallStatus,
  type ServedMethod,
  StreamCall,
  type UnaryCall,
} from "@holdfast/grpc-http2";
import { isSerializableTxn, statusOfError, unexpectedStatus } from "@holdfast/protocol";
import { NoLeaderError } from "@holdfast/replica";
import type { CallKind, CallScope } from "@holdfast/replica-host";
import { LargeTransaction } from "../grpc/large-transactions.ts";

/** The gRPC metadata or HTTP header with which a client chooses a keyspace. */
export const KEYSPACE_HEADER = "holdfast-keyspace";

export type RoutedCall = (UnaryCall | StreamCall) & {
  /** The name of its keyspace, for the audit log. */
  keyspace?: string;
  /** The endpoints of the port that the client has used, if that port serves only this keyspace. */
  keyspacePort?: string | undefined;
  /** Whether a node has made the call, so that the audit log omits it. */
  isInternal?: boolean | undefined;
};

/** Ends a unary call. Streams have no such function. */
export type Respond = ((failure: CallStatus | null, response?: object) => void) | undefined;
export type Handler = (call: RoutedCall, respond: Respond) => void;

/** etcd's clients and the SDK open their streams again after this status. */
export const STOPPED: CallStatus = {
  code: status.UNAVAILABLE,
  details: "etcdserver: server stopped",
};

export function handlerOf(method: ServedMethod | undefined): Handler {
  return method?.handler as unknown as Handler;
}

export function withHandler(method: ServedMethod, handler: Handler): ServedMethod {
  return { ...method, handler: handler as unknown as ServedMethod["handler"] };
}

export function reject(call: RoutedCall, respond: Respond, failure: CallStatus): void {
  if (call instanceof StreamCall) call.fail(failure);
  else respond?.(failure);
}

/** Returns the status for a call that no replica has started. */
export function unservedStatus(failure: unknown): CallStatus {
  if (!(failure instanceof HoldfastError)) return unexpectedStatus(failure);
  const metadata = new Metadata();
  metadata.set("holdfast-code", failure.code);
  metadata.set("holdfast-outcome", "not-applied");
  metadata.set("holdfast-retryable", String(failure.retryable));
  return { ...(statusOfError(failure) ?? unexpectedStatus(failure)), metadata };
}

export const NO_LEADER: CallStatus = unservedStatus(new NoLeaderError("no leader is reachable"));

const TXN = "/etcdserverpb.KV/Txn";

/** What the router must know about a gRPC method. See `ClientCall`. */
export interface RoutedMethod {
  readonly path: string;
  readonly kind: CallKind;
  readonly scope: CallScope;
}

/** The methods, by name, that are not writes which need a quorum. */
const ROUTES: readonly (readonly [CallKind, CallScope, string])[] = [
  ["read", "quorum", "Range LeaseTimeToLive LeaseLeases MemberList ListMembers Leader"],
  ["read", "quorum", "Authenticate AuthStatus UserGet UserList RoleGet RoleList"],
  ["read", "quorum", "ListQueues ListDeadJobs"],
  ["read", "member", "Status MeasurePrefixes"],
  ["claim", "quorum", "Lock Campaign Take"],
  ["write", "stream", "Watch LeaseKeepAlive Observe"],
  ["write", "member", "Alarm Hash HashKV Snapshot Defragment MoveLeader"],
  ["write", "member", "DescribeNode DescribeLoad ExplainHealing StopNode"],
];

export function routedMethod(path: string): RoutedMethod {
  const name = path.slice(path.lastIndexOf("/") + 1);
  const route = ROUTES.find(([, , names]) => names.split(" ").includes(name));
  return { path, kind: route?.[0] ?? "write", scope: route?.[1] ?? "quorum" };
}

/** A second claim takes the first one over only if both name the same lease. */
export function kindOf({ kind }: RoutedMethod, { request }: RoutedCall): CallKind {
  return kind === "claim" && Number((request as { lease: string }).lease) === 0 ? "write" : kind;
}

export function scopeOf(method: RoutedMethod, call: RoutedCall): CallScope {
  if (kindOf(method, call) === "claim") return "stream";
  return isSerializable(method.path, call) ? "serializable" : method.scope;
}

export function isSerializable(path: string, { request }: RoutedCall): boolean {
  // Decoding a long transaction is too costly for a call that is almost certainly a write.
  if (path === TXN && !(request instanceof LargeTransaction))
    return isSerializableTxn(request as Parameters<typeof isSerializableTxn>[0]);
  return (request as { serializable?: boolean } | undefined)?.serializable === true;
}

const ENCODED: unique symbol = Symbol("the bytes of a request");
type Request = { [ENCODED]?: Buffer };

/**
 * Lets a method keep the bytes of each request, and send responses that another node has encoded.
 */
export function forwardable({ definition, ...method }: ServedMethod): ServedMethod {
  const requestDeserialize = (bytes: Buffer): object => {
    const request: Request = definition.requestDeserialize(bytes);
    request[ENCODED] = bytes;
    return request;
  };
  const responseSerialize = (response: object): Buffer =>
    Buffer.isBuffer(response) ? response : definition.responseSerialize(response);
  return { ...method, definition: { ...definition, requestDeserialize, responseSerialize } };
}

/** Returns the bytes of a request of a {@link forwardable} method. */
export function bytesOf(request: Request): Buffer {
  return request[ENCODED] as Buffer;
}
