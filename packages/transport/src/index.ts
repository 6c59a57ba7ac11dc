export { decodeMembership, encodeMembership, MEMBERSHIP_CODEC } from "./codec/membership-codec.ts";
export { packPeerData, unpackPeerData } from "./codec/peer-data.ts";
export { type LinkFault, LinkFaults } from "./faults/link-faults.ts";
export { GrpcPeerNetwork } from "./grpc/grpc-peer-network.ts";
export { dialWithTls, type PeerTls } from "./grpc/peer-tls.ts";
export { sendHello } from "./grpc/send-hello.ts";
export { PeerAddressError, PeerPortTakenError } from "./peer-errors.ts";
export { type PeerLimits, resolvePeerLimits } from "./peer-limits.ts";
export type { PeerStats } from "./peer-stats.ts";
