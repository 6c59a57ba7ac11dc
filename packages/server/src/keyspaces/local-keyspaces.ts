import {
  ClientConnection,
  type ClientSocket,
  NEVER_OVERLOADED,
  type ServedMethods,
  type SharedLimits,
  UnaryCall,
} from "@holdfast/grpc-server";
import type { Keyspaces, LocalKeyspace } from "@holdfast/keyspaces";
import type { ClientServices } from "../client-services.ts";
import type { ServiceOptions } from "../create-services.ts";
import { NOT_HERE, originOf } from "./forwarded-headers.ts";
import { FORWARDING_WINDOW_BYTES } from "./forwarding-link.ts";
import { type Respond, type RoutedCall, refuse, withHandler } from "./routed-call.ts";
import { ServedKeyspace } from "./served-keyspace.ts";

/** Many clients share a connection from another node. That node limits each of them, and none may stall the others. */
const FORWARDING_CONNECTION = {
  streamsMax: 65_536,
  openHeaderBytesMax: 256 * 1024 * 1024,
  controlFramesMax: Number.POSITIVE_INFINITY,
  waitingBytesMax: Number.POSITIVE_INFINITY,
  streamWindowBytes: FORWARDING_WINDOW_BYTES,
};

/** Serves the replicas of named keyspaces on this node. A replica gets its services with its first call. */
export class LocalKeyspaces {
  readonly #node: ClientServices;
  readonly #keyspaces: Keyspaces;
  readonly #options: ServiceOptions;
  readonly #served = new Map<LocalKeyspace, ServedKeyspace>();
  readonly #connections = new Set<ClientConnection>();
  #forwardedMethods: ServedMethods | undefined;
  #isDraining = false;

  constructor(node: ClientServices, keyspaces: Keyspaces, options: ServiceOptions) {
    this.#node = node;
    this.#keyspaces = keyspaces;
    this.#options = options;
    keyspaces.onReplica((local) => () => {
      this.#served.get(local)?.close();
      this.#served.delete(local);
    });
    keyspaces.onChange(() => {
      for (const served of this.all) served.review();
      if (keyspaces.hasMissedAuth) for (const served of this.all) served.checkStreams();
    });
    node.replica.onRevisions(({ isAuthChanged }) => {
      if (isAuthChanged) for (const served of this.all) served.checkStreams();
    });
  }

  /** The keyspaces that have had a call. */
  get all(): readonly ServedKeyspace[] {
    return [...this.#served.values()];
  }

  /** Returns the services of a keyspace if this node should run the calls of a method itself. */
  taking(name: string, path: string): ServedKeyspace | undefined {
    const local = this.#keyspaces.local(name);
    if (local === undefined || this.#isDraining) return undefined;
    let served = this.#served.get(local);
    if (served === undefined) {
      served = new ServedKeyspace(local, this.#node, this.#keyspaces, this.#options);
      this.#served.set(local, served);
    }
    return served.takes(path) ? served : undefined;
  }

  /** Serves a connection of the peer port over which another node forwards calls. */
  accept(
    socket: ClientSocket,
    methods: ServedMethods,
    shared: SharedLimits,
    messageBytesMax: number,
  ): void {
    if (this.#isDraining) return void socket.destroy();
    this.#forwardedMethods ??= methods.map((method) =>
      // The refusal of a large public request would slow down all clients of this connection.
      withHandler({ ...method, isPublic: false }, (call, respond) =>
        this.#serveForwarded(method.definition.path, call, respond),
      ),
    );
    const parts = {
      methods: this.#forwardedMethods,
      overload: NEVER_OVERLOADED,
      logger: this.#node.logger,
      shared,
    };
    const connection = new ClientConnection(socket, parts, {
      ...FORWARDING_CONNECTION,
      messageBytesMax,
    });
    this.#connections.add(connection);
    socket.once("close", () => this.#connections.delete(connection));
  }

  /** Ends all streams, and takes no new calls. */
  drain(): void {
    this.#isDraining = true;
    for (const connection of this.#connections) connection.drain();
    for (const served of this.all) served.close();
  }

  #serveForwarded(path: string, call: RoutedCall, respond: Respond): void {
    const origin = originOf(call.metadata);
    const served = origin && this.taking(origin.keyspace, path);
    if (origin === undefined || served?.keyspace.id !== origin.id)
      return refuse(call, respond, NOT_HERE);
    const { peer, certificateName, keyspacePort, takesParts } = origin;
    const connection = { peer, certificateName, budget: call.connection.budget };
    if (call instanceof UnaryCall) call.takesStreamedResponse = takesParts;
    served.serve(path, Object.assign(call, { connection, keyspacePort }), respond);
  }
}
