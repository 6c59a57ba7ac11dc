import { type ServedMethods, StreamCall } from "@holdfast/grpc-server";
import type { Keyspace, Keyspaces, LocalKeyspace } from "@holdfast/keyspaces";
import type { ClientServices } from "../client-services.ts";
import { createKeyspaceServices, endStreams, type ServiceOptions } from "../create-services.ts";
import { createGrpcServices } from "../grpc/grpc-server.ts";
import { OverloadedMethods } from "../grpc/overloaded-methods.ts";
import { KeyspaceAccess } from "./keyspace-access.ts";
import { showKeyspacePorts } from "./keyspace-ports.ts";
import {
  droppedError,
  handlerOf,
  type Respond,
  type RoutedCall,
  STOPPED,
  unservedStatus,
} from "./routed-call.ts";

/** These methods describe one member, so even a replica that joins or leaves answers them. */
const OF_THIS_MEMBER = /\/(Status|Hash|HashKV|MoveLeader|Describe\w+|ExplainHealing)$/;

/** The services of one replica of a named keyspace. They end with the replica, and so do all their caches. */
export class ServedKeyspace {
  readonly services: ClientServices;
  readonly overload: OverloadedMethods;
  readonly #local: LocalKeyspace;
  readonly #keyspaces: Keyspaces;
  readonly #access: KeyspaceAccess;
  readonly #methods: ServedMethods;
  readonly #streams = new Set<StreamCall>();
  /** Whether the replica joins or leaves its group, and other nodes serve its clients. */
  #isMoving = false;

  /** @param node The services of `default`. */
  constructor(
    local: LocalKeyspace,
    node: ClientServices,
    keyspaces: Keyspaces,
    options: ServiceOptions,
  ) {
    this.#local = local;
    this.#keyspaces = keyspaces;
    this.services = createKeyspaceServices(local, node, options);
    this.#access = new KeyspaceAccess(local, node);
    this.#methods = createGrpcServices(this.services, (own) => this.#access.restrict(own));
    this.overload = new OverloadedMethods(this.services.calls.admission, this.services.ledger);
    local.replica.onChange(() => this.review());
    local.replica.onRevisions(({ isAuthChanged }) => {
      if (isAuthChanged) this.checkStreams();
    });
    this.review();
  }

  get keyspace(): Keyspace {
    return this.#local.keyspace;
  }

  takes(path: string): boolean {
    return !this.#isMoving || OF_THIS_MEMBER.test(path);
  }

  serve(path: string, call: RoutedCall, respond: Respond): void {
    call.keyspace = this.keyspace.name;
    if (call instanceof StreamCall) {
      this.#streams.add(call);
      for (const end of ["error", "finish", "cancelled"])
        call.once(end, () => this.#streams.delete(call));
    }
    const shown =
      call.keyspacePort === undefined ? respond : showKeyspacePorts(call, respond, this.services);
    handlerOf(this.#methods.get(path))(call, shown);
  }

  /** A removed replica never learns the outcome of its last writes. So it sends its clients away when its move begins. */
  review(): void {
    const { name: self, memberId, role, membership } = this.#local.replica.status();
    const { name, nodes } = this.keyspace;
    const isLeaving =
      !nodes.includes(self) || membership.promotions.some(({ replaces }) => replaces === memberId);
    this.#isMoving =
      (isLeaving || role === "learner") &&
      this.#keyspaces.route(name).some((node) => node.name !== self && nodes.includes(node.name));
    if (!this.#isMoving) return;
    // A client cannot resume a snapshot or a streamed range.
    for (const call of this.#streams) if (call.request === undefined) call.fail(STOPPED);
  }

  /** Ends the streams that have lost their access with a change of authentication. */
  checkStreams(): void {
    for (const call of this.#streams) {
      const refusal = this.#access.checkSetUp(call);
      if (refusal !== undefined) call.fail(refusal);
    }
  }

  close(): void {
    const { name, id } = this.keyspace;
    if (this.#keyspaces.find(name)?.id !== id) {
      for (const call of this.#streams) call.fail(unservedStatus(droppedError(name)));
    }
    endStreams(this.services);
    this.services.load.stop();
  }
}
