import type { PeerEvents, PeerIdentity } from "@holdfast/transport/interface";
import type { Member } from "../member.ts";
import { confirmMembership } from "../membership/removal.ts";
import type { ReplicaApi } from "../replica-api.ts";
import type { ReplicaDeps } from "../replica-options.ts";
import type { NodeLocalities } from "./node-localities.ts";
import type { PeerPresence } from "./peer-presence.ts";
import type { PeerRequests } from "./peer-requests.ts";

interface PeerEventsDeps extends Pick<ReplicaDeps, "clock" | "logger" | "options"> {
  readonly replica: Pick<ReplicaApi, "barrier"> & {
    readonly requests: PeerRequests;
    readonly places: NodeLocalities;
    identity(): PeerIdentity;
  };
  readonly presence: PeerPresence;
  /** `undefined` until the replica has opened its state. */
  member(): Member | undefined;
  /** The same member, unless it is out of service. */
  serving(): Member | undefined;
}

/** Returns the callbacks through which the network reaches a replica. */
export function peerEventsOf(deps: PeerEventsDeps): PeerEvents {
  const { replica, presence, member, serving, clock, logger, options } = deps;
  const profiles = () => member()?.core.status().membership.profiles ?? [];
  /** The leader needs its connections to all members. Other nodes log theirs without an event. */
  const noteConnection = (code: string, peer: string, message: string): void => {
    if (member()?.core.isLeader) logger.info({ code, event: "connection", peer }, message);
  };
  /** Operators may not see the logs of a member that takes no part in the cluster. */
  const noteProblem = (name: string, problem: string): void => {
    const peer = profiles().find((profile) => profile.name === name);
    if (peer === undefined || !presence.reportedProblem(peer.id, problem)) return;
    logger.error(
      { code: "peer-not-serving", event: "member", peer: name, problem },
      "another member is not participating in the cluster",
    );
  };
  return {
    received: (messages) => {
      member()?.received(messages);
      for (const message of messages) replica.requests.received(message);
    },
    connected: (peer, { name, readsLevel, zone, region, isReadReplica }, address) => {
      replica.places.announced({ name, zone, region });
      presence.connected(peer, readsLevel, address, isReadReplica);
      member()?.peerConnected(peer);
      noteConnection("member-connected", name, "member connected");
    },
    disconnected: (peer) => {
      presence.disconnected(peer);
      replica.requests.disconnected(peer);
      member()?.peerDisconnected(peer);
      const name = profiles().find(({ id }) => id === peer)?.name;
      if (name !== undefined)
        noteConnection("member-disconnected", name, "lost the connection to a member");
    },
    gone: (peer) => member()?.peerGone(peer),
    identityRequested: (caller) => {
      if (caller.clusterId === undefined) member()?.admin.joinRequests.received(caller);
      if (caller.problem !== undefined) noteProblem(caller.name, caller.problem);
      // The caller gives up after an election timeout.
      const deadline = clock.now() + options.raft.electionTimeoutMs / 2;
      return confirmMembership(caller, replica.identity(), () => replica.barrier({ deadline }));
    },
    snapshotRequested: (request) =>
      serving()?.snapshotRequested(request) ??
      Promise.resolve({ kind: "gone", reason: "this member is not running" }),
  };
}
