import type { ClusterId, Logger } from "@holdfast/base";
import {
  ClientConnection,
  type ClientSocket,
  NEVER_OVERLOADED,
  type ServedMethods,
  type SharedLimits,
  UnaryCall,
} from "@holdfast/grpc-http2";
import type { Router } from "@holdfast/replica-host";
import { NOT_HERE, originOf } from "./forwarded-headers.ts";
import { FORWARDING_WINDOW_BYTES } from "./forwarding-link.ts";
import {
  type Respond,
  type RoutedCall,
  type RoutedMethod,
  reject,
  routedMethod,
  scopeOf,
  withHandler,
} from "./routed-call.ts";
import type { ServedKeyspaces } from "./served-keyspaces.ts";

/**
 * Many clients share a connection from another node. That node limits each of them, and none may
 * stall the others.
 */
const FORWARDING_CONNECTION = {
  streamsMax: 65_536,
  openHeaderBytesMax: 256 * 1024 * 1024,
  controlFramesMax: Number.POSITIVE_INFINITY,
  waitingBytesMax: Number.POSITIVE_INFINITY,
  streamWindowBytes: FORWARDING_WINDOW_BYTES,
};

/** Serves the connections of the peer port over which other nodes forward calls. */
export class ForwardedConnections {
  readonly #router: Router;
  readonly #served: ServedKeyspaces;
  readonly #logger: Logger;
  readonly #methods: ServedMethods;
  /** Each promise resolves when its connection has closed. */
  readonly #connections = new Map<ClientConnection, Promise<void>>();
  #isDraining = false;

  constructor(router: Router, served: ServedKeyspaces, logger: Logger) {
    this.#router = router;
    this.#served = served;
    this.#logger = logger;
    this.#methods = served.mapMethods((method) => {
      const routed = routedMethod(method.definition.path);
      // The rejection of a large public request would slow down all clients of this connection.
      return withHandler({ ...method, isPublic: false }, (call, respond) =>
        this.#serve(routed, call, respond),
      );
    });
  }

  accept(socket: ClientSocket, shared: SharedLimits, messageBytesMax: number): void {
    if (this.#isDraining) return void socket.destroy();
    const parts = {
      methods: this.#methods,
      overload: NEVER_OVERLOADED,
      logger: this.#logger,
      // The other node has admitted these requests. Two nodes must not wait for each other.
      shared: { ...shared, large: undefined },
    };
    const connection = new ClientConnection(socket, parts, {
      ...FORWARDING_CONNECTION,
      messageBytesMax,
    });
    this.#connections.set(
      connection,
      new Promise((resolve) => socket.once("close", () => resolve())),
    );
    socket.once("close", () => this.#connections.delete(connection));
  }

  /** Takes no new calls. */
  drain(): void {
    this.#isDraining = true;
    for (const connection of this.#connections.keys()) connection.drain();
  }

  /**
   * After {@link drain}, resolves when all calls have their responses. That includes calls that no
   * handler has counted yet, such as those that wait for their authorization.
   */
  idle(): Promise<unknown> {
    return Promise.all(this.#connections.values());
  }

  #serve(method: RoutedMethod, call: RoutedCall, respond: Respond): void {
    const origin = originOf(call.metadata);
    const open =
      origin &&
      this.#router.accept(
        { name: origin.keyspace, id: origin.id as ClusterId },
        scopeOf(method, call),
        origin.minRevision,
      );
    if (origin === undefined || open === undefined) return reject(call, respond, NOT_HERE);
    const { peer, certificateName, keyspacePort, takesParts, isInternal } = origin;
    const connection = { peer, certificateName, budget: call.connection.budget };
    if (call instanceof UnaryCall) call.takesStreamedResponse = takesParts;
    this.#served
      .of(open)
      .serve(method.path, Object.assign(call, { connection, keyspacePort, isInternal }), respond);
  }
}
