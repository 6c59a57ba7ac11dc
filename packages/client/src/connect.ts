import { SystemClock, SystemRandom } from "@holdfast/protocol/runtime";
import { CLIENT_LIMITS, toLimits } from "./core/base/client-limits.ts";
import { BOOLEAN, checkFields } from "./core/base/fields.ts";
import { closedError, invalidArgument } from "./core/base/request-error.ts";
import type { KeySelector } from "./core/calls/key-selector.ts";
import type { AccessOptions } from "./core/connection/access-options.ts";
import type { SessionClient } from "./core/connection/session-client.ts";
import type { Holdfast, KeyspaceOptions } from "./core/holdfast.ts";
import { WATCH_FIELDS, Watch, type WatchOptions } from "./core/watches/watch.ts";
import { WatchPool } from "./core/watches/watch-pool.ts";
import { GrpcKeyspaces, type KeyspaceNodes } from "./grpc/grpc-keyspaces.ts";
import { GrpcSessionTransport } from "./grpc/grpc-session-transport.ts";
import { GrpcStatusSource } from "./grpc/grpc-status-source.ts";
import { GrpcWatchTransport } from "./grpc/grpc-watch-transport.ts";
import { ACCESS_FIELDS, NodeAccess, readConnectionString } from "./grpc/node-access.ts";
import {
  CALL_TIMEOUT_MS,
  CLIENT_FIELDS,
  type ClientOptions,
  createClient,
  startClient,
  type Transports,
} from "./node/start-client.ts";

export type ConnectOptions = AccessOptions &
  ClientOptions & {
    /**
     * Also connects to the addresses that the nodes advertise. With `false`, all traffic goes to
     * the given addresses, such as that of a proxy.
     *
     * @default true
     */
    readonly discover?: boolean | undefined;
  };

/**
 * Connects to a cluster through any of its nodes. The client learns the other addresses
 * from that node. It rejects nodes of other clusters, and emits a process warning `HoldfastWarning`
 * for each.
 *
 * @param endpoints `HOST:PORT,…`, a URL such as
 * `https://USER:PASSWORD@HOST:PORT,HOST:PORT/KEYSPACE`, or an array of them. The options override
 * the URL, which overrides the environment. Default: the environment variable HOLDFAST_ENDPOINTS.
 * @throws RequestError `INVALID_ARGUMENT` for an invalid address, option or certificate; `TIMEOUT`
 * with each address's error if no node was reached in time; `ABORTED`; a node's code if each
 * rejects the client; `INVALID_KEYSPACE` and `KEYSPACE_NOT_FOUND` for the `keyspace` option.
 */
export async function connect(
  endpoints: string | readonly string[] | undefined = process.env["HOLDFAST_ENDPOINTS"],
  options: ConnectOptions = {},
): Promise<Holdfast> {
  checkFields("the connect options", options, {
    ...CLIENT_FIELDS,
    ...ACCESS_FIELDS,
    discover: BOOLEAN,
  });
  if (endpoints === undefined)
    throw invalidArgument("no address given; pass one to connect, or set HOLDFAST_ENDPOINTS");
  const limits = toLimits(options.limits);
  const { addresses, access } = readConnectionString(endpoints, options, limits.addressesMax);
  const addressesMax = options.discover === false ? addresses.length : limits.addressesMax;
  const all = { ...options, ...access, limits: { ...limits, addressesMax } } as ConnectOptions;
  return startClient(addresses, grpcTransports(addresses, all), all);
}

function grpcTransports(
  given: readonly string[],
  options: ConnectOptions,
  parent?: SessionClient,
): Transports {
  const access = new NodeAccess(options);
  return {
    sessions: new GrpcSessionTransport(access),
    watches: new GrpcWatchTransport(access),
    status: new GrpcStatusSource(access, options),
    keyspace: access.keyspace,
    route: access.keyspace === undefined ? undefined : { entry: () => parent?.address },
    keyspaces: (session) => ({
      admin: () => keyspacesOf(session, options),
      open: (keyspace, own) => {
        const all = { ...inherit(options, own), keyspace };
        const child = createClient(given, grpcTransports(given, all, session), all);
        child.session.start();
        return child.client;
      },
    }),
  };
}

function keyspacesOf(session: SessionClient, options: ConnectOptions): GrpcKeyspaces {
  const nodes: KeyspaceNodes = {
    addresses: () => {
      if (session.isClosed) throw closedError("not-applied");
      return session.addresses;
    },
    accepts: (address, ids) => session.acceptsNode(address, ids),
  };
  const access = new NodeAccess({ ...options, keyspace: false });
  return new GrpcKeyspaces(nodes, options.callTimeoutMs ?? CALL_TIMEOUT_MS, access);
}

function inherit(parent: ConnectOptions, own: KeyspaceOptions): ConnectOptions {
  const { keyspace: _, ...accessFields } = ACCESS_FIELDS;
  const { callTimeoutMs, priority } = CLIENT_FIELDS;
  checkFields("the keyspace options", own, { ...accessFields, callTimeoutMs, priority });
  const given = Object.entries(own).filter(([, value]) => value !== undefined);
  const hasLogin = ["user", "password", "token"].some((field) => field in own);
  const { user, password, token } = hasLogin ? own : parent;
  // A tenant whose credentials are missing by mistake must not get those of the parent or the
  // environment.
  if (hasLogin && (user ?? token) === undefined)
    throw invalidArgument(
      "the keyspace user or token is undefined: provide one, or omit these fields",
    );
  return { ...parent, ...Object.fromEntries(given), user, password, token } as ConnectOptions;
}

/**
 * Watches keys of a cluster that speaks etcd's API, such as etcd itself, through any of the given
 * nodes. The caller must close the watch.
 *
 * @throws RequestError `INVALID_ARGUMENT` for an invalid address, option or certificate.
 */
export function watchNodes(
  addresses: string | readonly string[],
  keys: KeySelector,
  options: WatchOptions & AccessOptions = {},
): Watch {
  checkFields("the watchNodes options", options, { ...WATCH_FIELDS, ...ACCESS_FIELDS });
  const { addresses: parsed, access } = readConnectionString(addresses, options);
  const transport = new GrpcWatchTransport(new NodeAccess(access));
  const pool = new WatchPool(
    { clock: new SystemClock(), random: new SystemRandom(), transport },
    { limits: CLIENT_LIMITS, knownAddresses: () => parsed },
  );
  return new Watch(pool, keys, { options, closed: () => transport.close() });
}
