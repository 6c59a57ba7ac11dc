import {
  type Attributes,
  context,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  TraceFlags,
  trace,
} from "@opentelemetry/api";
import { RequestError } from "../core/base/request-error.ts";
import type { CallTracer } from "../core/connection/connection.ts";

/** Where a client's calls go. */
export interface SpanTarget {
  readonly keyspace: string | undefined;
  /** `host:port` of the node; `undefined` for an embedded store. */
  address(): string | undefined;
}

/**
 * Traces the calls of callers that have an active span in a sampled trace, by OpenTelemetry's
 * semantic conventions for database clients. Spans contain no keys or values.
 */
export function callTracer({ keyspace, address }: SpanTarget): CallTracer {
  return {
    trace: (operation, call) => {
      const parent = trace.getActiveSpan();
      if (parent === undefined || !isSampled(parent)) return undefined;
      const attributes = {
        "db.system.name": "holdfast",
        "db.operation.name": operation,
        ...(keyspace !== undefined && { "db.namespace": keyspace }),
        ...serverAttributes(address()),
      };
      const name = keyspace === undefined ? operation : `${operation} ${keyspace}`;
      // The application may register its provider after it has imported this module.
      const tracer = trace.getTracer("@holdfast/client");
      const span = tracer.startSpan(name, { kind: SpanKind.CLIENT, attributes });
      const { traceId, spanId } = span.spanContext();
      const traceParent = isSampled(span) ? `00-${traceId}-${spanId}-01` : undefined;
      return context.with(trace.setSpan(context.active(), span), async () => {
        try {
          return await call(traceParent);
        } catch (failure) {
          noteFailure(span, failure);
          throw failure;
        } finally {
          span.setAttributes(serverAttributes(address())).end();
        }
      });
    },
    parent() {
      const span = trace.getActiveSpan()?.spanContext();
      if (span === undefined || !trace.isSpanContextValid(span)) return undefined;
      return `00-${span.traceId}-${span.spanId}-0${span.traceFlags & TraceFlags.SAMPLED}`;
    },
    resume,
  };
}

/** Follows OpenTelemetry's semantic conventions for messaging. */
async function resume(
  traceParent: string,
  { queue, id }: { readonly queue: string; readonly id: string },
  handle: () => unknown,
): Promise<unknown> {
  const [, traceId = "", spanId = "", flags = "0"] = traceParent.split("-");
  const producer = { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true };
  if (!trace.isSpanContextValid(producer)) return handle();
  const attributes = {
    "messaging.system": "holdfast",
    "messaging.operation.name": "process",
    "messaging.operation.type": "process",
    "messaging.destination.name": queue,
    "messaging.message.id": id,
  };
  const parent = trace.setSpanContext(ROOT_CONTEXT, producer);
  const tracer = trace.getTracer("@holdfast/client");
  const span = tracer.startSpan(
    `process ${queue}`,
    { kind: SpanKind.CONSUMER, attributes },
    parent,
  );
  try {
    return await context.with(trace.setSpan(parent, span), handle);
  } catch (failure) {
    noteFailure(span, failure);
    throw failure;
  } finally {
    span.end();
  }
}

function serverAttributes(address: string | undefined): Attributes {
  const [, host, port] = /^\[?(.*?)\]?:(\d+)$/.exec(address ?? "") ?? [];
  return host === undefined ? {} : { "server.address": host, "server.port": Number(port) };
}

function noteFailure(span: Span, failure: unknown): void {
  span.setStatus({ code: SpanStatusCode.ERROR });
  if (failure instanceof RequestError)
    span.setAttributes({ "error.type": failure.code, "db.response.status_code": failure.code });
  else span.setAttribute("error.type", failure instanceof Error ? failure.name : "_OTHER");
}

function isSampled(span: Span): boolean {
  return (span.spanContext().traceFlags & TraceFlags.SAMPLED) !== 0;
}
