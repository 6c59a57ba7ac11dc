import type { Random } from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../base/client-limits.ts";
import type { SlowNodes } from "./slow-nodes.ts";

/** `leave` a slow node, or `return` to the home node. */
export type Move = "stay" | "leave" | "return";
export type DelayRange = ClientLimits["backoffMs"];

/** The delay before a client returns to its home node, in ms. */
export const RETURN_HOME_MS = { min: 30_000, max: 60_000 } as const;

/**
 * The delay before a client moves to a new leader, in ms. It is random, so that not all clients
 * arrive at once.
 */
export const TO_LEADER_MS = { min: 1000, max: 10_000 } as const;
/** The same delay when the connected node has handed over its leadership: it may be unhealthy. */
export const FOLLOW_TRANSFER_MS = { min: 100, max: 1000 } as const;
/** The delay before a client leaves a slow node, and before each further attempt, in ms. */
export const LEAVE_MS = { min: 0, max: 250 } as const;
export const LEAVE_RETRY_MS = { min: 500, max: 2000 } as const;
export const AT_ONCE_MS = { min: 0, max: 1 } as const;
/** After this time, in ms, a handover completes even if replies are outstanding. */
export const IDLE_WAIT_MS = 1000;

/** Decides whether a healthy session should switch nodes. */
export function planMove(current: string, home: string, slowNodes: SlowNodes): Move {
  if (slowNodes.isAvoided(current)) return "leave";
  return home === current || slowNodes.isAvoided(home) ? "stay" : "return";
}

/** Chooses where to go from a slow node: home if possible, otherwise a random preferred node. */
export function betterNode(
  { preferred }: SlowNodes,
  home: string,
  isUnavailable: (address: string) => boolean,
  random: Random,
): string {
  const reachable = preferred.filter((address) => !isUnavailable(address));
  if (reachable.includes(home)) return home;
  const choices = reachable.length > 0 ? reachable : preferred;
  return choices[random.uint32() % choices.length] ?? home;
}
