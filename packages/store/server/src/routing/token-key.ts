import type { PeerNotification } from "@holdfast/replica";
import { z } from "zod";

/**
 * The public key of the sender's tokens, while the replicated state lacks it. An operator's tools
 * use one token for all nodes, also when there is no quorum.
 */
export const TOKEN_KEY: PeerNotification<Uint8Array> = {
  name: "token-key",
  request: z.instanceof(Uint8Array),
};
