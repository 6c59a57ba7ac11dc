import { isIP } from "node:net";
import { addressList, type Endpoint, endpointsOf, parseEndpoint, urlOf } from "@holdfast/base";
import { addressIdentity, overlap } from "../address.ts";
import type { NodeConfig } from "../cluster-config.ts";
import { NODES_MAX } from "../cluster-config-schema.ts";
import { FlagError, type ParsedFlags } from "./parsed-flags.ts";

/** What the translation needs to know besides the flags. */
export interface Machine {
  /**
   * Whether the data directory belongs to a member already. Then the `initial` flags need not be
   * right.
   */
  readonly isMember: boolean;
  /** Whether a restore without `--name` has created the directory, as in Kubernetes' runbook. */
  readonly isUnnamed?: boolean;
  /** An address at which other machines reach this one. */
  readonly host: string | undefined;
  readonly hasIpv6: boolean;
  /** The items of `--initial-cluster`, if discovery has found them. */
  readonly discovered?: readonly string[];
}

export interface MemberAddresses extends Pick<NodeConfig, "client" | "peer" | "listen"> {
  /** Which ports need a certificate. */
  readonly usesTls: Readonly<Record<"client" | "peer", boolean>>;
  /** The peer addresses of the other members, by their names. */
  readonly others: ReadonlyMap<string, string>;
}

const ADVERTISED_PEER = "initial-advertise-peer-urls";
const LISTEN_FLAGS = [
  "listen-client-urls",
  "listen-client-http-urls",
  "listen-peer-urls",
  "listen-metrics-urls",
];

/**
 * Translates the flags with URLs. Unlike in a cluster file, a member may advertise `0.0.0.0` or
 * port 0.
 *
 * @throws FlagError
 */
export function memberAddresses(flags: ParsedFlags, machine: Machine): MemberAddresses {
  checkListening(flags);
  const [grpc = [], http = [], peer = [], metrics = []] = LISTEN_FLAGS.map((name) =>
    endpointsOf(flags.text(name)).map((endpoint) => asGoListens(endpoint, machine)),
  );
  const advertised = advertisedPeer(flags, machine);
  const members = initialCluster(machine.discovered ?? flags.list("initial-cluster"));
  const name = flags.text("name");
  if (!machine.isMember && members.size > 0) checkIsListed(name, advertised, members);
  const initial = [
    ...(flags.has(ADVERTISED_PEER) ? advertised : []),
    ...[...members.values()].flat(),
  ];
  if (new Set([...peer, ...(machine.isMember ? [] : initial)].map(({ tls }) => tls)).size > 1) {
    throw new FlagError(
      `--listen-peer-urls, --${ADVERTISED_PEER} and --initial-cluster mix TLS and non-TLS URLs: use the same scheme for all peers`,
    );
  }
  members.delete(name);
  // Without the gateway, etcd serves no keys on the URLs for HTTP, so they may lack the protection
  // of the others.
  const hasGateway = flags.isOn("enable-grpc-gateway");
  return {
    client: flags.text("advertise-client-urls"),
    peer: addressList(advertised),
    listen: {
      client: urlList(hasGateway ? [...grpc, ...http] : grpc),
      peer: addressList(peer),
      metrics: urlList(hasGateway ? metrics : [...metrics, ...http]) || undefined,
    },
    usesTls: {
      client: [...grpc, ...http, ...metrics].some(({ tls }) => tls),
      peer: peer.some(({ tls }) => tls),
    },
    others: new Map([...members].map(([other, endpoints]) => [other, addressList(endpoints)])),
  };
}

/** This member, in the form of `--initial-cluster`. */
export function ownMember(flags: ParsedFlags, machine: Machine): string {
  return advertisedPeer(flags, machine)
    .map((at) => `${flags.text("name")}=${urlList([at])}`)
    .join(",");
}

