import { resolve, sep } from "node:path";
import { addressOf, endpointsOf, LEARNERS_MAX } from "@holdfast/base";
import { addressIdentity, overlap } from "./address.ts";
import type { ClusterConfig, NodeConfig, RaftTimings, TlsPorts } from "./cluster-config.ts";

/** A violated rule that involves several fields. */
export interface BrokenRule {
  readonly path: readonly (string | number)[];
  readonly expected: string;
  readonly found: string;
}

/**
 * An election timeout must be at least this many heartbeats, so that one lost heartbeat does not
 * start an election.
 */
const HEARTBEATS_PER_ELECTION = 3;
/** Standbys and read replicas leave room for one new voter among the learners. */
const NON_VOTERS_MAX = LEARNERS_MAX - 1;

/**
 * Checks the rules that involve several fields: unique names, addresses and directories, and
 * consistent timings and limits.
 */
export function checkClusterConfig(config: ClusterConfig): readonly BrokenRule[] {
  return [
    ...checkTimings(config.raft),
    ...checkSizes(config),
    ...checkRoles(config.nodes),
    ...checkLeaderZone(config),
    ...checkRegions(config.nodes),
    ...checkIds(config.nodes),
    ...checkAddresses(config.nodes),
    ...checkListening(config.nodes),
    ...config.nodes.flatMap(checkKeyspacePorts),
    ...checkClientCertificates(config.tls),
    ...checkPeerCertificates(config.tls),
    ...checkTls(config.tls, "client"),
    ...checkTls(config.tls, "peer"),
    ...checkSchemes(config),
    ...checkDirectories(config.nodes),
  ];
}

function checkTimings({ heartbeatMs, electionTimeoutMs }: RaftTimings): readonly BrokenRule[] {
  const min = HEARTBEATS_PER_ELECTION * heartbeatMs;
  if (electionTimeoutMs >= min) return [];
  return [
    {
      path: ["raft", "electionTimeoutMs"],
      expected: `at least ${HEARTBEATS_PER_ELECTION} heartbeats, that is ${min}`,
      found: String(electionTimeoutMs),
    },
  ];
}

function checkSizes({ limits, clients }: ClusterConfig): readonly BrokenRule[] {
  const min = clients?.requestBytesMax ?? 0;
  if (limits.rangeBytesMax >= min) return [];
  return [
    {
      path: ["limits", "rangeBytesMax"],
      expected: `at least clients.requestBytesMax, that is ${min}, so that clients can read every value that they can write`,
      found: String(limits.rangeBytesMax),
    },
  ];
}

function checkRoles(nodes: readonly NodeConfig[]): readonly BrokenRule[] {
  const learners = nodes.filter(({ role }) => role !== "voter").length;
  if (learners <= NON_VOTERS_MAX && learners < nodes.length) return [];
  const expected = `at least one voter, and at most ${NON_VOTERS_MAX} standbys and read replicas`;
  const found = `${learners} standbys and read replicas among ${nodes.length} nodes`;
  return [{ path: ["nodes"], expected, found }];
}

function checkLeaderZone({ raft: { leaderZone }, nodes }: ClusterConfig): readonly BrokenRule[] {
  if (leaderZone === undefined || nodes.some(({ zone }) => zone === leaderZone)) return [];
  const path = ["raft", "leaderZone"];
  return [{ path, expected: "the zone of a node in this file", found: leaderZone }];
}

/** A distant standby without a region would get votes, and then slow every write. */
function checkRegions(nodes: readonly NodeConfig[]): readonly BrokenRule[] {
  const at = nodes.findIndex(({ region }) => region === undefined);
  if (at === -1 || nodes.every(({ region }) => region === undefined)) return [];
  return [
    { path: ["nodes", at], expected: "a region, because other nodes have one", found: "none" },
  ];
}

function checkIds(nodes: readonly NodeConfig[]): readonly BrokenRule[] {
  const uses = nodes.map(({ id }, index) => ({
    path: ["nodes", index, "id"],
    identity: id,
    text: id,
  }));
  return reused(uses, "a unique ID");
}

function checkAddresses(nodes: readonly NodeConfig[]): readonly BrokenRule[] {
  const uses = nodes.flatMap((node, index) =>
    (["client", "peer"] as const).flatMap((port) => {
      // A list may have one address with and without TLS.
      const own = new Map(
        endpointsOf(node[port]).map((one) => [addressIdentity(one), addressOf(one)]),
      );
      return [...own].map(([identity, text]) => ({ path: ["nodes", index, port], identity, text }));
    }),
  );
  return reused(uses, "a unique address");
}

/**
 * Two nodes may listen on the same address, because they may run on different machines. One node
 * needs two addresses that do not overlap.
 */
function checkListening(nodes: readonly NodeConfig[]): readonly BrokenRule[] {
  return nodes.flatMap(({ listen }, index) => {
    const isShared = endpointsOf(listen.client).some((client) =>
      endpointsOf(listen.peer).some((peer) => overlap(client, peer)),
    );
    if (!isShared) return [];
    const found = `${listen.peer}, while nodes[${index}] listens on ${listen.client} for clients`;
    return [{ path: ["nodes", index, "listen", "peer"], expected: "a unique port", found }];
  });
}

