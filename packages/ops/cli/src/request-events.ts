import { HoldfastError, messageOf } from "@holdfast/base";
import type { ClusterEvent } from "@holdfast/health";

/** A node rejected an HTTP request, or no node responded. */
export class HttpRequestError extends HoldfastError {
  readonly code: string;
  readonly outcome = "not-applied";

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

const CODES: Readonly<Record<number, string>> = {
  400: "INVALID_ARGUMENT",
  401: "NOT_AUTHENTICATED",
  403: "PERMISSION_DENIED",
};

/**
 * Returns the events that match the parameters of `/events`, from the first node that responds.
 *
 * @throws HttpRequestError
 */
export async function requestEvents(
  endpoints: readonly string[],
  query: URLSearchParams,
  timeoutMs: number,
): Promise<readonly ClusterEvent[]> {
  const path = `/events?${query}`;
  const { requestNode } = await import("@holdfast/client");
  const problems: string[] = [];
  for (const endpoint of endpoints) {
    try {
      const { status, text } = await requestNode(endpoint, path, { timeoutMs });
      if (status === 200) return JSON.parse(text).events;
      const code = CODES[status];
      if (code !== undefined) throw new HttpRequestError(code, errorIn(text));
      const why = status === 404 ? `its version does not support ${path}` : errorIn(text);
      problems.push(`${endpoint}: ${why}`);
    } catch (error) {
      if (error instanceof HoldfastError) throw error;
      problems.push(`${endpoint}: ${messageOf(error)}`);
    }
  }
  throw new HttpRequestError("UNAVAILABLE", `no node responded\n${problems.join("\n")}`);
}

function errorIn(text: string): string {
  try {
    return String((JSON.parse(text) as { readonly error?: unknown }).error ?? text);
  } catch {
    return text;
  }
}
