import type { ServiceDefinition } from "@grpc/grpc-js";
import { CLIENT_DEFINITION, type SessionReply } from "@holdfast/protocol";
import { decodeResults } from "@holdfast/protocol/commands";

const { Open } = CLIENT_DEFINITION["holdfast.v1.Session"] as ServiceDefinition;

/** Returns the highest revision that an encoded reply of a session acknowledges; 0 for none. */
export function sessionRevision(bytes: Buffer): number {
  try {
    const reply: SessionReply | undefined = Open?.responseDeserialize(bytes);
    const results = reply?.results?.results as Uint8Array | undefined;
    if (results === undefined) return 0;
    return decodeResults(results).reduce((max, { revision }) => Math.max(max, revision), 0);
  } catch {
    // A newer peer may send results that only its clients understand.
    return 0;
  }
}
