import type { Millis } from "@holdfast/base";
import type { FormerMember, KeyspaceHost, SystemGroup } from "@holdfast/keyspaces";
import { isReserved, type MemberProfile } from "@holdfast/raft";
import { majority, rebuildMajority } from "@holdfast/replica";
import type { PeerIdentity } from "@holdfast/transport/interface";

const HELLO_TIMEOUT_MS = 1_000;

/** What the other members of `default` say to a node whose own replica does not run. */
export interface OtherMembers {
  /**
   * Why they cannot rebuild this node; `undefined` if they can. They must be a majority of the
   * voters without it, and so have all committed entries.
   */
  readonly obstacle: string | undefined;
  /** The member as which they know this node. */
  readonly former: FormerMember | undefined;
  /** Their committed catalogues, if they know this node. */
  readonly catalogues: readonly string[];
  /** Whether a quorum confirms that this member is removed, and that its node has a new place. */
  readonly isAddedAgain: boolean;
}

/**
 * Sends `Hello` to the nodes of the cluster file and of all memberships. Returns the other members
 * that respond.
 *
 * @param known members besides those that the replica knows
 */
export async function reachMembers(
  system: SystemGroup,
  { self, nodes }: KeyspaceHost,
  timeoutMs: Millis,
  known: readonly MemberProfile[] = [],
): Promise<{ readonly configured: PeerIdentity[]; readonly later: PeerIdentity[] }> {
  const ask = async (
    places: readonly { readonly name: string; readonly peerAddress: string }[],
  ) => {
    const others = places
      .filter(({ name }) => name !== self.name)
      .map(({ peerAddress }) => peerAddress);
    const responses = await Promise.all(
      [...new Set(others)].map((address) =>
        system.network.hello(address, timeoutMs).catch(() => []),
      ),
    );
    return responses
      .flat()
      .filter(({ name, clusterId }) => name !== self.name && clusterId !== undefined);
  };
  const configured = await ask([...nodes, ...known]);
  // The cluster file lacks the members that have joined since it was written.
  const later = [system.identity(), ...configured]
    .flatMap(({ membership }) => membership?.profiles ?? [])
    .filter((one) => !isReserved(one))
    .filter((one) => [...nodes, ...known].every(({ name }) => name !== one.name));
  return { configured, later: await ask(later) };
}

/** Sends `Hello` to the other nodes, which also tells them the problem of this one. */
export async function queryOtherMembers(
  system: SystemGroup,
  host: KeyspaceHost,
): Promise<OtherMembers> {
  const { nodes, storage } = host;
  const { configured, later } = await reachMembers(system, host, HELLO_TIMEOUT_MS);
  const own = system.identity();
  const { clusterId } = configured[0] ?? own;
  if (configured.some((member) => member.clusterId !== clusterId)) {
    return {
      obstacle: "the configured nodes belong to different clusters",
      former: undefined,
      catalogues: [],
      isAddedAgain: false,
    };
  }
  const members = [...configured, ...later.filter((one) => one.clusterId === clusterId)];
  const { needed, found } = rebuildMajority(members) ?? {
    needed: majority(nodes.length),
    found: 0,
  };
  // The others may have been restored as a new cluster, with the same names and addresses.
  const ownCluster = own.clusterId ?? (storage.isLocked ? storage.identity().clusterId : undefined);
  const former = (ownCluster ?? clusterId) === clusterId ? formerMember(own, members) : undefined;
  return {
    obstacle:
      found >= needed ? undefined : `that requires ${needed} other voters, but ${found} responded`,
    former,
    isAddedAgain: members.some((member) => hasNewPlaceFor(own, member)),
    catalogues: members.flatMap(({ membership, membershipCommitted }) =>
      former && membershipCommitted ? (membership?.catalogue ?? []) : [],
    ),
  };
}

function hasNewPlaceFor(own: PeerIdentity, other: PeerIdentity): boolean {
  const { clusterId, membership, membershipConfirmed, membershipCommitted } = other;
  if (clusterId !== own.clusterId || !membershipConfirmed || !membershipCommitted) return false;
  return (membership?.profiles ?? []).some(
    (one) => isReserved(one) && one.name === own.name && one.peerAddress === own.peerAddress,
  );
}

/**
 * Prefers the member as which the node connects already. The name alone could be that of another
 * machine.
 */
function formerMember(
  own: PeerIdentity,
  members: readonly PeerIdentity[],
): FormerMember | undefined {
  const found = members.flatMap(({ clusterId, membership }) =>
    (membership?.profiles ?? [])
      .filter((one) => one.name === own.name && !isReserved(one))
      .filter((one) => one.storeId === own.storeId || one.peerAddress === own.peerAddress)
      .map(({ id, storeId }) => ({ clusterId, memberId: id, storeId, membership })),
  );
  return found.find(({ storeId }) => storeId === own.storeId) ?? found[0];
}
