import { setTimeout as pause } from "node:timers/promises";
import {
  type CallOptions,
  type ChannelCredentials,
  InterceptingCall,
  type Interceptor,
  Metadata,
  type ServiceError,
  status,
} from "@grpc/grpc-js";
import { messageOf, passwordIn } from "@holdfast/protocol/runtime";
import type { ErrorCode } from "../core/base/error-codes.ts";
import { isEtcdError, plainMessage } from "../core/base/etcd-texts.ts";
import { invalidArgument, RequestError } from "../core/base/request-error.ts";
import { TIMEOUT_MS_MAX } from "../core/calls/call.ts";
import type { KeyRange } from "../core/calls/key-selector.ts";
import { permissionDenied } from "../core/calls/permission-denied.ts";
import type { LoginOptions } from "../core/connection/access-options.ts";
import { clientArguments, sending } from "./client-arguments.ts";
import { loadProtocol } from "./client-protocol.ts";
import { KEYSPACE_HEADER } from "./keyspace-metadata.ts";

/** A token is renewed when less than this share of its TTL is left. */
const RENEWED_PART = 0.2;
const LOG_IN_MS = 10_000;
/**
 * A call without a token ends this long before its deadline, because grpc-js 1.14.7 does not report
 * every deadline that passes before the start of a call.
 */
const START_MS = 10;

/** Marks the status of a login that must not continue without a token. It is never sent. */
const MISLED = "holdfast-misled-login";
/** The tokens of a named keyspace begin with its name and its id. */
const KEYSPACE_PREFIX = /^([\w-]+)~\d+~/;

interface Token {
  /** Empty while authentication is off. */
  readonly text: string;
  /** On the wall clock, in ms. */
  readonly renewAt: number;
  readonly expiresAt: number;
}

const NEVER = Number.POSITIVE_INFINITY;
const OFF: Token = { text: "", renewAt: NEVER, expiresAt: NEVER };

/** Logs in when a call needs a token, and adds the token to all calls. */
export class Login {
  readonly #provider: LoginOptions["token"];
  readonly #user: string | undefined;
  /**
   * The password without the BOM and the final line break of its file, and then as given, because
   * the user may have been created with them. Only the accepted one remains.
   */
  #passwords: readonly string[];
  /**
   * The chosen keyspace, or that of the first token. After a drop, a bound user must not continue
   * in `default`.
   */
  #keyspace: string | undefined;
  /** The newest token. All nodes accept it. */
  #token: Token | undefined;
  /**
   * The logins without a response, by address: a node that does not respond must not delay calls
   * to the others.
   */
  readonly #pending = new Map<string, Promise<string>>();

  /** @throws RequestError INVALID_ARGUMENT */
  constructor(given: LoginOptions = {}, keyspace?: string) {
    const inherited = environmentUser();
    const { user = inherited.user, password = inherited.password, token } = given;
    if (token !== undefined && (given.user ?? given.password) !== undefined)
      throw invalidArgument("specify either a token, or a user and password");
    if (token === undefined && user && password === undefined) {
      throw invalidArgument(
        `a password is required for user ${user.replace(/:.*/s, ":***")} (HOLDFAST_PASSWORD)`,
      );
    }
    this.#provider = token;
    this.#user = user || undefined;
    this.#passwords = this.user === undefined ? [] : spellingsOf(password ?? "");
    this.#keyspace = keyspace;
  }

  /** `undefined` if the client uses a token or a certificate, or no credentials. */
  get user(): string | undefined {
    return this.#provider === undefined ? this.#user : undefined;
  }

