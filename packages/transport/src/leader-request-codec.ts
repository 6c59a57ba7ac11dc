import type { MemberId, Outcome } from "@holdfast/base";
import type { LeaderRequest, LeaderResponse, MembershipRequest } from "@holdfast/replica";
import {
  countAt,
  exactFields,
  fieldsOf,
  flagAt,
  MalformedPeerDataError,
  memberIdAt,
  textAt,
} from "./codec/peer-fields.ts";

/** Values of peer format 1. */
const LEADER_REQUESTS = ["change-membership", "transfer-leadership"] as const;
const REQUESTS = ["add", "remove", "promote", "update", "pause-healing", "resume-healing"] as const;
const OUTCOMES: readonly Outcome[] = ["not-applied", "applied", "unknown"];
const DONE = 0;
const FAILED = 1;

/** Encodes a request to the leader as positional fields (docs/reference/formats/peer-messages.md). */
export function leaderRequestFields(request: LeaderRequest): readonly unknown[] {
  const kind = LEADER_REQUESTS.indexOf(request.kind);
  if (request.kind === "transfer-leadership") {
    return [kind, request.to !== undefined, request.to ?? 1];
  }
  return [kind, ...requestFields(request.request)];
}

/** @throws MalformedPeerDataError if the fields are invalid. */
export function leaderRequestOf(value: unknown): LeaderRequest {
  const kind = LEADER_REQUESTS[countAt(fieldsOf(value, "leader request"), 0, "leader request")];
  if (kind === "transfer-leadership") {
    const fields = exactFields(value, 3, kind);
    const to = memberIdAt(fields, 2, kind);
    return { kind, to: flagAt(fields, 1, kind) ? to : undefined };
  }
  if (kind === "change-membership") return { kind, request: requestOf(fieldsOf(value, kind)) };
  throw new MalformedPeerDataError("unknown kind of a request to the leader");
}

export function leaderResponseFields(response: LeaderResponse): readonly unknown[] {
  if (response.kind === "done") return [DONE, response.member];
  const { code, message, outcome, retryable } = response;
  return [FAILED, code, message, OUTCOMES.indexOf(outcome), retryable];
}

/** @throws MalformedPeerDataError if the fields are invalid. */
export function leaderResponseOf(value: unknown): LeaderResponse {
  const kind = countAt(fieldsOf(value, "leader response"), 0, "leader response");
  if (kind === DONE) {
    return {
      kind: "done",
      member: memberIdAt(exactFields(value, 2, "leader response"), 1, "leader response"),
    };
  }
  const fields = exactFields(value, 5, "leader response");
  const outcome = OUTCOMES[countAt(fields, 3, "leader response")];
  if (kind !== FAILED || outcome === undefined) {
    throw new MalformedPeerDataError("unknown kind of a leader response");
  }
  return {
    kind: "failed",
    code: textAt(fields, 1, "leader response"),
    message: textAt(fields, 2, "leader response"),
    outcome,
    retryable: flagAt(fields, 4, "leader response"),
  };
}

function requestFields(request: MembershipRequest): readonly unknown[] {
  const kind = REQUESTS.indexOf(request.kind);
  switch (request.kind) {
    case "add":
      return [kind, request.name, request.peerAddress, request.clientAddress, request.learner];
    case "update":
      return [kind, request.id, request.peerAddress, request.clientAddress];
    case "remove":
    case "promote":
      return [kind, request.id];
    default:
      return [kind];
  }
}

function requestOf(fields: readonly unknown[]): MembershipRequest {
  const what = "membership request";
  const kind = REQUESTS[countAt(fields, 1, what)];
  switch (kind) {
    case "add":
      exactFields(fields, 6, what);
      return {
        kind,
        name: textAt(fields, 2, what),
        peerAddress: textAt(fields, 3, what),
        clientAddress: textAt(fields, 4, what),
        learner: flagAt(fields, 5, what),
      };
    case "update":
      exactFields(fields, 5, what);
      return {
        kind,
        id: memberId(fields),
        peerAddress: textAt(fields, 3, what),
        clientAddress: textAt(fields, 4, what),
      };
    case "remove":
    case "promote":
      exactFields(fields, 3, what);
      return { kind, id: memberId(fields) };
    case "pause-healing":
    case "resume-healing":
      exactFields(fields, 2, what);
      return { kind };
    default:
      throw new MalformedPeerDataError("unknown kind of a membership request");
  }
}

function memberId(fields: readonly unknown[]): MemberId {
  return memberIdAt(fields, 2, "membership request");
}
