import type { SessionReply__Output, SessionFrame as WireFrame } from "@holdfast/protocol";
import type { Outcome } from "@holdfast/protocol/runtime";
import type { SessionFrame, SessionReply } from "../core/connection/session-transport.ts";

/** Encodes a frame for `proto/holdfast/v1/session.proto`. */
export function encodeFrame(frame: SessionFrame): WireFrame {
  if (frame.kind === "start") {
    return { start: { protocol: frame.protocol, session_id: frame.sessionId } };
  }
  if (frame.kind === "end") return { end: {} };
  const { commands, readId, queries, priority, commandTraces, queryTraces } = frame;
  // protobufjs writes each field that is present, even with its default value.
  const request: NonNullable<WireFrame["request"]> = { timeout_ms: frame.timeoutMs };
  if (commands.length > 0) request.commands = commands;
  if (readId !== 0) request.read_id = readId;
  if (queries.length > 0) request.queries = queries;
  if (frame.serializable) request.serializable = true;
  if (priority !== "normal") request.priority = priority;
  if (commandTraces.length > 0) request.command_traces = [...commandTraces];
  if (queryTraces.length > 0) request.query_traces = [...queryTraces];
  return { request };
}

/** Decodes a reply; `undefined` if its kind is unknown or a number is above 2^53. */
export function decodeReply(wire: SessionReply__Output): SessionReply | undefined {
  const reply = decodeKnown(wire);
  for (const value of Object.values(reply ?? {}))
    if (typeof value === "number" && !Number.isSafeInteger(value)) return undefined;
  return reply;
}

function decodeKnown({
  started,
  results,
  read_results,
  failure,
}: SessionReply__Output): SessionReply | undefined {
  if (results) {
    return {
      kind: "results",
      firstSequence: Number(results.first_sequence),
      results: results.results,
    };
  }
  if (read_results) {
    return {
      kind: "read-results",
      readId: Number(read_results.read_id),
      results: read_results.results,
      ageMs: Number(read_results.age_ms),
      overdueMs: Number(read_results.overdue_ms),
    };
  }
  if (failure) {
    return {
      kind: "failure",
      firstSequence: Number(failure.first_sequence),
      readId: Number(failure.read_id),
      code: failure.code,
      message: failure.message,
      outcome: outcomeOf(failure.outcome),
      retryable: failure.retryable,
    };
  }
  if (started) {
    return {
      kind: "started",
      protocol: started.protocol,
      clusterId: Number(started.cluster_id),
      memberId: Number(started.member_id),
      window: started.window,
      requestBytesMax: started.request_bytes_max,
      inFlightMax: started.in_flight_max,
      inFlightBytesMax: started.in_flight_bytes_max,
      endpoints: started.endpoints,
      zones: started.zones,
      leaderEndpoint: started.leader_endpoint,
      degradedEndpoints: started.degraded_endpoints,
      degradationLevel: started.degradation_level,
      clusterVersion: started.cluster_version,
      seed: started.seed,
    };
  }
  return undefined;
}

/** An unrecognized outcome counts as `unknown`. */
function outcomeOf(text: string): Outcome {
  return text === "not-applied" || text === "applied" ? text : "unknown";
}