  /** Returns the interceptors for a client of the node at `address`. */
  interceptors(address: string, credentials: ChannelCredentials): Interceptor[] {
    if (this.#provider === undefined && this.#user === undefined) return [];
    return [
      (options, nextCall) =>
        new InterceptingCall(nextCall(options), {
          start: (metadata, listener, next) => {
            const failed = (failure: unknown): void => {
              const { code = status.UNAUTHENTICATED, metadata: trailers = new Metadata() } =
                failure as Partial<ServiceError>;
              const details = (failure as Partial<ServiceError>).details ?? messageOf(failure);
              listener.onReceiveStatus({ code, details, metadata: trailers });
            };
            beforeDeadline(this.tokenFor(address, credentials), options.deadline).then((token) => {
              if (token !== "") metadata.set("token", token);
              if (this.#keyspace !== undefined) metadata.set(KEYSPACE_HEADER, this.#keyspace);
              next(metadata, {
                onReceiveStatus: (final, pass) => {
                  this.rejected(final.details);
                  pass(final);
                },
              });
            }, failed);
          },
        }),
    ];
  }

  /**
   * Forgets the token if a node rejected a call because its token was invalid or missing. Returns
   * whether a new call can get another one.
   */
  rejected(details: string): boolean {
    if (!needsLogin(details)) return false;
    this.#token = undefined;
    return this.#user !== undefined || typeof this.#provider === "function";
  }

  /**
   * Returns the error for a rejected user; `undefined` if a new call may get another token, and for
   * other failures.
   */
  rejectionOf(error: ServiceError): RequestError | undefined {
    return this.rejected(error.details)
      ? undefined
      : accessError(error.details, { user: this.user, cause: error });
  }

  /**
   * Returns a token for the node at `address`; an empty string if the client has no user, or
   * authentication is off.
   */
  async tokenFor(address: string, credentials: ChannelCredentials): Promise<string> {
    const provider = this.#provider;
    if (provider !== undefined) {
      return headerValueOf(typeof provider === "string" ? provider : await provider());
    }
    if (this.#user === undefined) return "";
    const known = this.#token;
    const now = Date.now();
    if (known !== undefined && now < known.renewAt) return known.text;
    const renewed = this.#pending.get(address) ?? this.#renew(address, credentials);
    if (known === undefined || now >= known.expiresAt) return renewed;
    // The next call tries again.
    renewed.catch(() => undefined);
    return known.text;
  }

  #renew(address: string, credentials: ChannelCredentials): Promise<string> {
    const renewed = this.#tryPasswords(address, credentials, this.#passwords)
      .then((token) => {
        this.#token = token;
        this.#keyspace ??= KEYSPACE_PREFIX.exec(token.text)?.[1];
        return token.text;
      })
      .finally(() => this.#pending.delete(address));
    this.#pending.set(address, renewed);
    return renewed;
  }

  /**
   * Without a token and a chosen keyspace, the calls of a bound user would go to `default`. A node
   * does not give such a user etcd's usual response.
   */
  #isMisled({ details }: ServiceError): boolean {
    return this.#keyspace === undefined && !isEtcdError(details, "auth-not-enabled");
  }

  async #tryPasswords(
    address: string,
    credentials: ChannelCredentials,
    [password = "", ...others]: readonly string[],
  ): Promise<Token> {
    try {
      const token = await this.#authenticate(address, credentials, password);
      if (token !== OFF) this.#passwords = [password];
      return token;
    } catch (failure) {
      const { details = "" } = failure as Partial<ServiceError>;
      if (others.length === 0 || !isEtcdError(details, "wrong-password")) throw failure;
      return this.#tryPasswords(address, credentials, others);
    }
  }

  #authenticate(
    address: string,
    credentials: ChannelCredentials,
    password: string,
  ): Promise<Token> {
    const client = new (loadProtocol().etcdserverpb.Auth)(
      ...clientArguments(address, credentials, sending(KEYSPACE_HEADER, this.#keyspace)),
    );
    const request = { name: this.#user ?? "", password };
    const since = Date.now();
    return new Promise<Token>((resolve, reject) => {
      client.Authenticate(request, { deadline: since + LOG_IN_MS }, (failure, response) => {
        if (failure?.code === status.FAILED_PRECONDITION) {
          // Authentication is off. If it is enabled later, a rejected call makes the client log in.
          if (!this.#isMisled(failure)) return resolve(OFF);
          failure.metadata.set(MISLED, "true");
          reject(failure);
        } else if (failure !== null) reject(failure);
        else {
          const text = response?.token ?? "";
          const expiresAt = expiryOf(text);
          resolve({ text, expiresAt, renewAt: since + (1 - RENEWED_PART) * (expiresAt - since) });
        }
      });
    }).finally(() => client.close());
  }
}

/**
 * Returns the user in HOLDFAST_USER and HOLDFAST_PASSWORD. Without the second variable, the first
 * may be `NAME:PASSWORD`, as in etcdctl (`authCfgFromCmd` in etcdctl/ctlv3/command/global.go).
 *
 * @internal
 */
export function environmentUser(): {
  readonly user: string | undefined;
  readonly password: string | undefined;
} {
  const { HOLDFAST_USER: user, HOLDFAST_PASSWORD: password } = process.env;
  const [, name, afterColon] = (!password && /^([^:]+):(.*)$/s.exec(user ?? "")) || [];
  return { user: name ?? user, password: afterColon ?? password };
}

/** @throws RequestError INVALID_ARGUMENT */
function spellingsOf(password: string): readonly string[] {
  try {
    return [...new Set([passwordIn(password, "the password"), password])];
  } catch (error) {
    throw invalidArgument(messageOf(error));
  }
}

/** Rejects with the status of the call if the token arrives too late. */
async function beforeDeadline(
  token: Promise<string>,
  deadline: CallOptions["deadline"],
): Promise<string> {
  if (deadline === undefined) return token;
  const leftMs = Math.min(Number(deadline) - Date.now() - START_MS, TIMEOUT_MS_MAX);
  const late = { code: status.DEADLINE_EXCEEDED, details: "login timed out" };
  const end = pause(leftMs, undefined, { ref: false }).then(() => Promise.reject(late));
  return Promise.race([token, end]);
}

/**
 * Whether a node has rejected a call, with this message, because its token was missing or is no
 * longer valid.
 */
function needsLogin(details: string): boolean {
  return isEtcdError(details, "no-user", "invalid-token", "old-token");
}

interface RejectedCall {
  readonly user?: string | undefined;
  readonly keys?: KeyRange;
  readonly cause?: ServiceError | null | undefined;
}

/** Returns the error for a node's rejection of a user; `undefined` for other rejections. */
export function accessError(
  details: string,
  { user, keys, cause }: RejectedCall = {},
): RequestError | undefined {
  const rejected = (code: ErrorCode, message: string): RequestError =>
    new RequestError({ code, message, outcome: "not-applied", retryable: false, cause });
  if (isEtcdError(details, "permission-denied")) {
    return permissionDenied(user, keys && [keys], cause);
  }
  if (isEtcdError(details, "no-user")) {
    return rejected(
      "NOT_AUTHENTICATED",
      "authentication is enabled, but no credentials were provided",
    );
  }
  const isRejected =
    needsLogin(details) ||
    isEtcdError(details, "wrong-password", "no-password") ||
    cause?.metadata?.get("holdfast-code")[0] === "NOT_AUTHENTICATED" ||
    cause?.metadata?.get(MISLED)[0] !== undefined;
  return isRejected ? rejected("NOT_AUTHENTICATED", plainMessage(details)) : undefined;
}

/**
 * When a token expires, in ms on the wall clock. Only Holdfast tokens carry that; others are
 * renewed when a node rejects them.
 */
function expiryOf(token: string): number {
  const [claims = ""] = token.replace(KEYSPACE_PREFIX, "").split(".");
  try {
    const text = Buffer.from(claims, "base64url").toString();
    // A JWT also starts with JSON, but without this field.
    const { expires = NEVER } = JSON.parse(text) as { readonly expires?: number };
    return expires * 1000;
  } catch {
    return NEVER;
  }
}

/**
 * Trims whitespace from an application's token, which may come from a file.
 *
 * @throws RequestError INVALID_ARGUMENT, without the token, because it is a secret
 */
function headerValueOf(token: string): string {
  const trimmed = token.trim();
  if (/^[ -~]*$/.test(trimmed)) return trimmed;
  throw invalidArgument("the token must be one line of printable ASCII characters");
}
