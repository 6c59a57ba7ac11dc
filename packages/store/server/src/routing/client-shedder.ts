import { status } from "@grpc/grpc-js";
import { type CallConnection, type CallStatus, StreamCall } from "@holdfast/grpc-http2";
import type { Node, OpenReplica } from "@holdfast/replica-host";
import { requiresLeader } from "../grpc/unary-call.ts";
import { isSerializable, NO_LEADER, type Respond, type RoutedCall, reject } from "./routed-call.ts";
import type { ServedKeyspaces } from "./served-keyspaces.ts";

/**
 * How long a connection stays open after its first shed call, in ms. A client sends all its queued
 * calls when it connects, and the serializable reads among them must get through.
 */
const GOAWAY_DELAY_MS = 20;
/**
 * How long the HTTP/2 handshake of a shed client's next connection takes, in ms. The client uses
 * its other endpoints meanwhile, and cannot reconnect in a tight loop.
 */
const HANDSHAKE_DELAY_MS = 400;
/** A connection that arrives later than this after a GOAWAY is not taken for its reconnect. */
const RECONNECT_MS_MAX = 1_000;

/**
 * How long a watch that requires no leader stays on an isolated node, in ms. Waiting is safe from
 * compactions, and most partitions are shorter.
 */
const WATCH_PATIENCE_MS = 7_000;

/** The SDK's sessions and the admin API report a lost quorum themselves. */
const DATA_SERVICES =
  /^\/(etcdserverpb\.(KV|Lease)|holdfast\.v1\.(KV|Queue)|v3lockpb\.Lock|v3electionpb\.Election)\//;
const WATCH = "/etcdserverpb.Watch/Watch";
const KEEP_ALIVE = "/etcdserverpb.Lease/LeaseKeepAlive";

/** `clientv3` takes this text as proof that a write has not started, and retries it. */
const NO_CONNECTION: CallStatus = {
  code: status.UNAVAILABLE,
  details: "there is no connection available",
};

/**
 * Sends the `clientv3` clients of an isolated or starved replica to their other endpoints
 * (decision 86). No other library recovers from that with a single endpoint, so their calls wait,
 * as on etcd.
 */
export class ClientShedder {
  readonly #node: Node;
  readonly #served: ServedKeyspaces;
  readonly #watchTimers = new WeakMap<OpenReplica, NodeJS.Timeout>();
  /** The keyspaces whose watches have just been ended, and are being reopened. */
  readonly #movingWatches = new Set<string>();
  readonly #goaways = new WeakMap<CallConnection, Promise<void>>();
  /** For each host, the timers of the reconnects that are expected from it. */
  readonly #reconnects = new Map<string, Set<NodeJS.Timeout>>();

  constructor(node: Node, served: ServedKeyspaces) {
    this.#node = node;
    this.#served = served;
    node.router.onIsolated((open) => this.#isolated(open));
    node.router.onStarved((open) => this.#endStreams(open, (_, path) => path === KEEP_ALIVE));
  }

  /** Call this once for each new gRPC connection. */
  handshakeDelayMs(peer: string): number {
    const host = hostOf(peer);
    const [expected] = this.#reconnects.get(host) ?? [];
    if (expected === undefined) return 0;
    this.#forget(host, expected);
    return HANDSHAKE_DELAY_MS;
  }

  /**
   * Rejects a call that needs a quorum if the replica is isolated, and returns whether it
   * does. Clients retry a shed write, so the call must not have started anywhere.
   */
  shed(keyspace: string, path: string, call: RoutedCall, respond: Respond): boolean {
    if (!this.#node.router.isIsolated(keyspace) || !isClientv3(call)) return false;
    // A watch may have been on a connection that is already draining, and return on a newer one.
    const isMoving = path === WATCH && this.#movingWatches.has(keyspace);
    if (call instanceof StreamCall ? !isMoving : !needsQuorum(path, call)) return false;
    const { connection } = call;
    const sent =
      this.#goaways.get(connection) ??
      new Promise((resolve) => setTimeout(resolve, GOAWAY_DELAY_MS)).then(() => {
        this.#goaways.delete(connection);
        this.#sendGoaway(connection);
      });
    this.#goaways.set(connection, sent);
    // GOAWAY goes first. Otherwise round robin could pick this connection for the retry.
    void sent.then(() => reject(call, respond, requiresLeader(call) ? NO_LEADER : NO_CONNECTION));
    return true;
  }

  /** Ends each stream only once: a client that returns has no better endpoint. */
  #isolated(open: OpenReplica): void {
    this.#endStreams(
      open,
      (call, path) => path === KEEP_ALIVE || (path === WATCH && requiresLeader(call)),
    );
    const moveWatches = (): void => {
      if (!this.#node.router.isIsolated(open.name)) return;
      this.#movingWatches.add(open.name);
      setTimeout(() => this.#movingWatches.delete(open.name), HANDSHAKE_DELAY_MS).unref();
      this.#endStreams(open, (_, path) => path === WATCH);
    };
    clearTimeout(this.#watchTimers.get(open));
    this.#watchTimers.set(open, setTimeout(moveWatches, WATCH_PATIENCE_MS).unref());
  }

  #endStreams(open: OpenReplica, isChosen: (call: StreamCall, path: string) => boolean): void {
    this.#served.of(open).handOverStreams((call, path) => {
      if (!isClientv3(call) || !isChosen(call, path)) return false;
      this.#sendGoaway(call.connection);
      return true;
    });
  }

  #sendGoaway(connection: CallConnection): void {
    if (connection.drain === undefined || this.#goaways.has(connection)) return;
    this.#goaways.set(connection, Promise.resolve());
    connection.drain();
    const host = hostOf(connection.peer);
    const timer = setTimeout(() => this.#forget(host, timer), RECONNECT_MS_MAX).unref();
    this.#reconnects.set(host, (this.#reconnects.get(host) ?? new Set()).add(timer));
  }

  #forget(host: string, timer: NodeJS.Timeout): void {
    clearTimeout(timer);
    const timers = this.#reconnects.get(host);
    if (timers?.delete(timer) && timers.size === 0) this.#reconnects.delete(host);
  }
}

/** Its retry interceptor adds this header. A plain `grpc-go` client has the same user agent. */
function isClientv3({ metadata }: RoutedCall): boolean {
  return metadata.get("client-api-version").length > 0;
}

function hostOf(peer: string): string {
  return peer.slice(0, peer.lastIndexOf(":"));
}

function needsQuorum(path: string, call: RoutedCall): boolean {
  switch (path) {
    case "/etcdserverpb.Cluster/MemberList":
      return (call.request as { readonly linearizable: boolean }).linearizable;
    case "/etcdserverpb.Auth/Authenticate":
      // Only root can log in without a quorum.
      return (call.request as { readonly name: string }).name !== "root";
    case "/etcdserverpb.Lease/LeaseLeases":
      return false;
    default:
      return DATA_SERVICES.test(path) && !isSerializable(path, call);
  }
}
