import { setTimeout as pause } from "node:timers/promises";
import { type BootId, messageOf, NEWEST_LEVEL, silentLogger } from "@holdfast/base";
import { SystemClock, SystemRandom } from "@holdfast/base/node";
import type { ClusterConfig, NodeConfig, ResolvedNodeConfig } from "@holdfast/config";
import { NO_CLUSTER } from "@holdfast/keyspaces";
import { newStoreId } from "@holdfast/storage";
import { dialWithTls, resolvePeerLimits, sendHello } from "@holdfast/transport";
import type { PeerIdentity } from "@holdfast/transport/interface";
import { openPeerTls } from "./node-certificates.ts";

/** The timeout of a request to another node, and the pause between two rounds, in ms. */
const HELLO_MS = 2_000;

/**
 * Applies the bootstrap rule to a node with an empty directory that does not run yet: only
 * the node with the smallest name creates a cluster, and only after all others have responded that
 * they are uninitialized. They wait for it meanwhile. Like them, it waits without a time limit.
 * The rule keeps wiped nodes from creating a second, empty cluster (decision 28).
 *
 * @param waiting Called with the failed requests when they change.
 * @returns why this node must not create a cluster; `undefined` if it must
 * @throws CertificateError
 */
export async function awaitBootstrap(
  { config, node }: ResolvedNodeConfig,
  waiting: (reasons: string) => unknown,
): Promise<string | undefined> {
  const [first] = config.nodes.map(({ id }) => id).sort();
  if (first !== node.id) return `only ${first} can bootstrap a cluster`;
  const others = config.nodes.filter(({ id }) => id !== node.id);
  const tls = config.tls.peer && (await openPeerTls(config.tls.peer, node, silentLogger));
  const parts = {
    clock: new SystemClock(),
    limits: resolvePeerLimits(),
    connect: tls && dialWithTls(tls, undefined),
  };
  const own = callerIdentity(config, node);
  const ask = async ({ id, peer }: NodeConfig): Promise<PeerIdentity | string> => {
    const other = await sendHello(peer, own, HELLO_MS, parts).catch(messageOf);
    return typeof other === "string" || other.name === id
      ? other
      : `${peer} should be ${id}, but is ${other.name}`;
  };
  try {
    for (let reported = ""; ; await pause(HELLO_MS)) {
      const responses = await Promise.all(others.map(ask));
      const member = responses
        .filter((one) => typeof one !== "string")
        .find(({ clusterId, isRebuilt }) => clusterId !== undefined || isRebuilt);
      if (member !== undefined) return `${member.name} already has cluster data`;
      const failures = responses.filter((one) => typeof one === "string").join("; ");
      if (failures === "") return undefined;
      if (failures !== reported) waiting(failures);
      reported = failures;
    }
  } finally {
    tls?.files.close();
  }
}

/** No leader takes this identity for a join request. */
function callerIdentity({ raft }: ClusterConfig, node: NodeConfig): PeerIdentity {
  const storeId = newStoreId(new SystemRandom());
  return {
    name: node.id,
    peerAddress: node.peer,
    clientAddress: node.client,
    storeId,
    bootId: storeId as string as BootId,
    clusterId: NO_CLUSTER,
    memberId: undefined,
    membership: undefined,
    membershipCommitted: false,
    membershipConfirmed: false,
    isRebuilt: false,
    readsLevel: NEWEST_LEVEL,
    heartbeatMs: raft.heartbeatMs,
    electionTimeoutMs: raft.electionTimeoutMs,
  };
}
