import type { Millis } from "@holdfast/base";
import type { Message, Transition } from "@holdfast/raft";
import type { Action } from "./actions.ts";
import type { ClientMessage } from "./flight.ts";

/** A line of the list that tells what happened. */
export interface SimulatorEvent {
  readonly at: Millis;
  readonly kind: "action" | "leader" | "election" | "follower" | "writes";
  readonly text: string;
}

/** Describes what the user did at one moment. */
export function describeActions(actions: readonly Action[]): string {
  const nodes = actions
    .flatMap((action) => ("node" in action ? [`n${action.node}`] : []))
    .join(", ");
  const links = actions.flatMap((action) =>
    "link" in action ? [`n${action.link[0]}–n${action.link[1]}`] : [],
  );
  const named = `the ${links.length === 1 ? "link" : "links"} ${links.join(", ")}`;
  const kind = actions[0]?.kind;
  if (kind === "kill") return `You cut the power of ${nodes}`;
  if (kind === "start") return `You started ${nodes} again, with what is on the disk`;
  return kind === "cut" ? `You cut ${named}` : `You restored ${named}`;
}

/** Returns `undefined` for changes that only confirm what others have reported. */
export function describeTransition(
  id: number,
  transition: Transition,
): Pick<SimulatorEvent, "kind" | "text"> | undefined {
  if (transition.kind !== "role") return undefined;
  const { role, term, leader, reason } = transition;
  if (role === "leader") {
    return { kind: "leader", text: `n${id} has a majority of the votes and leads term ${term}` };
  }
  if (role === "candidate") {
    return { kind: "election", text: `n${id} starts term ${term} and asks for votes` };
  }
  if (role === "pre-candidate") {
    return { kind: "election", text: `n${id} hears no leader and asks whether it could win` };
  }
  if (leader !== undefined) return { kind: "follower", text: `n${id} follows n${leader}` };
  const text = REASONS[reason];
  return text === undefined ? undefined : { kind: "follower", text: `n${id} ${text}` };
}

const REASONS: Readonly<Record<string, string>> = {
  "lost contact with a quorum": "steps down: it can no longer reach a majority",
  "lost the election": "has lost the election",
  "lost the pre-vote": "could not win, so it starts no election",
};

/** The groups of messages that the legend explains. */
export type MessageGroup = "write" | "entries" | "heartbeat" | "vote";

export function groupOf({ kind }: Message | ClientMessage): MessageGroup {
  if (kind === "write" || kind === "acknowledged" || kind === "rejected") return "write";
  if (kind.includes("vote")) return "vote";
  return kind.startsWith("append") ? "entries" : "heartbeat";
}

/** Whether the message answers another one. */
export function isResponse({ kind }: Message | ClientMessage): boolean {
  return /response|accepted|rejected|acknowledged|rejected/.test(kind);
}

/** Whether the message says no. */
export function isRejection(message: Message | ClientMessage): boolean {
  if (message.kind === "append-rejected" || message.kind === "rejected") return true;
  return "granted" in message && !message.granted;
}

const TITLES: Readonly<Record<string, string>> = {
  write: "the client sends a write",
  acknowledged: "the write is on a majority of the disks",
  rejected: "only the leader accepts writes",
  "pre-vote-request": "would you vote for me?",
  "vote-request": "vote for me",
  "append-request": "new entries for your log",
  "append-accepted": "the entries are on my disk",
  "append-rejected": "my log differs: send earlier entries",
  "heartbeat-request": "heartbeat: I still lead",
  "heartbeat-response": "heartbeat received",
};

export function titleOf(message: Message | ClientMessage): string {
  if ("granted" in message) return message.granted ? "yes" : "no";
  return TITLES[message.kind] ?? message.kind;
}
