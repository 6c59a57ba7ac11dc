import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import { type Metadata, status } from "@grpc/grpc-js";
import type { CallContext, Identity, ReplicaCalls } from "@holdfast/api";
import {
  BoundedMap,
  type Clock,
  type Logger,
  type MemberId,
  silentLogger,
  toByteString,
} from "@holdfast/base";
import { isValidIn } from "@holdfast/config";
import type { AuthorizedCall } from "@holdfast/grpc-http2";
import { invalid, precondition, type WireStatus } from "@holdfast/protocol";
import { AUTH_NAME_BYTES_MAX, type UserName } from "@holdfast/protocol/commands";
import type { ReplicaApi } from "@holdfast/replica";
import type { Auth, User } from "@holdfast/state-machine";
import type { JwtTokens } from "./jwt-tokens.ts";
import { LoginThrottle } from "./login-throttle.ts";
import { compareDummyHash, matchesHash } from "./passwords.ts";
import { keyspaceOfToken, type TokenKeys, Tokens } from "./tokens.ts";

const NOT_ENABLED = precondition("authentication is not enabled");
const FAILED = invalid("authentication failed, invalid user ID or password");
/** After any other code, clientv3 would close the watches for which it logs in. */
const THROTTLED: WireStatus = {
  code: status.UNAVAILABLE,
  details: "holdfast: login throttled after too many wrong passwords from this address",
};
/** etcd sends UNKNOWN here. */
const NO_PASSWORD: WireStatus = {
  code: status.UNKNOWN,
  details: "auth: authentication failed, password was given for no password user",
};

/** No user has a revision below 0, so every node rejects this identity as an invalid token. */
const INVALID_TOKEN: Identity = { name: "", since: -1 };
/** No user has an empty name, so every node denies this identity all permissions. */
const NO_USER: Identity = { name: "" };

/** Users whose last password is remembered. */
const REMEMBERED_MAX = 10_000;
/** How long a login waits until the other nodes can verify its token, in ms. */
const ANNOUNCE_MS = 2_000;

export interface AuthenticatorOptions {
  /** Reports throttled logins. Default: none. */
  readonly logger?: Logger | undefined;
  /** Default: only the tokens of the cluster are valid. */
  readonly jwt?: JwtTokens | undefined;
  /** How long a new token is valid, in ms. Default: an hour. */
  readonly tokenMs?: number | undefined;
  /** Whether the CommonName of a client's certificate names its user. Default: true. */
  readonly certificateUsers?: boolean | undefined;
  /** Default: the users are those of `default`. */
  readonly keyspace?: { readonly name: string; readonly id: number } | undefined;
  /** Returns the named keyspace to which a user is bound. */
  readonly keyspaceOf?: (user: string) => string | undefined;
  /** Learns the latest bindings, if it can do so quickly. Never rejects. */
  readonly refreshBindings?: () => Promise<void>;
  /** See {@link isValidIn}. */
  readonly sharedUsers?: readonly string[] | undefined;
  /**
   * For a named keyspace: returns what checks the logins while only `default` has authentication
   * on.
   */
  readonly cluster?: (() => Authenticator) | undefined;
  /** Passes this node's public key to {@link Authenticator.trustKey} on the connected members. */
  readonly shareKey?: ((publicKey: Uint8Array) => void) | undefined;
}

interface Credentials {
  readonly name: string;
  readonly password: string;
}

