import { readFileSync } from "node:fs";
import { CLIENT_PORT_DEFAULTS } from "./client-port/client-port.ts";

/** The largest number of connections on each port. */
export interface ConnectionLimits {
  readonly client: number;
  readonly peer: number;
}

const PEERS_MAX = 256;

/**
 * Returns the connection limits: at most half of the open-files limit for clients, and an eighth
 * for peers. Each connection counts as an open file, and the log and the applied state need files
 * too.
 */
export function connectionLimits(openFilesMax: number = openFilesLimit()): ConnectionLimits {
  return {
    client: Math.min(CLIENT_PORT_DEFAULTS.connectionsMax, Math.floor(openFilesMax / 2)),
    peer: Math.min(PEERS_MAX, Math.floor(openFilesMax / 8)),
  };
}

/**
 * Returns `ulimit -n` of this process, which Node.js raises to the hard limit; infinity if there is
 * no limit or it is unknown.
 */
export function openFilesLimit(limits: string = ownLimits()): number {
  const soft = /^Max open files\s+(\d+)/m.exec(limits)?.[1];
  return soft === undefined ? Number.POSITIVE_INFINITY : Number(soft);
}

function ownLimits(): string {
  try {
    return readFileSync("/proc/self/limits", "utf8");
  } catch {
    // Only Linux has this file.
    return "";
  }
}
