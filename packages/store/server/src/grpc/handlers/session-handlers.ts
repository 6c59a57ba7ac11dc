import {
  type MethodDefinition,
  type ServerDuplexStream,
  type ServiceDefinition,
  status,
} from "@grpc/grpc-js";
import type {
  ResponseReservation,
  SessionService,
  SessionSink,
  SessionStream,
} from "@holdfast/api";
import type { AuditLog } from "@holdfast/auth";
import { priorityOf } from "@holdfast/base";
import type { AuthorizedCall } from "@holdfast/grpc-http2";
import {
  type SessionFrame__Output,
  type SessionHandlers,
  type SessionReply,
  statusOfError,
  wholeNumberOf,
} from "@holdfast/protocol";
import { clientOf } from "../../requests/request-client.ts";
import { CallOutbox } from "../call-outbox.ts";
import type { Methods } from "../counted-methods.ts";
import { nested } from "../large-kv-responses.ts";
import { identityOf } from "../unary-call.ts";

type Call = ServerDuplexStream<SessionFrame__Output, SessionReply>;

/**
 * Replies that the client has not read, in bytes. Above this size the node stops reading the
 * stream.
 */
const OUTBOX_BYTES_MAX = 8 * 1024 * 1024;

/** The serializer copies results up to this size, in bytes. */
const COPIED_BYTES_MAX = 256 * 1024;
/**
 * The numbers of the fields of `SessionReply` that have results, and of the field `results` in
 * both.
 */
const REPLY_FIELDS = { results: 2, read_results: 3 } as const;
const RESULTS = 2;

/**
 * Lets the service send large results without a copy, which would block the event loop for 2 ms per
 * MB.
 */
export function withoutLargeCopies(service: ServiceDefinition): ServiceDefinition {
  const open = service["Open"] as MethodDefinition<object, SessionReply>;
  const responseSerialize = (reply: SessionReply): Buffer | readonly Buffer[] => {
    const name = reply.results ? "results" : "read_results";
    const results = reply[name]?.results as Uint8Array | undefined;
    if (results === undefined || results.length <= COPIED_BYTES_MAX) {
      return open.responseSerialize(reply);
    }
    const { results: _, ...numbers } = reply[name] ?? {};
    // The numbers are short, so the tag and the length before them have one byte each.
    const head = open.responseSerialize({ [name]: numbers }).subarray(2);
    const bytes = Buffer.from(results.buffer, results.byteOffset, results.length);
    return nested(REPLY_FIELDS[name], [head, ...nested(RESULTS, [bytes])]);
  };
  return { ...service, Open: { ...open, responseSerialize } } as ServiceDefinition;
}

/** holdfast.v1.Session */
export function sessionHandlers(
  sessions: SessionService,
  audit?: AuditLog,
): Methods<SessionHandlers> {
  return {
    Open: (calls) => (call) => {
      calls.streamStarted(call);
      const outbox = new CallOutbox(call, { calls, bytesMax: OUTBOX_BYTES_MAX });
      try {
        const authorized = call as unknown as AuthorizedCall;
        const audited = audit?.session(authorized);
        const identity = identityOf(call);
        const client = clientOf(call.metadata, authorized.connection.peer, identity);
        serve(call, outbox, sessions.open(new CallSink(outbox), identity, audited, client));
      } catch (error) {
        outbox.close(statusOfError(error) ?? calls.unexpected(error));
      }
    },
  };
}

function serve(
  call: Call,
  outbox: CallOutbox<SessionFrame__Output, SessionReply>,
  stream: SessionStream,
): void {
  call.on("data", ({ start, request, end }: SessionFrame__Output) => {
    if (start) {
      stream.start({
        protocol: start.protocol,
        sessionId: start.session_id,
      });
    } else if (request) {
      stream.request({
        commands: request.commands,
        readId: wholeNumberOf(request.read_id),
        queries: request.queries,
        timeoutMs: request.timeout_ms,
        serializable: request.serializable,
        priority: priorityOf(request.priority),
        commandTraces: request.command_traces,
        queryTraces: request.query_traces,
      });
    } else if (end) {
      stream.clientEnded();
    }
  });
  // The client has closed its half of the stream, but still receives the outstanding replies.
  call.on("end", () => stream.drain());
  call.on("cancelled", () => {
    stream.disconnected();
    outbox.cancelled();
  });
}

/** Writes the replies of a session to its call. */
class CallSink implements SessionSink {
  readonly #outbox: CallOutbox<SessionFrame__Output, SessionReply>;

  constructor(outbox: CallOutbox<SessionFrame__Output, SessionReply>) {
    this.#outbox = outbox;
  }

  started(reply: Parameters<SessionSink["started"]>[0]): void {
    this.#outbox.write(
      {
        started: {
          protocol: reply.protocol,
          cluster_id: reply.clusterId,
          member_id: reply.memberId,
          window: reply.window,
          request_bytes_max: reply.requestBytesMax,
          in_flight_max: reply.inFlightMax,
          in_flight_bytes_max: reply.inFlightBytesMax,
          endpoints: [...reply.endpoints],
          zones: [...reply.zones],
          leader_endpoint: reply.leaderEndpoint,
          degraded_endpoints: [...reply.degradedEndpoints],
          degradation_level: reply.degradationLevel,
          cluster_version: reply.clusterVersion,
          seed: reply.seed,
        },
      },
      0,
    );
  }

  results(firstSequence: number, results: Uint8Array): void {
    this.#outbox.write({ results: { first_sequence: firstSequence, results } }, results.length);
  }

  readResults(
    readId: number,
    results: Uint8Array,
    { ageMs, overdueMs }: Parameters<SessionSink["readResults"]>[2],
    reservation?: ResponseReservation,
  ): void {
    const reply = { read_id: readId, results, age_ms: ageMs, overdue_ms: overdueMs };
    this.#outbox.write({ read_results: reply }, results.length, reservation);
  }

  failed(reply: Parameters<SessionSink["failed"]>[0]): void {
    this.#outbox.write(
      {
        failure: {
          first_sequence: reply.firstSequence,
          read_id: reply.readId,
          code: reply.code,
          message: reply.message,
          outcome: reply.outcome,
          retryable: reply.retryable,
        },
      },
      0,
    );
  }

  pause(): void {
    this.#outbox.pause();
  }

  resume(): void {
    this.#outbox.resume();
  }

  /**
   * Ends the call with OK if the client wanted to end it. Otherwise UNAVAILABLE makes the client
   * use another node.
   */
  ended(byClient: boolean): void {
    this.#outbox.close(
      byClient || this.#outbox.isHalfClosed
        ? { code: status.OK, details: "" }
        : { code: status.UNAVAILABLE, details: "holdfast: this node closed the session stream" },
    );
  }
}
