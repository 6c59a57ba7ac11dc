import { status } from "@grpc/grpc-js";
import { type CallConnection, type CallStatus, UNPROCESSED } from "@holdfast/grpc-http2";
import { isSerializableTxn } from "@holdfast/protocol";
import { NoLeaderError } from "@holdfast/replica";
import type { Node } from "@holdfast/replica-host";
import { LargeTransaction } from "../grpc/large-transactions.ts";
import { contextOf } from "../grpc/unary-call.ts";
import {
  isSerializable,
  type Respond,
  type RoutedCall,
  refuse,
  unservedStatus,
} from "./routed-call.ts";

/**
 * How long a connection stays open after its first shed call, in ms. A client sends all its queued
 * calls when it connects, and the serializable reads among them must get through.
 */
const GOAWAY_DELAY_MS = 20;
/**
 * How long an isolated node delays the HTTP/2 handshake, in ms. Clients use their other endpoints
 * meanwhile, and cannot reconnect in a tight loop. `pick_first` tries its next address after 250
 * ms.
 */
const HANDSHAKE_DELAY_MS = 400;

/** The SDK's sessions and the admin API report a lost quorum themselves. */
const DATA_SERVICES = /^\/(etcdserverpb\.(KV|Watch|Lease)|v3lockpb\.Lock|v3electionpb\.Election)\//;

const NO_LEADER = unservedStatus(new NoLeaderError("this node is isolated from the quorum"));
/** `clientv3` takes this text as proof that a write has not started, and retries it. */
const NO_CONNECTION: CallStatus = {
  code: status.UNAVAILABLE,
  details: "there is no connection available",
};

/** Sends the clients of an isolated replica to their other endpoints (decision 86). */
export class ClientShedder {
  readonly #node: Node;
  readonly #goaways = new WeakMap<CallConnection, Promise<void>>();

  constructor(node: Node) {
    this.#node = node;
  }

  /** A connection has not chosen a keyspace yet, so any isolated replica counts. */
  get handshakeDelayMs(): number {
    const { replicas, router } = this.#node;
    return replicas.all.some(({ name }) => router.isIsolated(name)) ? HANDSHAKE_DELAY_MS : 0;
  }

  /**
   * Rejects a call that needs a quorum if the replica is isolated, and returns whether it does.
   * Clients retry a shed write, so the call must not have started anywhere.
   */
  shed(keyspace: string, path: string, call: RoutedCall, respond: Respond): boolean {
    if (!this.#node.router.isIsolated(keyspace) || !needsQuorum(path, call)) return false;
    // GOAWAY goes first. Otherwise round robin could pick this connection for the only retry.
    void this.#goAway(call.connection).then(() => refuse(call, respond, statusFor(call)));
    return true;
  }

  #goAway(connection: CallConnection): Promise<void> {
    const sent =
      this.#goaways.get(connection) ??
      new Promise((resolve) => setTimeout(resolve, GOAWAY_DELAY_MS)).then(() =>
        connection.drain?.(),
      );
    this.#goaways.set(connection, sent);
    return sent;
  }
}

function needsQuorum(path: string, call: RoutedCall): boolean {
  switch (path) {
    case "/etcdserverpb.KV/Txn":
      // Decoding a long transaction is too costly for a call that is almost certainly a write.
      if (call.request instanceof LargeTransaction) return true;
      return !isSerializableTxn(call.request as Parameters<typeof isSerializableTxn>[0]);
    case "/etcdserverpb.Cluster/MemberList":
      return (call.request as { readonly linearizable: boolean }).linearizable;
    case "/etcdserverpb.Auth/Authenticate":
      // Only root can log in without a quorum.
      return (call.request as { readonly name: string }).name !== "root";
    default:
      return DATA_SERVICES.test(path) && !isSerializable(call);
  }
}

/** No single status makes all libraries retry a write. See docs/guides/gray-failures.md. */
function statusFor(call: RoutedCall): CallStatus {
  const { userAgent = "" } = call.connection;
  // `clientv3` and jetcd close a watch permanently after this status.
  if (contextOf(call).requireLeader) return NO_LEADER;
  if (userAgent.includes("grpc-go/")) return NO_CONNECTION;
  return userAgent.includes("grpc-java") ? UNPROCESSED : NO_LEADER;
}
