import { SpanKind, SpanStatusCode, TraceFlags, trace } from "@opentelemetry/api";
import type { CallSpan } from "./core/session/connection.ts";

const tracer = trace.getTracer("@holdfast/client");

/**
 * Starts a call's span if the caller has an active span in a sampled trace. Without an
 * OpenTelemetry SDK in the application, no span is ever active.
 */
export function startCallSpan(operation: string): CallSpan | undefined {
  const parent = trace.getActiveSpan();
  if (parent === undefined || !isSampled(parent.spanContext())) return undefined;
  const attributes = { "db.system.name": "holdfast", "db.operation.name": operation };
  const span = tracer.startSpan(`holdfast ${operation}`, { kind: SpanKind.CLIENT, attributes });
  const context = span.spanContext();
  if (!isSampled(context)) return undefined;
  return {
    traceParent: `00-${context.traceId}-${context.spanId}-01`,
    endWith: (call) => {
      call.then(
        () => span.end(),
        (failure: unknown) => {
          span.setStatus({ code: SpanStatusCode.ERROR, message: String(failure) });
          span.end();
        },
      );
      return call;
    },
  };
}

function isSampled({ traceFlags }: { readonly traceFlags: number }): boolean {
  return (traceFlags & TraceFlags.SAMPLED) !== 0;
}
