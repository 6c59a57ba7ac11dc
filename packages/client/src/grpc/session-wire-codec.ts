import type { SessionReply__Output, SessionFrame as WireFrame } from "@holdfast/protocol";
import type { Outcome } from "@holdfast/protocol/runtime";
import type { SessionFrame, SessionReply } from "../core/session/session-transport.ts";

/** Encodes a frame for `proto/holdfast/v1/session.proto`. */
export function encodeFrame(frame: SessionFrame): WireFrame {
  if (frame.kind === "start") {
    return { start: { protocol: frame.protocol, session_id: frame.sessionId } };
  }
  if (frame.kind === "end") return { end: {} };
  return {
    request: {
      commands: frame.commands,
      read_id: frame.readId,
      queries: frame.queries,
      timeout_ms: frame.timeoutMs,
      serializable: frame.serializable,
      // Protobuf omits an empty string, so the usual priority takes no space.
      priority: frame.priority === "normal" ? "" : frame.priority,
      command_traces: [...frame.commandTraces],
      query_traces: [...frame.queryTraces],
    },
  };
}

/** Decodes a reply; `undefined` if its kind is unknown or a number is above 2^53. */
export function decodeReply(wire: SessionReply__Output): SessionReply | undefined {
  const reply = decodeKnown(wire);
  if (reply === undefined) return undefined;
  const numbers = Object.values(reply).filter((value) => typeof value === "number");
  return numbers.every((value) => Number.isSafeInteger(value)) ? reply : undefined;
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
    };
  }
  return undefined;
}

/** An unrecognized outcome counts as `unknown`. */
function outcomeOf(text: string): Outcome {
  return text === "not-applied" || text === "applied" ? text : "unknown";
}
