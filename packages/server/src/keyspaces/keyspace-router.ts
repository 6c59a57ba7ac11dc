import { type Metadata, type StatusObject, status } from "@grpc/grpc-js";
import { keyspaceOfToken, tokenOf } from "@holdfast/auth";
import {
  type AuthorizedCall,
  type CallConnection,
  excerpt,
  type Overload,
  type ServedMethod,
  type ServedMethods,
  UnaryCall,
} from "@holdfast/grpc-server";
import { DEFAULT_KEYSPACE, KeyspaceError } from "@holdfast/keyspaces";
import type { ClientServices } from "../client-services.ts";
import type { ServiceOptions } from "../create-services.ts";
import { OverloadedMethods } from "../grpc/overloaded-methods.ts";
import { TOO_MANY_REQUESTS } from "../grpc/too-many-requests.ts";
import { ForwardedCall, mayRepeat } from "./forwarded-call.ts";
import { Forwarder } from "./forwarder.ts";
import { OF_THE_CLUSTER } from "./keyspace-access.ts";
import { onPort } from "./keyspace-ports.ts";
import { LocalKeyspaces } from "./local-keyspaces.ts";
import {
  forwardable,
  type Handler,
  handlerOf,
  KEYSPACE_HEADER,
  type Respond,
  type RoutedCall,
  refuse,
  unservedStatus,
  withHandler,
} from "./routed-call.ts";

const LOG_IN = "/etcdserverpb.Auth/Authenticate";
/** Every valid user may call this method, and it needs no quorum. */
const CHECK_USER = "/etcdserverpb.Cluster/MemberList";
/** How long a log-in waits for the latest bindings of users, and a new connection for the check of its user, in ms. */
const LOOK_UP_MS = 1_000;

type Caller = Omit<AuthorizedCall, "identity">;
/** The name of a keyspace, or why the client's choice is invalid. */
type Choice = string | KeyspaceError;

/** After a longer pause, a flood would arrive all at once and delay the other keyspaces. In ms. */
const SHARED_PAUSE_MS_MAX = 10;

/** Chooses the keyspace of each call, and passes the call to this node's services or to another node (decision 70). */
export class KeyspaceRouter implements Overload {
  readonly status: StatusObject = TOO_MANY_REQUESTS;
  /** The methods of the client port. */
  readonly methods: ServedMethods;
  /** Both are missing on a node that has only `default`. */
  readonly local: LocalKeyspaces | undefined;
  readonly #forwarder: Forwarder | undefined;
  readonly #node: ClientServices;
  readonly #overload: OverloadedMethods;
  /** The keyspaces that have a port of their own, and the endpoints of that port, by its number. */
  readonly #ports = new Map<
    number | undefined,
    { readonly name: string; readonly endpoints: string }
  >();

