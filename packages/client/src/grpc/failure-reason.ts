import type { ServiceError } from "@grpc/grpc-js";
import type { NodeDown } from "../core/cluster/cluster-status.ts";
import { httpProxyFor } from "./http-proxy.ts";

/** Short messages for system error codes. */
const REASON_BY_CODE: Readonly<Record<string, string>> = {
  ECONNREFUSED: "connection refused",
  ECONNRESET: "connection reset",
  EPIPE: "connection reset",
  ETIMEDOUT: "connection timed out",
  EHOSTUNREACH: "host unreachable",
  ENETUNREACH: "network unreachable",
};

/**
 * Explains in a few words why a call to the node at `address` failed. If there was no connection,
 * the reason names the HTTP proxy that was used, because gRPC does not.
 */
export function failureReason(
  error: ServiceError,
  address: string,
  env: Readonly<Record<string, string | undefined>> = process.env,
): string {
  const proxy = wasNeverSent(error) ? httpProxyFor(address, env) : undefined;
  if (proxy === undefined) return reasonOf(error);
  return `HTTP proxy ${proxy.address} (${proxy.variable}): ${reasonOf(error)}; add the node to no_proxy to bypass the proxy`;
}

/** Shortens gRPC's connection and timeout messages. Other messages stay unchanged. */
function reasonOf(error: ServiceError): string {
  const said = error.details || error.message;
  const code = /\b(?:connect|read|write) (E[A-Z]+)\b/.exec(said)?.[1] ?? "";
  const reason = REASON_BY_CODE[code];
  if (reason !== undefined) return reason;
  if (said.startsWith("Name resolution failed")) return "the host name cannot be resolved";
  if (said.startsWith("Deadline exceeded")) return "no response in time";
  if (said === "Connection dropped") return "connection lost";
  if (/^No connection.*Last error: (Error: )?Failed to connect/.test(said)) {
    return "connection closed by the node, which may require TLS (HOLDFAST_CACERT) or a client certificate (HOLDFAST_CERT)";
  }
  if (/SSL routines.*(wrong version number|packet length too long)/.test(said)) {
    return "connection failed: this client uses TLS (HOLDFAST_CACERT), but the node does not";
  }
  const last =
    /^No connection established\. Last error: (?:Error: )?(.*?)(?: \(\d[^)]*Z\))?\. /.exec(said);
  if (last === null) return said;
  // grpc-js gives no reason if a proxy rejects the connection or does not reply.
  return last[1] === "undefined" ? "no connection" : `no connection: ${last[1]}`;
}

/** Tells a process that has exited from one that may be hanging. */
export function failureCode({ details, message }: ServiceError): NodeDown["code"] {
  const said = details || message;
  if (/\bconnect ECONNREFUSED\b/.test(said)) return "refused";
  return said.startsWith("Deadline exceeded") ? "timeout" : undefined;
}

/** Whether the call was certainly not sent, because there was no connection. */
export function wasNeverSent({ details }: ServiceError): boolean {
  return /^(?:No connection established|Name resolution failed)|Waiting for LB pick/.test(details);
}
