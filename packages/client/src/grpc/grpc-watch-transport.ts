import {
  type ChannelInterface,
  type ClientDuplexStream,
  connectivityState,
  Metadata,
  type ServiceError,
} from "@grpc/grpc-js";
import { type EtcdProtocol, isNodeFull, withoutAdvice } from "@holdfast/protocol";
import type { KeyValue } from "@holdfast/protocol/commands";
import { type Cancel, SystemClock } from "@holdfast/protocol/runtime";
import type {
  ReportedChange,
  WatchFailure,
  WatchRequest,
  WatchStream,
  WatchStreamListener,
  WatchTransport,
} from "../core/watches/watch-transport.ts";
import { decodeKeyValue, loadProtocol, type WireKeyValue } from "./client-protocol.ts";
import { failureReason } from "./failure-reason.ts";
import { keyspaceError } from "./keyspace-metadata.ts";
import { accessError, type Login } from "./login.ts";
import type { NodeAccess } from "./node-access.ts";

type WatchClient = InstanceType<EtcdProtocol["etcdserverpb"]["Watch"]>;
type Call = ClientDuplexStream<object, WireWatchResponse>;

interface WireWatchResponse {
  readonly header: { readonly cluster_id: string; readonly revision: string } | null;
  readonly watch_id: string;
  readonly created: boolean;
  readonly canceled: boolean;
  readonly compact_revision: string;
  readonly cancel_reason: string;
  /** Further parts of this response follow. */
  readonly fragment: boolean;
  readonly events: readonly {
    readonly type: string;
    readonly kv: WireKeyValue;
    readonly prev_kv: WireKeyValue | null;
  }[];
}

/** The id in a progress notification for all watches of a stream. */
const ALL_WATCHES = -1;

/** Opens etcd's Watch streams. All streams to one node share a connection. */
export class GrpcWatchTransport implements WatchTransport {
  readonly #access: NodeAccess;
  readonly #clients = new Map<string, WatchClient>();

  constructor(access: NodeAccess) {
    this.#access = access;
  }

  open(address: string, listener: WatchStreamListener): WatchStream {
    const client = this.#client(address);
    const broken = (): void => this.#discard(address, client);
    const { logIn } = this.#access;
    return new GrpcWatchStream(client, { address, logIn, broken }, listener);
  }

  close(): void {
    const clients = [...this.#clients.values()];
    this.#clients.clear();
    for (const client of clients) client.close();
  }

  /**
   * Gives the next stream a new connection, with current certificates. Other streams that still use
   * the old one continue.
   */
  #discard(address: string, client: WatchClient): void {
    if (this.#clients.get(address) !== client) return;
    this.#clients.delete(address);
    client.close();
  }

  #client(address: string): WatchClient {
    const { Watch } = loadProtocol().etcdserverpb;
    return this.#clients.getOrInsertComputed(address, () => new Watch(...this.#access.to(address)));
  }
}

const clock = new SystemClock();
/** The poll interval for a connection that is not ready, in ms. */
const CHECK_MS = 250;
/**
 * Counted in checks and not in time, so that a blocked event loop does not count against the node.
 */
const CONNECTION_CHECKS_MAX = 12;

interface GrpcWatchStreamDeps {
  readonly address: string;
  readonly logIn: Login;
  /** Called when the node or the network has ended the stream. */
  broken(): void;
}

class GrpcWatchStream implements WatchStream {
  readonly #call: Call;
  readonly #listener: WatchStreamListener;
  readonly #logIn: Login;
  readonly #broken: () => void;
  #isOver = false;
  #cancelCheck: Cancel | undefined;

