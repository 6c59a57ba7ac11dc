import { HoldfastError } from "@holdfast/base";
import { isReserved, type Membership } from "@holdfast/raft";
import type { Joining, NodeDeps } from "@holdfast/replica-host";
import type { DirectoryStorage } from "@holdfast/storage";
import type { PeerNetwork } from "@holdfast/transport/interface";

/** How long a node waits for a response from its former address, in ms. */
const HELLO_MS = 2_000;
const FOR_A_COPY =
  "To run a copy, save a snapshot and restore it with holdfast backup restore-cluster";

/** The directory may be a copy of one that another node still uses. Its data is unchanged. */
class CopiedDirectoryError extends HoldfastError {
  readonly code = "COPIED_DIRECTORY";
  readonly outcome = "not-applied";
}

export interface MoveDeps extends Pick<NodeDeps, "self" | "nodes"> {
  readonly storage: DirectoryStorage;
  readonly network: Pick<PeerNetwork, "hello">;
  readonly start: Joining & { readonly moved?: boolean | undefined };
}

/**
 * Tells a node that has moved from a copy of its directory (decision 28). Call this before the node
 * listens or dials.
 *
 * @param membership the last one in the node's log
 * @throws CopiedDirectoryError
 */
export async function checkMove(membership: Membership, deps: MoveDeps): Promise<void> {
  const { self, nodes, start, storage, network } = deps;
  // etcd ignores the addresses in its flags once it is a member.
  if (start.keepsPeerAddress || !storage.isLocked) return;
  const directory = storage.identity();
  const members = membership.profiles.filter((one) => !isReserved(one));
  const own = members.find(({ storeId }) => storeId === directory.storeId);
  if (own === undefined || members.length === 1 || own.peerAddress === self.peerAddress) return;

  const formerAddresses = addressesOf(members);
  const listed = addressesOf(nodes);
  if (formerAddresses.some((address) => listed.includes(address))) {
    const original = await network.hello(own.peerAddress, HELLO_MS).catch(() => undefined);
    // A supervisor restarts the copy, which would otherwise take over when the original stops.
    if (original?.storeId === own.storeId) await directory.record({ isCopy: true });
    if (directory.identity.isCopy !== true) return;
    throw new CopiedDirectoryError(
      `${storage.path} is a copy of the directory of ${own.name}, which has run at ${own.peerAddress} since. To move that node, stop it, and then copy its directory again. ${FOR_A_COPY}`,
    );
  }
  if (start.moved) return directory.record({ formerAddresses });
  // A forced start asks the members whether they have a quorum, and drops them all if not.
  if (start.forceNewCluster) return;
  const recorded = members.map(({ name, peerAddress }) => `${name} at ${peerAddress}`).sort();
  throw new CopiedDirectoryError(
    `${storage.path} belongs to a cluster with ${recorded.join(", ")}, but the cluster file has none of these addresses. If only ${own.name} has moved, list the other nodes in the file. If all have moved, or to rescue the data of this directory, start once with --moved, or with the option moved of open(). ${FOR_A_COPY}`,
  );
}

/** The addresses that a cluster has left, and where the original of a copy may still run. */
export function abandonedAddresses({
  storage,
  nodes,
}: Pick<MoveDeps, "storage" | "nodes">): readonly string[] {
  const former = storage.isLocked ? storage.identity().identity.formerAddresses : undefined;
  const listed = addressesOf(nodes);
  return former?.filter((address) => !listed.includes(address)) ?? [];
}

function addressesOf(nodes: readonly { readonly peerAddress: string }[]): readonly string[] {
  return nodes.flatMap(({ peerAddress }) => peerAddress.split(","));
}
