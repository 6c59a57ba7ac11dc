import { type Metadata, type StatusObject, status } from "@grpc/grpc-js";
import { keyspaceOfToken, tokenOf } from "@holdfast/auth";
import type { NodeConfig } from "@holdfast/config";
import {
  type AuthorizedCall,
  type CallConnection,
  excerpt,
  type Overload,
  type ServedMethod,
  type ServedMethods,
  type StreamCall,
  UnaryCall,
} from "@holdfast/grpc-http2";
import { DEFAULT_KEYSPACE, KeyspaceError } from "@holdfast/keyspaces";
import { mayRetryCall, type Node } from "@holdfast/replica-host";
import { TOO_MANY_REQUESTS } from "../grpc/too-many-requests.ts";
import { requiresLeader } from "../grpc/unary-call.ts";
import { ClientShedder } from "./client-shedder.ts";
import type { Forwarder } from "./forwarder.ts";
import { OF_THE_CLUSTER } from "./keyspace-access.ts";
import { onPort } from "./keyspace-ports.ts";
import {
  forwardable,
  type Handler,
  handlerOf,
  KEYSPACE_HEADER,
  kindOf,
  NO_LEADER,
  type Respond,
  type RoutedCall,
  type RoutedMethod,
  reject,
  routedMethod,
  STOPPED,
  scopeOf,
  unservedStatus,
  withHandler,
} from "./routed-call.ts";
import type { ServedKeyspaces } from "./served-keyspaces.ts";

const WATCH = "/etcdserverpb.Watch/Watch";
const LOG_IN = "/etcdserverpb.Auth/Authenticate";
/** Every valid user may call this method, and it needs no quorum. */
const CHECK_USER = "/etcdserverpb.Cluster/MemberList";
/**
 * How long a login waits for the latest bindings of users, and a new connection for the check of
 * its user, in ms.
 */
const LOOK_UP_MS = 1_000;

type Caller = Omit<AuthorizedCall, "identity">;
/** The name of a keyspace, or why the client's choice is invalid. */
type Choice = string | KeyspaceError;

/** After a longer pause, a flood would arrive all at once and delay the other keyspaces. In ms. */
const SHARED_PAUSE_MS_MAX = 10;

/**
 * Reads the keyspace of each gRPC call, and passes the call to the replica that the router chooses
 * (decision 70).
 */
export class KeyspaceDispatch implements Overload {
  readonly status: StatusObject = TOO_MANY_REQUESTS;
  /** The methods of the client port. */
  readonly methods: ServedMethods;
  readonly shedder: ClientShedder;
  readonly #node: Node;
  readonly #served: ServedKeyspaces;
  readonly #forwarder: Forwarder;
  /** The keyspaces that have a port of their own, and the endpoints of that port, by its number. */
  readonly #ports = new Map<
    number | undefined,
    { readonly name: string; readonly endpoints: string }
  >();

  /** @param self This node in the cluster file. Default: no keyspace has a port of its own. */
  constructor(
    node: Node,
    served: ServedKeyspaces,
    forwarder: Forwarder,
    self?: Pick<NodeConfig, "client" | "keyspacePorts">,
  ) {
    this.shedder = new ClientShedder(node, served);
    this.#node = node;
    this.#served = served;
    this.#forwarder = forwarder;
    const { client = "", keyspacePorts = {} } = self ?? {};
    for (const [name, port] of Object.entries(keyspacePorts))
      this.#ports.set(port, { name, endpoints: onPort(client, port) });
    this.methods = served.mapMethods(
      (method) =>
        withHandler(forwardable(method), this.#handler(routedMethod(method.definition.path))),
      {
        isRequired: () => served.default.methods.logins.isRequired(),
        isPublic: (path) => served.default.methods.logins.isPublic(path),
        recognize: (call) =>
          this.#choose(call) === DEFAULT_KEYSPACE && node.router.local(DEFAULT_KEYSPACE, "quorum")
            ? served.default.methods.logins.recognize(call)
            : this.#recognize(call),
      },
    );
  }

  get pauseMsMax(): number | undefined {
    return this.#node.replicas.budgets.isShared ? SHARED_PAUSE_MS_MAX : undefined;
  }

  /** Returns the choice of a client by its port or its metadata, if it has made one. */
  explicitChoice({ metadata, connection }: Caller): Choice | undefined {
    const named = metadata.get(KEYSPACE_HEADER) as string[];
    const chosen = this.#ports.get(connection.localPort)?.name ?? named[0];
    if (chosen === undefined) return undefined;
    const other = named.find((name) => name !== chosen);
    if (other === undefined) return chosen;
    return new KeyspaceError(
      "INVALID_KEYSPACE",
      `the request selects the keyspace "${excerpt(other)}", but its port or another header selects "${excerpt(chosen)}"`,
    );
  }

  /** Whether a port serves only one keyspace. */
  isKeyspacePort(port: number | undefined): boolean {
    return this.#ports.has(port);
  }

  rejects(path: string, peer: string, metadata: Metadata, connection: CallConnection): boolean {
    const choice = this.#choose({ metadata, connection });
    // Calls that wait in an isolated replica may fill its queue, but shedding comes first.
    if (typeof choice !== "string" || this.#node.router.isIsolated(choice)) return false;
    const open = this.#node.router.local(choice, "quorum");
    return open !== undefined && this.#served.of(open).overload.rejects(path, peer, metadata);
  }

  #choose(call: Caller): Choice {
    const { authenticator } = this.#served.default.services;
    return this.explicitChoice(call) ?? authenticator.keyspaceOf(call) ?? DEFAULT_KEYSPACE;
  }

  #handler(method: RoutedMethod): Handler {
    const { path } = method;
    // Health and reflection describe the node.
    if (path.startsWith("/grpc."))
      return (call, respond) => this.#served.default.serve(path, call, respond);
    if (path === LOG_IN) return (call, respond) => void this.#logIn(method, call, respond);
    if (path === WATCH) {
      return (call, respond) => {
        // `clientv3` and jetcd close a watch permanently after "no leader", whatever its cause.
        if (!requiresLeader(call))
          (call as StreamCall).replaceFailure = (one) =>
            one.details === NO_LEADER.details ? STOPPED : one;
        this.#serve(this.#choose(call), method, call, respond);
      };
    }
    if (!path.startsWith("/holdfast.v1.Keyspaces/"))
      return (call, respond) => this.#serve(this.#choose(call), method, call, respond);
    return (call, respond) =>
      this.isKeyspacePort(call.connection.localPort)
        ? reject(call, respond, OF_THE_CLUSTER)
        : this.#serve(DEFAULT_KEYSPACE, method, call, respond);
  }

