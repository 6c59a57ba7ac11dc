import { isEtcdError, plainMessage } from "@holdfast/client/etcd-texts";
import { type Signal, signal } from "@preact/signals";
import type { NodeReport } from "./node-report.ts";

/** Who uses the console: unknown until the node has said whether authentication is on. */
export type Visitor =
  | { readonly kind: "unknown" }
  | { readonly kind: "must-log-in"; readonly reason: string }
  | { readonly kind: "user"; readonly name: string }
  /** Authentication is off. */
  | { readonly kind: "anyone" };

export const visitor: Signal<Visitor> = signal({ kind: "unknown" });

/**
 * The node that answers the requests of the pages: the one that serves the console, as long as it
 * responds. Empty: that one.
 */
export const gateway: Signal<string> = signal("");

/** A named keyspace that has rejected the visitor. Each keyspace has its own users. */
export const lockedKeyspace: Signal<string | undefined> = signal(undefined);

/** The browser forgets it when the tab is closed. */
const TOKEN_KEY = "holdfast-token";
const USER_KEY = "holdfast-user";
const REQUEST_MS = 10_000;
/** gRPC's UNAUTHENTICATED. */
const UNAUTHENTICATED = 16;

/** A node rejected a request, or could not be reached. */
export class RequestFailure extends Error {
  /** gRPC's status code; `undefined` if no node responded. */
  readonly code: number | undefined;

  constructor(message: string, code?: number) {
    super(message);
    this.code = code;
  }
}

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
  return answerOf<Answer>(response);
}

/** The keyspace whose data the page shows; empty for `default`. */
export function chosenKeyspace(): string {
  return new URLSearchParams(location.hash.split("?")[1]).get("keyspace") ?? "";
}

/** Like {@link call}, in the keyspace that the page shows. */
export function callChosen<Answer>(path: string, request: object): Promise<Answer> {
  return call(path, request, { keyspace: chosenKeyspace() });
}

export async function get<Answer>(path: string, options?: RequestOptions): Promise<Answer> {
  const response = await send(path, { method: "GET" }, options);
  return answerOf<Answer>(response);
}

/**
 * Calls a streaming method in the keyspace that the page shows, and yields each response until
 * `signal` is aborted.
 */
export async function* stream<Answer>(
  path: string,
  request: object,
  signal: AbortSignal,
): AsyncGenerator<Answer, void> {
  const options = { signal, keyspace: chosenKeyspace(), timeoutMs: Number.POSITIVE_INFINITY };
  const response = await send(path, { method: "POST", body: JSON.stringify(request) }, options);
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  try {
    for (;;) {
      const piece = await reader?.read();
      if (piece?.value === undefined) return;
      const lines = (rest + piece.value).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines) {
        const { result, error } = JSON.parse(line) as { result?: Answer; error?: GatewayError };
        if (error !== undefined) throw new RequestFailure(error.message, error.code);
        if (result !== undefined) yield result;
      }
    }
  } finally {
    // A browser opens only six connections to a node.
    await reader?.cancel().catch(() => undefined);
  }
}

/**
 * Finds out whether authentication is on, and continues an earlier login of this tab. Works
 * without a quorum.
 */
export async function recognizeVisitor(): Promise<void> {
  const { isSecured } = await get<NodeReport>(`/console/node?since=${Number.MAX_SAFE_INTEGER}`);
  const name = sessionStorage.getItem(USER_KEY);
  if (isSecured && name !== null) visitor.value = { kind: "user", name };
  else {
    sessionStorage.removeItem(TOKEN_KEY);
    sessionStorage.removeItem(USER_KEY);
    visitor.value = { kind: "anyone" };
  }
}

/** @throws {RequestFailure} */
export async function logIn(name: string, password: string, keyspace = ""): Promise<void> {
  const { token } = await call<{ readonly token: string }>(
    "/v3/auth/authenticate",
    { name, password },
    { keyspace },
  );
  if (keyspace !== "") {
    sessionStorage.setItem(`${TOKEN_KEY}/${keyspace}`, token);
    lockedKeyspace.value = undefined;
    return;
  }
  sessionStorage.setItem(TOKEN_KEY, token);
  sessionStorage.setItem(USER_KEY, name);
  visitor.value = { kind: "user", name };
}

export function logOut(reason = ""): void {
  sessionStorage.clear();
  lockedKeyspace.value = undefined;
  visitor.value = { kind: "must-log-in", reason };
}

/** The time for a response also limits the time for its body. */
async function answerOf<Answer>(response: Response): Promise<Answer> {
  return response.json().catch(() => {
    throw new RequestFailure("the response was incomplete");
  }) as Promise<Answer>;
}

interface GatewayError {
  readonly message: string;
  readonly code: number;
}

export async function send(
  path: string,
  init: RequestInit,
  { node = gateway.value, timeoutMs = REQUEST_MS, signal, keyspace = "" }: RequestOptions = {},
): Promise<Response> {
  // The cluster's root may use a keyspace that has no users yet.
  const token =
    sessionStorage.getItem(`${TOKEN_KEY}/${keyspace}`) ?? sessionStorage.getItem(TOKEN_KEY);
  const signals = Number.isFinite(timeoutMs) ? [AbortSignal.timeout(timeoutMs)] : [];
  if (signal !== undefined) signals.push(signal);
  let response: Response;
  try {
    response = await fetch(`${node}${path}`, {
      ...init,
      headers: {
        ...(token !== null && { authorization: token }),
        ...(keyspace !== "" && { "holdfast-keyspace": keyspace }),
      },
      signal: AbortSignal.any(signals),
    });
  } catch (error) {
    const isTimeout = error instanceof DOMException && error.name === "TimeoutError";
    throw new RequestFailure(isTimeout ? "the node did not respond in time" : "no response");
  }
  if (response.ok) return response;
  const { message, code } = await errorOf(response);
  const mustLogIn =
    response.status === 401 || code === UNAUTHENTICATED || isEtcdError(message, "no-user");
  if (mustLogIn) promptForLogin(keyspace, token);
  throw new RequestFailure(plainMessage(message), code ?? response.status);
}

function promptForLogin(keyspace: string, token: string | null): void {
  if (keyspace === "") return logOut(token === null ? "" : "Your login has expired. Log in again.");
  sessionStorage.removeItem(`${TOKEN_KEY}/${keyspace}`);
  lockedKeyspace.value = keyspace;
}

/** Reads the error of the gateway, of a stream, or of another route. */
async function errorOf(response: Response): Promise<Partial<GatewayError> & { message: string }> {
  const unknown = `the request failed with HTTP status ${response.status}`;
  const body = (await response.json().catch(() => ({}))) as Partial<GatewayError> & {
    readonly error?: GatewayError | string;
  };
  if (typeof body.error === "object") return body.error;
  return { ...body, message: body.message ?? body.error ?? unknown };
}