/** Checks passwords and tokens. */
export class Authenticator {
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;
  readonly #tokens: Tokens;
  readonly #jwt: JwtTokens | undefined;
  readonly #options: AuthenticatorOptions;
  readonly #throttle: LoginThrottle;
  /**
   * An HMAC of the last correct password of each user. clientv3 logs in for every stream that it
   * opens, and a comparison with the hash would take 50 ms each time.
   */
  readonly #known = new BoundedMap<UserName, { readonly user: User; readonly mac: Buffer }>(
    REMEMBERED_MAX,
  );
  readonly #key: Buffer = randomBytes(32);
  /** The latest key of each member that could not add it to the replicated state. */
  readonly #sharedKeys = new Map<MemberId, Buffer>();
  /** The users whose rejected certificate or JWT has been logged. */
  readonly #reported = new BoundedMap<string, true>(REMEMBERED_MAX);
  #announcing: Promise<void> | undefined;

  constructor(
    replica: ReplicaApi,
    calls: ReplicaCalls,
    clock: Clock,
    options: AuthenticatorOptions = {},
  ) {
    this.#replica = replica;
    this.#calls = calls;
    this.#tokens = new Tokens(() => Date.now(), options.keyspace);
    this.#jwt = options.jwt;
    this.#options = options;
    this.#throttle = new LoginThrottle(clock, options.logger ?? silentLogger);
  }

  /** Returns a token, or why there is none. */
  async logIn({ name, password }: Credentials, context: CallContext): Promise<string | WireStatus> {
    await this.#catchUp(name, context);
    if (this.#replica.auth?.isEnabled !== true)
      return this.#logInWhileOff({ name, password }, context);
    const userName = nameOf(name);
    // The node would remember the name with its failures.
    if (userName.length > AUTH_NAME_BYTES_MAX) return FAILED;
    const address = context.caller?.client.replace(/:\d+$/, "") ?? "";
    const { auth } = this.#replica;
    const user = auth.user(userName);
    const mac = createHmac("sha256", this.#key).update(password).digest();
    const outcome = await this.#throttle.check({
      user: name,
      address,
      fingerprint: Buffer.concat([mac, user?.password ?? Buffer.alloc(0)]).toString("base64"),
      signal: context.caller?.interrupt,
      isRemembered: () => this.#isRemembered(userName, user, mac),
      isRight: () => this.#matches({ name: userName, user }, { password, mac }, address),
    });
    if (outcome === "throttled") return THROTTLED;
    if (user?.password.length === 0) return NO_PASSWORD;
    if (user === undefined || outcome === "wrong") return FAILED;
    await this.announceKey();
    return this.#tokens.sign(
      { name: userName, since: user.since },
      this.#keysOf(auth),
      this.#options.tokenMs,
    );
  }

  /**
   * Adds this node's public key to the replicated state if it is missing. Never rejects: without a
   * quorum, this node's tokens are valid only on the members that it can reach.
   */
  async announceKey(): Promise<void> {
    const { auth } = this.#replica;
    const { publicKey } = this.#tokens;
    if (!auth?.isEnabled || auth.hasTokenKey(publicKey)) return;
    this.#options.shareKey?.(publicKey);
    if (this.#replica.status().lacksQuorum) return;
    this.#announcing ??= Promise.allSettled([
      this.#replica.propose(
        { kind: "auth", change: { action: "token-key", publicKey } },
        this.#calls.call({ timeoutMs: ANNOUNCE_MS, requireLeader: true }),
      ),
    ]).then(() => {
      this.#announcing = undefined;
    });
    await this.#announcing;
  }

  /** Accepts the tokens of another member, until this process ends. */
  trustKey(member: MemberId, publicKey: Uint8Array): void {
    this.#sharedKeys.set(member, Buffer.from(publicKey));
  }

  #keysOf(auth: Auth): TokenKeys {
    return {
      secret: auth.secret,
      hasTokenKey: (publicKey) =>
        auth.hasTokenKey(publicKey) ||
        [...this.#sharedKeys.values()].some((key) => key.equals(publicKey)),
    };
  }

  /**
   * Waits for the latest users. Without a quorum, `root` logs in with this replica's copy instead,
   * because the operator must be able to examine, save and recover the cluster.
   */
  async #catchUp(name: string, context: CallContext): Promise<void> {
    const mayUseCopy = (): boolean => {
      const { lacksQuorum, hasJoined } = this.#replica.status();
      return name === "root" && lacksQuorum && hasJoined;
    };
    if (mayUseCopy()) return;
    const timeoutMs = name === "root" ? context.timeoutMs / 2 : context.timeoutMs;
    try {
      // When the leader dies, clientv3 opens its watches again, and logs in for them with their
      // requirement of a leader. The watches wait for the next leader, so the login waits too.
      await this.#replica.barrier({
        ...this.#calls.call({ ...context, timeoutMs }),
        requireLeader: false,
      });
    } catch (error) {
      // The caller chooses the timeout, so the failure alone proves nothing.
      if (!mayUseCopy()) throw error;
    }
  }

  async #logInWhileOff(given: Credentials, context: CallContext): Promise<string | WireStatus> {
    const { keyspace, keyspaceOf } = this.#options;
    const cluster = this.#options.cluster?.();
    // After etcd's usual response, the client would continue without a token, and so in `default`.
    if (keyspace !== undefined && keyspaceOf?.(given.name) === keyspace.name) {
      const details = `holdfast: this user is bound to the keyspace "${keyspace.name}", where authentication is disabled: enable it there`;
      return { code: status.FAILED_PRECONDITION, details };
    }
    if (cluster === undefined) return NOT_ENABLED;
    return cluster.#replica.auth?.isEnabled ? cluster.logIn(given, context) : NOT_ENABLED;
  }

  /** The named keyspace to which the credentials of a call lead. That keyspace verifies them. */
  keyspaceOf(call: Omit<AuthorizedCall, "identity">): string | undefined {
    const token = tokenOf(call.metadata);
    const named = token === undefined ? undefined : keyspaceOfToken(token);
    if (named !== undefined) return named;
    const user = token === undefined ? this.#certificateUser(call) : this.#jwt?.claimedUser(token);
    return user === undefined ? undefined : this.#options.keyspaceOf?.(user);
  }

  /**
   * Verifies the call's token if it is a new one of the identity provider. {@link identify} needs
   * the result.
   *
   * @returns `undefined` if there is nothing to do
   */
  verifyJwt({ metadata }: AuthorizedCall): Promise<void> | undefined {
    if (this.#jwt === undefined || this.#replica.auth?.isEnabled !== true) return undefined;
    const token = tokenOf(metadata);
    return token?.split(".").length === 3 ? this.#jwt.verify(token) : undefined;
  }

  /**
   * The user of a call, from its token or from the certificate of the client; `undefined` if it has
   * neither, or authentication is off.
   */
  identify(call: AuthorizedCall): Identity | undefined {
    const token = tokenOf(call.metadata);
    const { auth } = this.#replica;
    if (auth?.isEnabled !== true) return undefined;
    if (token === undefined) {
      const user = this.#certificateUser(call);
      if (user === undefined) return undefined;
      return this.#isValidHere(user) ? { name: nameOf(user) } : NO_USER;
    }
    const jwt = this.#jwt?.userOf(token);
    if (jwt !== undefined) {
      if (!this.#isValidHere(jwt.user)) return NO_USER;
      const identity = { name: nameOf(jwt.user), expires: jwt.expiresAt / 1000, isExternal: true };
      const since = auth.user(identity.name)?.since;
      return since === undefined ? identity : { ...identity, since };
    }
    return this.#tokens.verify(token, this.#keysOf(auth)) ?? INVALID_TOKEN;
  }

  /** Before a call is rejected for its name: the name may have been bound through another node. */
  async catchUpOnBindings(call: AuthorizedCall): Promise<void> {
    const user = this.#externalUser(call);
    if (user === undefined || this.#isValidHere(user)) return;
    const { auth } = this.#replica;
    if (!auth?.isEnabled || auth.user(nameOf(user)) === undefined) return;
    await this.#options.refreshBindings?.();
    if (this.#isValidHere(user) || this.#reported.get(user)) return;
    this.#reported.set(user, true);
    this.#options.logger?.warn(
      { code: "user-not-bound", user },
      "rejected a certificate or JWT whose name is not bound to this keyspace; if it is meant for it, bind the name with holdfast keyspace update --users",
    );
  }

  /**
   * Whether the certificate or the JWT with which a stream was admitted no longer counts, because
   * its key or its binding has been removed.
   */
  async isWithdrawn(call: AuthorizedCall): Promise<boolean> {
    const token = tokenOf(call.metadata);
    if (token !== undefined) await this.#jwt?.verify(token);
    const user = this.#externalUser(call);
    // Without authentication of its own, a named keyspace admits the cluster's root.
    return (
      user === undefined || (this.#replica.auth?.isEnabled === true && !this.#isValidHere(user))
    );
  }

  /** The name that the call's JWT or certificate proves. */
  #externalUser(call: AuthorizedCall): string | undefined {
    const token = tokenOf(call.metadata);
    return token === undefined ? this.#certificateUser(call) : this.#jwt?.userOf(token)?.user;
  }

  #certificateUser({ metadata, connection }: Omit<AuthorizedCall, "identity">): string | undefined {
    if (connection.certificateName === undefined || this.#options.certificateUsers === false)
      return undefined;
    // A browser sends its user's certificate with the requests of every web page.
    return metadata.get("origin").length > 0 ? undefined : connection.certificateName;
  }

  #isValidHere(user: string): boolean {
    const { keyspace, keyspaceOf, sharedUsers } = this.#options;
    return isValidIn(keyspace?.name, user, { boundTo: keyspaceOf?.(user), sharedUsers });
  }

  #isRemembered(name: UserName, user: User | undefined, mac: Buffer): boolean | undefined {
    const known = this.#known.get(name);
    if (known === undefined || known.user.password !== user?.password) return undefined;
    return timingSafeEqual(known.mac, mac);
  }

  async #matches(
    { name, user }: { readonly name: UserName; readonly user: User | undefined },
    { password, mac }: { readonly password: string; readonly mac: Buffer },
    address: string,
  ): Promise<boolean> {
    if (user === undefined || user.password.length === 0)
      return compareDummyHash(password, address);
    if (this.#isRemembered(name, user, mac)) return true;
    if (!(await matchesHash(password, user.password, address))) return false;
    this.#known.set(name, { user, mac });
    return true;
  }
}

/** The token of a call; `undefined` if it has none. */
export function tokenOf(metadata: Metadata): string | undefined {
  const given = metadata.get("token")[0] ?? metadata.get("authorization")[0];
  return given === undefined ? undefined : String(given).replace(/^Bearer /, "");
}

/**
 * Converts a name to a string with one character for each UTF-8 byte, so that names are ordered by
 * their bytes, as in etcd.
 */
export function nameOf(text: string): UserName {
  return toByteString(Buffer.from(text));
}

export function textOf(name: UserName): string {
  return Buffer.from(name, "latin1").toString();
}
