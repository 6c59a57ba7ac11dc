import { type MemberId, toByteString } from "@holdfast/base";
import type { Entry, EntryId, Membership, Message, Outcome, Transition } from "../../src/index.ts";
import { membershipCodec } from "./disk.ts";

const TEXT_MAX = 16;

export function nameOf(id: MemberId): string {
  return `n${id}`;
}

function namesOf(ids: readonly MemberId[]): string {
  return ids.length === 0 ? "none" : ids.map(nameOf).join(" ");
}

export function describeId({ index, term }: EntryId): string {
  return `${index}t${term}`;
}

/** The text of a proposal; `x*500` is 500 times x. */
export function describePayload(payload: Uint8Array): string {
  const text = toByteString(payload.subarray(0, TEXT_MAX));
  return payload.length > TEXT_MAX ? `${text.slice(0, 1)}*${payload.length}` : text;
}

/** `3t1 x`, `1t1 noop`, `4t1 voters n1 n2 & n1`; an entry without payload is only its id. */
export function describeEntry(entry: Entry): string {
  const id = describeId(entry);
  if (entry.kind === "noop") return `${id} noop`;
  if (entry.kind === "membership") {
    return `${id} ${describeMembership(membershipCodec.decode(entry.payload))}`;
  }
  return entry.payload.length === 0 ? id : `${id} ${describePayload(entry.payload)}`;
}

export function describeMembership(membership: Membership): string {
  const { voters, outgoing, learners, learnersNext, autoLeave, promotions } = membership;
  const words = [`voters ${namesOf(voters)}`];
  if (outgoing.length > 0) words.push(`& ${namesOf(outgoing)}`);
  if (learners.length > 0) words.push(`learners ${namesOf(learners)}`);
  if (learnersNext.length > 0) words.push(`then learners ${namesOf(learnersNext)}`);
  for (const { learner, replaces } of promotions) {
    const whose = replaces === undefined ? "" : ` for ${nameOf(replaces)}`;
    words.push(`promote ${nameOf(learner)}${whose}`);
  }
  if (outgoing.length > 0 && !autoLeave) words.push("not ended automatically");
  return words.join(" ");
}

export interface MessageDetail {
  /** Whether to print epoch and round. */
  readonly sessions: boolean;
  /** Short names for the large random ids of read-index requests. */
  readonly requestName: (requester: MemberId, id: number) => string;
}

export function describeMessage(message: Message, detail: MessageDetail): string {
  const link = `${nameOf(message.from)}->${nameOf(message.to)}`;
  const session =
    detail.sessions && "epoch" in message ? ` (epoch ${message.epoch} round ${message.round})` : "";
  return `${link} ${message.kind} term ${message.term}${contents(message, detail)}${session}`;
}

function contents(message: Message, { requestName }: MessageDetail): string {
  switch (message.kind) {
    case "pre-vote-request":
      return ` last ${describeId(message.last)}`;
    case "vote-request":
      return ` last ${describeId(message.last)}${message.transfer ? " transfer" : ""}`;
    case "pre-vote-response":
    case "vote-response":
      return message.granted ? " granted" : " rejected";
    case "append-request": {
      const entries = message.entries.map(describeEntry).join(", ");
      return ` prev ${describeId(message.prev)} [${entries}] commit ${message.commit}`;
    }
    case "append-accepted":
      return ` match ${message.match}`;
    case "append-rejected":
      return ` prev ${message.rejected} hint ${describeId(message.hint)}`;
    case "heartbeat-request":
      return ` commit ${message.commit}`;
    case "leader-durable":
      return ` index ${message.index}`;
    case "read-index-request":
      return ` ${requestName(message.from, message.id)}`;
    case "read-index-response": {
      const response = message.index === undefined ? "rejected" : `index ${message.index}`;
      return ` ${requestName(message.to, message.id)} ${response}`;
    }
    case "snapshot-offer":
      return ` snapshot ${describeId(message.meta.last)}`;
    default:
      return "";
  }
}

export function describeTransition(transition: Transition): string {
  if (transition.kind === "membership") {
    return `membership ${describeMembership(transition.membership)}`;
  }
  if (transition.kind === "malformed") {
    return `drops ${transition.message} from ${nameOf(transition.from)}: ${transition.problem}`;
  }
  if (transition.kind === "peer-regressed") {
    const { peer, acknowledged, last } = transition;
    return `sees that ${nameOf(peer)} lost entries acknowledged up to ${acknowledged}: its log ends at ${last}`;
  }
  const { role, term, leader, reason } = transition;
  const of = role === "follower" && leader !== undefined ? ` of ${nameOf(leader)}` : "";
  return `${role}${of}, term ${term}: ${reason}`;
}

/** `label` is the scenario's name for the token. */
export function describeOutcome(outcome: Outcome, label: string): string {
  switch (outcome.kind) {
    case "accepted":
      return `${label} accepted as ${describeId(outcome.id)}`;
    case "rejected":
    case "membership-rejected":
      return `${label} rejected: ${outcome.reason}`;
    case "read-ready":
      return `${label} ready at ${outcome.index}`;
    case "read-failed":
      return `${label} failed`;
    case "membership-done":
      return `${label} done at ${outcome.index}`;
    case "membership-unknown":
      return `${label} unknown`;
    case "transfer-done":
      return `${label} done: ${nameOf(outcome.leader)} leads`;
    case "transfer-failed":
      return `${label} failed: ${outcome.reason}`;
    default:
      return outcome satisfies never;
  }
}
