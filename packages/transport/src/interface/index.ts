export type {
  ForwardRejection,
  KeyspaceMessage,
  PeerMessage,
  RequestFailure,
  RequestMessage,
  ResponseMessage,
  SnapshotReply,
  SnapshotRequest,
} from "./peer-messages.ts";
export type {
  NodeNetwork,
  PeerEndpoint,
  PeerEvents,
  PeerIdentity,
  PeerNetwork,
  PeerProcess,
  PeerTarget,
  SnapshotSource,
} from "./peer-network.ts";
