import { type Random, randomBytes } from "@holdfast/base";
import { SESSION_ID_BYTES } from "@holdfast/protocol/commands";

/**
 * The ids of the nodes' own sessions start with these bytes, "\0node\0". Such a session has the
 * operations of many users, so no client may use it. Each node can tell that from the id, even if
 * its state is behind.
 */
const NODE_PREFIX: readonly number[] = [0x00, 0x6e, 0x6f, 0x64, 0x65, 0x00];

export function newNodeSessionId(random: Random): Uint8Array {
  const id = randomBytes(random, SESSION_ID_BYTES);
  id.set(NODE_PREFIX);
  return id;
}

export function isNodeSession(id: Uint8Array): boolean {
  return NODE_PREFIX.every((byte, at) => id[at] === byte);
}