function checkListening(flags: ParsedFlags): void {
  if (flags.has("listen-client-urls") && !flags.has("advertise-client-urls") && !flags.isFromFile) {
    throw new FlagError(
      "--listen-client-urls requires --advertise-client-urls: the URLs that clients dial",
    );
  }
  const all = LISTEN_FLAGS.flatMap((name) =>
    endpointsOf(flags.text(name)).map((at) => ({ name, at })),
  );
  for (const { name, at } of all) {
    if ("host" in at && at.host !== "localhost" && isIP(at.host) === 0) {
      throw new FlagError(`--${name}: expected an IP address or localhost, found ${at.host}`);
    }
    const other = all.find((one) => one.name !== name && overlap(one.at, at));
    if (other !== undefined) {
      throw new FlagError(
        `--${name} and --${other.name} both use ${urlList([at])}: assign each its own port`,
      );
    }
  }
}

/** Node.js may take `::1` for `localhost`, and accepts no IPv6 on `0.0.0.0`. */
function asGoListens(endpoint: Endpoint, { hasIpv6 }: Machine): Endpoint {
  if ("path" in endpoint) return endpoint;
  if (endpoint.host === "localhost") return { ...endpoint, host: "127.0.0.1" };
  return endpoint.host === "0.0.0.0" && hasIpv6 ? { ...endpoint, host: "::" } : endpoint;
}

function advertisedPeer(flags: ParsedFlags, { host }: Machine): readonly Endpoint[] {
  // The forced member would record the default, at which it may not listen.
  if (
    flags.isOn("force-new-cluster") &&
    flags.has("listen-peer-urls") &&
    !flags.has(ADVERTISED_PEER)
  ) {
    throw new FlagError(
      `--force-new-cluster requires --${ADVERTISED_PEER}: the URLs that new members dial`,
    );
  }
  const [first] = endpointsOf(flags.text("listen-peer-urls"));
  const isEverywhere = first !== undefined && "host" in first && first.host === "0.0.0.0";
  return isEverywhere && host !== undefined && !flags.has(ADVERTISED_PEER)
    ? [{ ...first, host }]
    : endpointsOf(flags.text(ADVERTISED_PEER));
}

function initialCluster(items: readonly string[]): Map<string, readonly Endpoint[]> {
  const members = new Map<string, readonly Endpoint[]>();
  const owners = new Map<string, string>();
  for (const item of items) {
    const [, name = "", url = ""] = /^([^=]*)=(.*)$/.exec(item) ?? [];
    const endpoint = parseEndpoint(url);
    if (endpoint?.tls === undefined) {
      throw new FlagError(
        `--initial-cluster: expected NAME=URL, such as m1=http://10.0.0.1:2380, found ${JSON.stringify(item)}`,
      );
    }
    if ((owners.get(addressIdentity(endpoint)) ?? name) !== name) {
      throw new FlagError(
        `--initial-cluster assigns ${url} to two members: each must have a unique URL`,
      );
    }
    owners.set(addressIdentity(endpoint), name);
    // `etcdctl member add` prints members that have not started without a name.
    if (name !== "") members.set(name, [...(members.get(name) ?? []), endpoint]);
  }
  if (members.size <= NODES_MAX) return members;
  throw new FlagError(
    `--initial-cluster: expected at most ${NODES_MAX} members, found ${members.size}`,
  );
}

function checkIsListed(
  name: string,
  advertised: readonly Endpoint[],
  members: ReadonlyMap<string, readonly Endpoint[]>,
): void {
  const listed = members.get(name);
  if (listed === undefined) {
    throw new FlagError(
      `--initial-cluster does not include member ${name}: add it, or set --name to one of ${[...members.keys()].join(", ")}`,
    );
  }
  if (
    listed.length === advertised.length &&
    listed.every((one) => advertised.some((other) => mayBeSame(one, other)))
  )
    return;
  throw new FlagError(
    `--initial-cluster has ${name}=${urlList(listed)}, but --${ADVERTISED_PEER} is ${urlList(advertised)}: they must match`,
  );
}

/**
 * etcd compares the addresses behind host names. A name may not resolve yet, so here it matches
 * every host.
 */
function mayBeSame(one: Endpoint, other: Endpoint): boolean {
  if (addressIdentity(one) === addressIdentity(other)) return true;
  if ("path" in one || "path" in other || one.port !== other.port) return false;
  const hosts = [one.host, other.host];
  return !hosts.includes("localhost") && hosts.some((host) => isIP(host) === 0);
}

function urlList(endpoints: readonly Endpoint[]): string {
  return endpoints.map((endpoint) => urlOf(endpoint, endpoint.tls === true)).join(",");
}