  /** @param node The services of `default`, and `methods` their methods. */
  constructor(node: ClientServices, methods: ServedMethods, options: ServiceOptions) {
    this.#node = node;
    this.#overload = new OverloadedMethods(node.calls.admission, node.ledger);
    if (node.keyspaces !== undefined) {
      this.local = new LocalKeyspaces(node, node.keyspaces, options);
      this.#forwarder = new Forwarder(node, node.keyspaces, this.local);
    }
    const { client = "", keyspacePorts = {} } = options.self ?? {};
    for (const [name, port] of Object.entries(keyspacePorts))
      this.#ports.set(port, { name, endpoints: onPort(client, port) });
    const { logIns } = methods;
    this.methods = methods.map((method) => this.#routed(method), {
      ...logIns,
      recognize: (call) =>
        this.#choose(call) === DEFAULT_KEYSPACE ? logIns.recognize(call) : this.#recognize(call),
    });
  }

  get pauseMsMax(): number | undefined {
    return this.#node.keyspaces?.isNodeShared ? SHARED_PAUSE_MS_MAX : undefined;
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
      `the request chooses the keyspace "${excerpt(other)}", but its port or another header chooses "${excerpt(chosen)}"`,
    );
  }

  /** Whether a port serves only one keyspace. */
  isKeyspacePort(port: number | undefined): boolean {
    return this.#ports.has(port);
  }

  refuses(path: string, peer: string, metadata: Metadata, connection: CallConnection): boolean {
    const choice = this.#choose({ metadata, connection });
    if (typeof choice !== "string") return false;
    const overload =
      choice === DEFAULT_KEYSPACE ? this.#overload : this.local?.taking(choice, path)?.overload;
    return overload?.refuses(path, peer, metadata) === true;
  }

  /** Returns the services of the named keyspaces that have had a call on this node. */
  services(): ReadonlyMap<string, ClientServices> {
    return new Map(this.local?.all.map(({ keyspace, services }) => [keyspace.name, services]));
  }

  /** Resolves when the calls of all keyspaces have ended. */
  async idle(): Promise<void> {
    await Promise.all([this.#node, ...this.services().values()].map(({ ledger }) => ledger.idle()));
    await this.#forwarder?.idle();
  }

  /** Ends the streams of the named keyspaces, and refuses new ones. */
  endStreams(): void {
    this.local?.drain();
    this.#forwarder?.endStreams();
  }

  stop(): void {
    this.#forwarder?.stop();
  }

  #choose(call: Caller): Choice {
    return (
      this.explicitChoice(call) ?? this.#node.authenticator.keyspaceOf(call) ?? DEFAULT_KEYSPACE
    );
  }

  #routed(method: ServedMethod): ServedMethod {
    const { path } = method.definition;
    const ofDefault = path === LOG_IN ? this.#recheckBinding(handlerOf(method)) : handlerOf(method);
    // Health and reflection describe the node.
    if (path.startsWith("/grpc.")) return method;
    if (path.startsWith("/holdfast.v1.Keyspaces/")) {
      return withHandler(method, (call, respond) =>
        this.isKeyspacePort(call.connection.localPort)
          ? refuse(call, respond, OF_THE_CLUSTER)
          : ofDefault(call, respond),
      );
    }
    const serve = (choice: Choice, call: RoutedCall, respond: Respond): void =>
      choice === DEFAULT_KEYSPACE
        ? ofDefault(call, respond)
        : this.#serve(choice, path, call, respond);
    const handler: Handler =
      path === LOG_IN
        ? (call, respond) =>
            void this.#chooseForLogIn(call).then((choice) => serve(choice, call, respond))
        : (call, respond) => serve(this.#choose(call), call, respond);
    return withHandler(forwardable(method), handler);
  }

  #serve(choice: Choice, path: string, call: RoutedCall, respond: Respond): void {
    const forwarder = this.#forwarder;
    if (typeof choice !== "string") return refuse(call, respond, unservedStatus(choice));
    if (forwarder === undefined) return refuse(call, respond, unservedStatus(onlyDefault(choice)));
    call.keyspacePort = this.#ports.get(call.connection.localPort)?.endpoints;
    const served = this.local?.taking(choice, path);
    if (served === undefined)
      return forwarder.forward(choice, new ForwardedCall(path, call, respond));
    served.serve(path, call, (failure, response) => {
      if (failure === null || !mayRepeat(path, call, failure)) return respond?.(failure, response);
      forwarder.forward(served.keyspace, new ForwardedCall(path, call, respond));
    });
  }

  async #chooseForLogIn(call: RoutedCall): Promise<Choice> {
    const { keyspaces, calls } = this.#node;
    const explicit = this.explicitChoice(call);
    if (explicit !== undefined) return explicit;
    const { name } = call.request as { readonly name: string };
    // The user may have been bound a moment ago, through another node.
    if (keyspaces?.ofUser(name) === undefined && keyspaces?.list().length) {
      await keyspaces
        .refresh(calls.call({ timeoutMs: LOOK_UP_MS, requireLeader: true }))
        .catch(() => undefined);
    }
    // A client that renews the token of a dropped keyspace must not continue in `default`.
    return (
      keyspaces?.ofUser(name)?.name ??
      keyspaceOfToken(tokenOf(call.metadata) ?? "") ??
      DEFAULT_KEYSPACE
    );
  }

  /** A joining or stale node may learn the binding of a user only during its log-in to `default`, which catches up. */
  #recheckBinding(logIn: Handler): Handler {
    const { keyspaces, replica, calls } = this.#node;
    return (call, respond) => {
      if (keyspaces === undefined || this.explicitChoice(call) !== undefined)
        return logIn(call, respond);
      const { name } = call.request as { readonly name: string };
      logIn(call, (failure, response) => {
        const finish = (): void => {
          const bound = keyspaces.ofUser(name);
          if (bound === undefined) respond?.(failure, response);
          else this.#serve(bound.name, LOG_IN, call, respond);
        };
        // After "authentication is not enabled", clientv3 continues in `default`. So that answer needs the latest bindings.
        const isOff = failure?.code === status.FAILED_PRECONDITION;
        if (!isOff || replica.status().membership.catalogue === undefined) return finish();
        keyspaces
          .refresh(calls.call({ timeoutMs: LOOK_UP_MS, requireLeader: false }))
          .then(finish, (cause: unknown) => refuse(call, respond, unservedStatus(cause)));
      });
    };
  }

  /** Gives a connection the budget of a user if its keyspace accepts its credentials. Only a replica can check them. */
  #recognize({ metadata, connection }: Caller): Promise<void> | undefined {
    if (tokenOf(metadata) === undefined && connection.certificateName === undefined)
      return undefined;
    const method = this.methods.get(CHECK_USER) as ServedMethod;
    const call = new UnaryCall(method.definition.requestDeserialize(Buffer.alloc(0)), {
      metadata,
      connection,
      deadline: Date.now() + LOOK_UP_MS,
    });
    return new Promise((resolve) =>
      handlerOf(method)(call, (failure) => {
        if (failure === null) connection.budget.logIn();
        resolve();
      }),
    );
  }
}

export function onlyDefault(name: string): KeyspaceError {
  return new KeyspaceError(
    "KEYSPACE_NOT_FOUND",
    `there is no keyspace "${excerpt(name)}": a node without a cluster has only "default"`,
  );
}
