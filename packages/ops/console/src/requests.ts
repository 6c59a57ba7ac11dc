import { isEtcdError, plainMessage } from "@holdfast/client/etcd-texts";
import { type Signal, signal } from "@preact/signals";
import { loginFor, requireLogin } from "./logins.ts";
import { RequestFailure } from "./request-failure.ts";

/**
 * The node that answers the requests of the pages: the one that serves the console, as long as it
 * works. Empty: that one.
 */
export const gateway: Signal<string> = signal("");

const REQUEST_MS = 10_000;
const UNAUTHORIZED = 401;

export interface RequestOptions {
  /** The URL of the node. Default: {@link gateway}. */
  readonly node?: string | undefined;
  /** Empty or missing: `default`. */
  readonly keyspace?: string | undefined;
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Calls a method of the JSON gateway (docs/guides/clients.md#json-over-http). */
export async function call<Answer>(
  path: string,
  request: object,
  options?: RequestOptions,
): Promise<Answer> {
  const response = await send(path, { method: "POST", body: JSON.stringify(request) }, options);
  return response.json().catch(incomplete) as Promise<Answer>;
}

export async function get<Answer>(path: string, options?: RequestOptions): Promise<Answer> {
  const response = await send(path, { method: "GET" }, options);
  return response.json().catch(incomplete) as Promise<Answer>;
}

/**
 * Calls a streaming method, and yields each response. Leave the loop soon: all tabs of a browser
 * share six connections to a node.
 */
export async function* stream<Answer>(
  path: string,
  requests: readonly object[],
  options: RequestOptions,
): AsyncGenerator<Answer, void> {
  const body = requests.map((request) => JSON.stringify(request)).join("\n");
  const response = await send(path, { method: "POST", body }, options);
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  try {
    for (;;) {
      const piece = await reader?.read().catch(incomplete);
      if (piece?.value === undefined) return;
      const lines = (rest + piece.value).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines) {
        const { result, error } = JSON.parse(line) as { result?: Answer; error?: GatewayError };
        if (error !== undefined) throw new RequestFailure(plainMessage(error.message));
        if (result !== undefined) yield result;
      }
    }
  } finally {
    await reader?.cancel().catch(() => undefined);
  }
}

/** The time for a response also limits the time for its body. */
function incomplete(): never {
  throw new RequestFailure("the response was incomplete");
}

interface GatewayError {
  readonly message: string;
}

export async function send(
  path: string,
  init: RequestInit,
  { node = gateway.value, timeoutMs = REQUEST_MS, signal, keyspace = "" }: RequestOptions = {},
): Promise<Response> {
  const login = loginFor(keyspace);
  let response: Response;
  try {
    response = await fetch(`${node}${path}`, {
      ...init,
      headers: {
        ...(login && { authorization: login.token }),
        ...(keyspace !== "" && { "holdfast-keyspace": keyspace }),
      },
      signal: AbortSignal.any([AbortSignal.timeout(timeoutMs), ...(signal ? [signal] : [])]),
    });
  } catch (error) {
    const isTimeout = error instanceof DOMException && error.name === "TimeoutError";
    throw new RequestFailure(isTimeout ? "the node did not respond in time" : "no response");
  }
  if (response.ok) return response;
  const message = await errorOf(response);
  const needsLogin = response.status === UNAUTHORIZED || isEtcdError(message, "no-user");
  // Another node may be isolated, and so not know the user or the key that has signed the token.
  if (needsLogin && node === gateway.value) requireLogin(keyspace, login);
  throw new RequestFailure(plainMessage(message), response.status, needsLogin);
}

/** Reads the message of the gateway, of a stream, or of another route. */
async function errorOf(response: Response): Promise<string> {
  const { message, error } = (await response.json().catch(() => ({}))) as Partial<GatewayError> & {
    readonly error?: GatewayError | string;
  };
  if (typeof error === "object") return error.message;
  return message ?? error ?? `the request failed with HTTP status ${response.status}`;
}