  constructor(
    client: WatchClient,
    { address, logIn, broken }: GrpcWatchStreamDeps,
    listener: WatchStreamListener,
  ) {
    this.#listener = listener;
    this.#logIn = logIn;
    this.#broken = broken;
    const metadata = new Metadata();
    // With this header, a node that has no leader ends the stream instead of staying silent.
    metadata.set("hasleader", "true");
    this.#call = client.Watch(metadata) as unknown as Call;
    this.#call.on("data", (response) => this.#received(response));
    this.#call.on("error", (error: ServiceError) => {
      const rejection = keyspaceError(error) ?? logIn.rejectionOf(error);
      if (rejection === undefined || this.#isOver) return this.#end(failureReason(error, address));
      this.close();
      listener.notLoggedIn(rejection);
    });
    this.#call.on("end", () => this.#end("the node closed the stream"));
    this.#expectConnection(client.getChannel(), CONNECTION_CHECKS_MAX);
  }

  create(request: WatchRequest): void {
    const filters = [
      ...(request.puts ? [] : ["NOPUT"]),
      ...(request.deletions ? [] : ["NODELETE"]),
    ];
    this.#write({
      create_request: {
        key: request.key,
        range_end: request.rangeEnd,
        start_revision: request.startRevision,
        progress_notify: true,
        prev_kv: request.previous,
        fragment: true,
        filters,
      },
    });
  }

  cancel(id: number): void {
    this.#write({ cancel_request: { watch_id: id } });
  }

  requestProgress(): void {
    this.#write({ progress_request: {} });
  }

  close(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#cancelCheck?.();
    this.#call.cancel();
  }

  #write(request: object): void {
    if (!this.#isOver) this.#call.write(request);
  }

  /**
   * grpc-js waits indefinitely for a silent node, and reports no failed connection under fake
   * timers.
   */
  #expectConnection(channel: ChannelInterface, checksLeft: number): void {
    this.#cancelCheck = clock.timer(CHECK_MS, () => {
      const state = channel.getConnectivityState(false);
      if (state === connectivityState.READY) return;
      if (state === connectivityState.TRANSIENT_FAILURE || checksLeft === 1)
        this.#end("no connection");
      else this.#expectConnection(channel, checksLeft - 1);
    });
  }

  #received(response: WireWatchResponse): void {
    if (this.#isOver) return;
    this.#cancelCheck?.();
    const revision = Number(response.header?.revision ?? 0);
    const clusterId = Number(response.header?.cluster_id ?? 0);
    const id = Number(response.watch_id);
    const listener = this.#listener;
    if (clusterId !== 0 && !listener.acceptsCluster(clusterId))
      this.#end("the node belongs to another cluster");
    else if (response.created && response.canceled) listener.rejected(this.#failureOf(response));
    else if (response.created) listener.created(id, revision);
    else if (response.canceled) listener.canceled(id, this.#failureOf(response));
    else if (id === ALL_WATCHES) listener.progressed(revision);
    else
      listener.changed(id, response.events.map(changeOf), response.fragment ? undefined : revision);
  }

  #failureOf({ compact_revision, cancel_reason: reason }: WireWatchResponse): WatchFailure {
    if (isNodeFull(reason)) return { kind: "full", reason: withoutAdvice(reason) };
    if (compact_revision !== "0")
      return { kind: "compacted", compactRevision: Number(compact_revision) };
    if (this.#logIn.rejected(reason)) return { kind: "stale-login", reason };
    const { user } = this.#logIn;
    return { kind: "rejected", reason, errorFor: (keys) => accessError(reason, { user, keys }) };
  }

  #end(reason: string): void {
    if (this.#isOver) return;
    this.close();
    this.#broken();
    this.#listener.ended(reason);
  }
}

function changeOf({ type, kv, prev_kv }: WireWatchResponse["events"][number]): ReportedChange {
  return {
    kind: type === "DELETE" ? "delete" : "put",
    kv: copyOf(kv),
    previous: prev_kv === null ? undefined : copyOf(prev_kv),
  };
}

/** The decoder returns views, each of which would keep the whole response in memory. */
function copyOf(wire: WireKeyValue): KeyValue {
  return decodeKeyValue({ ...wire, key: unpooled(wire.key), value: unpooled(wire.value) });
}

/** `Buffer.from` would return a view of Node's shared pool. */
function unpooled(bytes: Uint8Array): Uint8Array {
  const copy = Buffer.alloc(bytes.length);
  copy.set(bytes);
  return copy;
}
