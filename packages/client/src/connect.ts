import { SystemClock, SystemRandom } from "@holdfast/protocol/runtime";
import { AddressBook, parseAddresses } from "./core/address-book.ts";
import { CLIENT_LIMITS, toLimits } from "./core/client-limits.ts";
import { checkFields } from "./core/fields.ts";
import type { Holdfast } from "./core/holdfast.ts";
import type { KeySelector } from "./core/key-selector.ts";
import { WATCH_FIELDS, Watch, type WatchOptions } from "./core/watch/watch.ts";
import { GrpcStatusSource } from "./grpc/etcd-endpoint.ts";
import { GrpcSessionTransport } from "./grpc/grpc-session-transport.ts";
import { GrpcWatchTransport } from "./grpc/grpc-watch-transport.ts";
import { ACCESS_FIELDS, type AccessOptions, NodeAccess } from "./grpc/node-access.ts";
import { CLIENT_FIELDS, type ClientOptions, startClient } from "./start-client.ts";

export type ConnectOptions = AccessOptions & ClientOptions;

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
  checkFields("the options of connect", options, { ...CLIENT_FIELDS, ...ACCESS_FIELDS });
  const access = new NodeAccess(options);
  const transports = {
    sessions: new GrpcSessionTransport(access),
    watches: new GrpcWatchTransport(access),
    status: new GrpcStatusSource(access),
  };
  const { addressesMax } = toLimits(options.limits);
  return startClient(parseAddresses(addresses, addressesMax), transports, options);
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