  #serve(choice: Choice, method: RoutedMethod, call: RoutedCall, respond: Respond): void {
    if (typeof choice !== "string") return reject(call, respond, unservedStatus(choice));
    if (this.shedder.shed(choice, method.path, call, respond)) return;
    const { router } = this.#node;
    const port = this.#ports.get(call.connection.localPort);
    if (port !== undefined) call.keyspacePort = port.endpoints;
    const scope = scopeOf(method, call);
    const open = router.local(choice, scope);
    if (open === undefined || (requiresLeader(call) && router.awaitsLeader(choice, scope))) {
      // The other node may listen only on loopback, and so admit everyone.
      const closed = this.#served.gate.rejection(method.path);
      if (closed !== undefined) return reject(call, respond, closed);
      return this.#forwarder.forward(choice, method, call, respond);
    }
    const served = this.#served.of(open);
    if (!mayRetryCall(kindOf(method, call), "stopped"))
      return served.serve(method.path, call, respond);
    served.serve(method.path, call, (failure, response) => {
      const hasLeft = failure?.details === STOPPED.details && router.local(choice, scope) !== open;
      if (hasLeft)
        this.#forwarder.forward(open.services.keyspace?.() ?? choice, method, call, respond);
      else respond?.(failure, response);
    });
  }

  async #chooseForLogin(call: RoutedCall): Promise<Choice> {
    const {
      keyspaces,
      services: { calls },
    } = this.#node;
    const explicit = this.explicitChoice(call);
    if (explicit !== undefined) return explicit;
    const { name } = call.request as { readonly name: string };
    // The user may have been bound a moment ago, through another node.
    if (keyspaces.ofUser(name) === undefined && keyspaces.list().length) {
      await keyspaces
        .refresh(calls.call({ timeoutMs: LOOK_UP_MS, requireLeader: true }))
        .catch(() => undefined);
    }
    // A client that renews the token of a dropped keyspace must not continue in `default`.
    return (
      keyspaces.ofUser(name)?.name ??
      keyspaceOfToken(tokenOf(call.metadata) ?? "") ??
      DEFAULT_KEYSPACE
    );
  }

  /**
   * A joining or stale node may learn the binding of a user only during its login to `default`,
   * which catches up.
   */
  async #logIn(method: RoutedMethod, call: RoutedCall, respond: Respond): Promise<void> {
    const choice = await this.#chooseForLogin(call);
    if (choice !== DEFAULT_KEYSPACE || this.explicitChoice(call) !== undefined)
      return this.#serve(choice, method, call, respond);
    const { name } = call.request as { readonly name: string };
    this.#serve(choice, method, call, (failure, response) => {
      const {
        keyspaces,
        services: { replica, calls },
      } = this.#node;
      const finish = (): void => {
        const bound = keyspaces.ofUser(name);
        if (bound === undefined) respond?.(failure, response);
        else this.#serve(bound.name, method, call, respond);
      };
      // After "authentication is not enabled", clientv3 continues in `default`. So that answer
      // needs the latest bindings.
      const isOff = failure?.code === status.FAILED_PRECONDITION;
      const { membership, leader, hasJoined } = replica.status();
      const hasNoBindings = hasJoined && leader !== undefined && membership.catalogue === undefined;
      if (!isOff || hasNoBindings) return finish();
      keyspaces
        .refresh(calls.call({ timeoutMs: LOOK_UP_MS, requireLeader: false }))
        .then(finish, (cause: unknown) => reject(call, respond, unservedStatus(cause)));
    });
  }

  /**
   * Gives a connection the budget of a user if its keyspace accepts its credentials. Only a replica
   * can check them.
   */
  #recognize({ metadata, connection }: Caller): Promise<void> | undefined {
    if (tokenOf(metadata) === undefined && connection.certificateName === undefined)
      return undefined;
    const method = this.methods.get(CHECK_USER) as ServedMethod;
    const call: RoutedCall = new UnaryCall(method.definition.requestDeserialize(Buffer.alloc(0)), {
      metadata,
      connection,
      deadline: Date.now() + LOOK_UP_MS,
    });
    call.isInternal = true;
    return new Promise((resolve) =>
      handlerOf(method)(call, (failure) => {
        if (failure === null) connection.budget.logIn();
        resolve();
      }),
    );
  }
}
