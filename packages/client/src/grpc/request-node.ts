import { type ClientRequest, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { text } from "node:stream/consumers";
import { lookUpName } from "@holdfast/protocol/runtime";
import { NodeAccess } from "./node-access.ts";

export interface NodeRequest {
  /** @default "GET" */
  readonly method?: "GET" | "POST" | "PUT" | "DELETE";
  readonly body?: string;
  readonly timeoutMs: number;
}

export interface NodeResponse {
  readonly status: number;
  readonly text: string;
}

/**
 * Sends an HTTP request to a node, with the certificates and user from the environment variables
 * that the SDK reads.
 */
export async function requestNode(
  address: string,
  path: string,
  { method = "GET", body, timeoutMs }: NodeRequest,
): Promise<NodeResponse> {
  const signal = AbortSignal.timeout(timeoutMs);
  const { tls, headers } = await new NodeAccess().forHttp(address);
  return new Promise((resolve, reject) => {
    const options = { method, headers, signal, agent: false, lookup: lookUpName };
    const request: ClientRequest =
      tls === undefined
        ? requestHttp(`http://${address}${path}`, options)
        : requestHttps(`https://${address}${path}`, { ...options, ...tls });
    request.on("error", reject);
    request.on("response", (response) => {
      text(response).then(
        (received) => resolve({ status: response.statusCode ?? 0, text: received }),
        reject,
      );
    });
    request.end(body);
  });
}

/** Returns the `/metrics` of a node by name and labels. */
export async function requestMetrics(
  address: string,
  timeoutMs: number,
): Promise<ReadonlyMap<string, number>> {
  const { status, text } = await requestNode(address, "/metrics", { timeoutMs });
  if (status !== 200) throw new Error(`${address}: /metrics responded with status ${status}`);
  return parseMetrics(text);
}

/** Parses the Prometheus text format, and skips its comments. */
export function parseMetrics(text: string): ReadonlyMap<string, number> {
  const values = new Map<string, number>();
  for (const line of text.split("\n")) {
    if (line === "" || line.startsWith("#")) continue;
    const end = line.includes("}") ? line.lastIndexOf("}") + 1 : line.indexOf(" ");
    values.set(line.slice(0, end), Number(line.slice(end).trim().split(" ")[0]));
  }
  return values;
}
