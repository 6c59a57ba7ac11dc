import { type CallStatus, type ServedMethods, StreamCall } from "@holdfast/grpc-http2";
import { endStreams } from "@holdfast/replica-host";
import type { ClientGate } from "../client-gate.ts";
import type { ClientServices } from "../client-services.ts";
import { createGrpcServices } from "../grpc/grpc-server.ts";
import { HAND_OVER } from "../grpc/handlers/watch-handlers.ts";
import { OverloadedMethods } from "../grpc/overloaded-methods.ts";
import { endingWithTokens } from "./expiring-streams.ts";
import { type KeyspaceAccess, whileRunning } from "./keyspace-access.ts";
import { showKeyspacePorts } from "./keyspace-ports.ts";
import { handlerOf, type Respond, type RoutedCall, STOPPED } from "./routed-call.ts";

/** The gRPC methods of one replica. They end with the replica, and so do all their caches. */
export class ServedKeyspace {
  readonly services: ClientServices;
  readonly methods: ServedMethods;
  readonly overload: OverloadedMethods;
  readonly #access: KeyspaceAccess | undefined;
  readonly #gate: ClientGate;
  /** The open streams, with the paths of their methods. */
  readonly #streams = new Map<StreamCall, string>();

  /** @param access What a named keyspace rejects in addition to its own permissions. */
  constructor(services: ClientServices, access: KeyspaceAccess | undefined, gate: ClientGate) {
    this.services = services;
    this.#access = access;
    this.#gate = gate;
    this.methods = createGrpcServices(services, (own) =>
      endingWithTokens(
        gate.restrict(access?.restrict(own) ?? whileRunning(services, own), access === undefined),
        services.edge.clock,
        services.authenticator,
      ),
    );
    this.overload = new OverloadedMethods(services.calls.admission, services.rpcMetrics);
  }

  /** Runs the handler of a method. {@link createGrpcServices} lists the handlers. */
  serve(path: string, call: RoutedCall, respond: Respond): void {
    const { keyspace, edge } = this.services;
    if (keyspace !== undefined) call.keyspace = keyspace().name;
    if (call instanceof StreamCall) {
      this.#streams.set(call, path);
      for (const end of ["error", "finish", "cancelled"])
        call.once(end, () => this.#streams.delete(call));
    }
    const shown =
      call.keyspacePort === undefined ? respond : showKeyspacePorts(call, respond, edge);
    handlerOf(this.methods.get(path))(call, shown);
  }

  /**
   * Ends the streams that a client can resume on another node. It cannot resume a snapshot or a
   * streamed range.
   */
  handOverStreams(isChosen: (call: StreamCall, path: string) => boolean = () => true): void {
    for (const [call, path] of this.#streams) {
      if (call.request !== undefined || !isChosen(call, path)) continue;
      if (!call.emit(HAND_OVER)) call.fail(STOPPED);
    }
  }

  /** Ends the streams that have lost their access with a change of authentication. */
  checkStreams(): void {
    const isClosed = this.#gate.lacksSetting;
    if (this.#access === undefined && !isClosed) return;
    for (const [call, path] of this.#streams) {
      const rejection = isClosed ? this.#gate.rejection(path) : this.#access?.checkSetUp(call);
      if (rejection !== undefined) call.fail(rejection);
    }
  }

  /**
   * Ends all streams, and rejects new ones. Without `failure`, their clients continue on another
   * node.
   */
  close(failure?: CallStatus): void {
    if (failure !== undefined) for (const call of this.#streams.keys()) call.fail(failure);
    endStreams(this.services);
    this.services.keepAlives.drain();
    this.services.load.stop();
  }
}
