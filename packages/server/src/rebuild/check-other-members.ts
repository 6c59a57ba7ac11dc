import {
  type BootId,
  type ClusterId,
  type Logger,
  messageOf,
  NEWEST_LEVEL,
  type Random,
  randomBytes,
  type StoreId,
  toHex,
} from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import type { ClusterConfig, NodeConfig } from "@holdfast/config";
import { type PeerIdentity, rebuildMajority } from "@holdfast/replica";
import { GrpcPeerNetwork, type PeerTls } from "@holdfast/transport";
import { openPeerTls } from "../node-certificates.ts";

export interface CheckParts {
  readonly config: ClusterConfig;
  readonly node: NodeConfig;
  readonly random: Random;
  readonly logger: Logger;
  /** Why this node takes no part in the cluster. The other members log it, and holdfast status shows it. */
  readonly problem: string;
}

const HELLO_TIMEOUT_MS = 1_000;
/** With this cluster id and no member id, the other members neither admit this node nor let it vote. */
const NO_CLUSTER = 1 as ClusterId;

/**
 * Checks whether the other members can rebuild this node: they must be a majority of the voters without it, and so have all
 * committed entries. Returns the reason if they cannot.
 */
export async function whyCannotRebuild(parts: CheckParts): Promise<string | undefined> {
  const { config, node } = parts;
  const answers = await askOthers(parts);
  const members = answers.filter(
    (answer): answer is PeerIdentity =>
      typeof answer !== "string" && answer.clusterId !== undefined,
  );
  if (new Set(members.map(({ clusterId }) => clusterId)).size > 1) {
    return "the nodes of the configuration belong to different clusters";
  }
  const { needed, found } = rebuildMajority(members.filter(({ name }) => name !== node.id)) ?? {
    needed: Math.floor(config.nodes.length / 2) + 1,
    found: 0,
  };
  return found >= needed ? undefined : `that needs ${needed} other voters, and ${found} responded`;
}

/** Reports this node's problem to the other members. Returns the identity of each, or why there is none. */
export async function askOthers(parts: CheckParts): Promise<readonly (PeerIdentity | string)[]> {
  const { config, node } = parts;
  const others = config.nodes.filter(({ id }) => id !== node.id);
  const tls = config.tls.peer && (await openPeerTls(config.tls.peer, node, parts.logger));
  const network = openNetwork(parts, tls);
  const answers = await Promise.all(
    others.map(({ peer }) =>
      network.hello(peer, HELLO_TIMEOUT_MS).catch((failure: unknown) => messageOf(failure)),
    ),
  );
  await network.stop();
  tls?.files.close();
  return answers;
}

function openNetwork(
  { config, node, random, logger, problem }: CheckParts,
  tls: PeerTls | undefined,
): GrpcPeerNetwork {
  const identity: PeerIdentity = {
    name: node.id,
    storeId: toHex(randomBytes(random, 16)) as StoreId,
    bootId: toHex(randomBytes(random, 16)) as BootId,
    clusterId: NO_CLUSTER,
    memberId: undefined,
    membership: undefined,
    membershipCommitted: false,
    membershipConfirmed: false,
    readsLevel: NEWEST_LEVEL,
    isRebuilt: false,
    problem,
    ...config.raft,
    peerAddress: node.peer,
    clientAddress: node.client,
  };
  return new GrpcPeerNetwork({
    identity: () => identity,
    events: {
      received: () => undefined,
      connected: () => undefined,
      disconnected: () => undefined,
      gone: () => undefined,
      identityRequested: () => Promise.resolve(false),
      snapshotRequested: () => Promise.resolve({ kind: "gone", reason: "this node has no state" }),
    },
    tls,
    clock: new SystemClock(),
    random,
    logger,
  });
}