/** A node tells the keyspace of a connection by the number of its port. */
function checkKeyspacePorts(
  { listen, keyspacePorts = {} }: NodeConfig,
  index: number,
): readonly BrokenRule[] {
  const portsOf = (list = ""): number[] =>
    endpointsOf(list).flatMap((one) => ("port" in one ? one.port : []));
  const taken = [listen.client, listen.peer, listen.metrics].flatMap((list) => portsOf(list));
  return Object.entries(keyspacePorts).flatMap(([name, port]) => {
    const path = ["nodes", index, "keyspacePorts", name];
    if (portsOf(listen.client).length === 0)
      return { path, expected: "a node with a TCP client port", found: listen.client };
    if (taken.includes(port)) return { path, expected: "a unique port", found: String(port) };
    taken.push(port);
    return [];
  });
}

/**
 * The file must set both or neither: with only one, it is not clear whether clients need a
 * certificate.
 */
function checkClientCertificates({ client }: TlsPorts): readonly BrokenRule[] {
  if (client === undefined) return [];
  const { clientCertAuth = false, trustedCaFile } = client;
  if (clientCertAuth === (trustedCaFile !== undefined)) return [];
  return clientCertAuth
    ? [
        {
          path: ["tls", "client", "trustedCaFile"],
          expected: "the client CAs, because clientCertAuth is true",
          found: "nothing",
        },
      ]
    : [
        {
          path: ["tls", "client", "clientCertAuth"],
          expected: "true, because trustedCaFile specifies the client CAs",
          found: "false",
        },
      ];
}

function checkPeerCertificates({ peer }: TlsPorts): readonly BrokenRule[] {
  if (peer === undefined) return [];
  const { verify = "both", trustedCaFile, dialCertFile, dialKeyFile } = peer;
  if ((dialCertFile === undefined) !== (dialKeyFile === undefined)) {
    const path = ["tls", "peer", dialCertFile === undefined ? "dialCertFile" : "dialKeyFile"];
    return [{ path, expected: "a certificate together with its key", found: "nothing" }];
  }
  if ((verify === "both") === (trustedCaFile !== undefined)) return [];
  const expected = verify === "both" ? "the peer CAs" : "nothing, because peers are not verified";
  return [{ path: ["tls", "peer", "trustedCaFile"], expected, found: trustedCaFile ?? "nothing" }];
}

function checkTls(tls: TlsPorts, port: keyof TlsPorts): readonly BrokenRule[] {
  const { minVersion, maxVersion, trustedCaFile, allowedNames, crlFile } = tls[port] ?? {};
  if (minVersion === "TLSv1.3" && maxVersion === "TLSv1.2") {
    const expected = "at least the minimum version, TLSv1.3";
    return [{ path: ["tls", port, "maxVersion"], expected, found: maxVersion }];
  }
  if (trustedCaFile !== undefined || (allowedNames ?? crlFile) === undefined) return [];
  const expected = "CAs, because allowed names and revocation lists require verified certificates";
  return [{ path: ["tls", port, "trustedCaFile"], expected, found: "nothing" }];
}

function checkSchemes({ tls, nodes }: ClusterConfig): readonly BrokenRule[] {
  const secure = nodes
    .flatMap(({ listen: { client, metrics = "" } }) => endpointsOf(`${client},${metrics}`))
    .find((endpoint) => endpoint.tls);
  if (secure === undefined || tls.client !== undefined) return [];
  const expected = `a certificate, because ${addressOf(secure)} uses TLS`;
  return [{ path: ["tls", "client", "certFile"], expected, found: "nothing" }];
}

function checkDirectories(nodes: readonly NodeConfig[]): readonly BrokenRule[] {
  const broken: BrokenRule[] = [];
  const paths = nodes.map(({ data }) => resolve(data));
  for (const [index, path] of paths.entries()) {
    const other = paths.findIndex((taken, at) => at !== index && contains(taken, path));
    // Report two equal paths only once, for the later node.
    if (other === -1 || (paths[other] === path && other > index)) continue;
    broken.push({
      path: ["nodes", index, "data"],
      expected: "a dedicated directory, not inside another node's",
      found: `${nodes[index]?.data}, while nodes[${other}].data is ${nodes[other]?.data}`,
    });
  }
  return broken;
}

function contains(directory: string, path: string): boolean {
  return (
    path === directory || path.startsWith(directory.endsWith(sep) ? directory : directory + sep)
  );
}

interface Use {
  readonly path: readonly (string | number)[];
  readonly identity: string;
  readonly text: string;
}

function reused(uses: readonly Use[], expected: string): readonly BrokenRule[] {
  const first = new Map<string, Use>();
  const broken: BrokenRule[] = [];
  for (const use of uses) {
    const earlier = first.get(use.identity);
    if (earlier === undefined) first.set(use.identity, use);
    else
      broken.push({
        path: use.path,
        expected,
        found: `${use.text}, as in ${formatPath(earlier.path)}`,
      });
  }
  return broken;
}

/** Formats a path such as `nodes[1].client`. */
export function formatPath(path: readonly (string | number)[]): string {
  return path.reduce<string>((text, step) => {
    if (typeof step === "number") return `${text}[${step}]`;
    return text === "" ? step : `${text}.${step}`;
  }, "");
}
