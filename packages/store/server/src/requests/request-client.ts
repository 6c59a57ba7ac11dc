import type { Metadata } from "@grpc/grpc-js";
import type { Identity, RequestClient } from "@holdfast/api";
import { readableText } from "@holdfast/base/node";

/** The gRPC metadata with which a client names itself. */
const CLIENT_NAME_HEADER = "holdfast-client-name";
/** A longer client name is truncated, in characters. */
const CLIENT_NAME_LENGTH_MAX = 64;

/**
 * Describes who made a call. Only the name is the client's own claim.
 *
 * @param peer `host:port`, without brackets around an IPv6 address.
 */
export function clientOf(metadata: Metadata, peer: string, identity?: Identity): RequestClient {
  const colon = peer.lastIndexOf(":");
  return {
    name: safeName(String(metadata.get(CLIENT_NAME_HEADER)[0] ?? "")),
    user: readableText(identity?.name ?? ""),
    // A node that listens on IPv6 sees IPv4 clients with this prefix, and other nodes may not.
    host: peer.slice(0, colon).replace(/^::ffff:(?=\d+\.)/, ""),
    port: Number(peer.slice(colon + 1)) || 0,
  };
}

/** Without spaces, a name cannot imitate further columns of a table. */
function safeName(given: string): string {
  const name = given.slice(0, CLIENT_NAME_LENGTH_MAX).replace(/[^!-~]/g, "_");
  // A part of a string would keep the whole header in memory.
  return Buffer.from(name, "latin1").toString("latin1");
}
