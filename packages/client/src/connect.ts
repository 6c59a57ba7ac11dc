import {
  type Priority,
  SystemClock,
  SystemEventLoop,
  SystemRandom,
} from "@holdfast/protocol/runtime";
import { startCallSpan } from "./call-spans.ts";
import { AddressBook, parseAddresses } from "./core/address-book.ts";
import { CALL_FIELDS } from "./core/call-options.ts";
import { CLIENT_LIMITS, type ClientLimits, toLimits } from "./core/client-limits.ts";
import { checkFields, type Fields, RECORD, TEXT } from "./core/fields.ts";
import { Holdfast } from "./core/holdfast.ts";
import type { KeySelector } from "./core/key-selector.ts";
import { SessionClient } from "./core/session-client.ts";
import { WATCH_FIELDS, Watch, type WatchOptions } from "./core/watch/watch.ts";
import { GrpcStatusSource } from "./grpc/etcd-endpoint.ts";
import { GrpcSessionTransport } from "./grpc/grpc-session-transport.ts";
import { GrpcWatchTransport } from "./grpc/grpc-watch-transport.ts";
import { ACCESS_FIELDS, type AccessOptions, NodeAccess } from "./grpc/node-access.ts";

export type ConnectOptions = AccessOptions & {
  /** Cancels the attempt to connect. It has no effect once the client is connected. */
  readonly signal?: AbortSignal;
  /**
   * Timeout for reaching a node, in ms.
   *
   * @default 5000
   */
  readonly timeoutMs?: number;
  /**
   * The default timeout of calls, in ms.
   *
   * @default 5000
   */
  readonly callTimeoutMs?: number;
  /**
   * The default priority of calls. See {@link CallOptions.priority}.
   *
   * @default "normal"
   */
  readonly priority?: Priority;
  /** The zone of this client. Serializable reads use the nodes in this zone of the cluster file, if there are any. */
  readonly zone?: string;
  /** Overrides some of {@link CLIENT_LIMITS}. */
  readonly limits?: Partial<ClientLimits>;
};

const CONNECT_FIELDS: Fields<ConnectOptions> = {
  callTimeoutMs: CALL_FIELDS.timeoutMs,
  zone: TEXT,
  limits: RECORD,
  ...CALL_FIELDS,
  ...ACCESS_FIELDS,
};

/**
 * Connects to a cluster by the address of any of its nodes. The client learns the other addresses
 * from that node. It refuses nodes of other clusters, and emits a process warning `HoldfastWarning` for each.
 *
 * @throws RequestError `INVALID_ARGUMENT` for an invalid address, option or certificate; `TIMEOUT` with the error
 * of each address if no node was reached in time; `ABORTED`; a node's code if each refuses the client.
 */
export async function connect(
  addresses: string | readonly string[],
  options: ConnectOptions = {},
): Promise<Holdfast> {
  checkFields("the options of connect", options, CONNECT_FIELDS);
  const limits = toLimits(options.limits);
  const { signal, timeoutMs = 5000, callTimeoutMs = 5000, priority, zone } = options;
  const access = new NodeAccess(options);
  const clock = new SystemClock();
  const random = new SystemRandom();
  const session = new SessionClient(
    {
      clock,
      eventLoop: new SystemEventLoop(),
      random,
      transport: new GrpcSessionTransport(access),
    },
    {
      addresses: parseAddresses(addresses, limits.addressesMax),
      limits,
      warn: (message) => process.emitWarning(message, "HoldfastWarning"),
    },
  );
  await session.open({ signal, timeoutMs });
  const watching = { ports: { clock, random, transport: new GrpcWatchTransport(access) }, limits };
  return new Holdfast(session, new GrpcStatusSource(access), {
    timeoutMs: callTimeoutMs,
    priority,
    zone,
    watching,
    startSpan: startCallSpan,
  });
}

/**
 * Watches keys of a cluster that speaks etcd's API, such as etcd itself, through any of the given nodes. The caller
 * must close the watch.
 *
 * @throws RequestError `INVALID_ARGUMENT` for an invalid address, option or certificate.
 */
export function watchNodes(
  addresses: string | readonly string[],
  keys: KeySelector,
  options: WatchOptions & AccessOptions = {},
): Watch {
  checkFields("the options of watchNodes", options, { ...WATCH_FIELDS, ...ACCESS_FIELDS });
  const limits = CLIENT_LIMITS;
  const parsed = parseAddresses(addresses, limits.addressesMax);
  const transport = new GrpcWatchTransport(new NodeAccess(options));
  return new Watch({ clock: new SystemClock(), random: new SystemRandom(), transport }, keys, {
    options,
    addresses: new AddressBook(parsed, { max: limits.addressesMax, start: 0 }),
    limits,
    knownAddresses: () => parsed,
    closed: () => transport.close(),
  });
}
