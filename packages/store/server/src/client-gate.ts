import { randomBytes } from "node:crypto";
import { Metadata, status } from "@grpc/grpc-js";
import { hashPassword } from "@holdfast/auth";
import { type Cancel, type Clock, type Logger, Semaphore } from "@holdfast/base";
import { CLIENT_ACCESS_REMEDY, ConfigError, readRootPassword } from "@holdfast/config";
import type { Authorization, CallStatus } from "@holdfast/grpc-http2";
import type { AuthChange } from "@holdfast/protocol/commands";
import { NoLeaderError } from "@holdfast/replica";
import type { Node } from "@holdfast/replica-host";
import { PASSWORD_BYTES_MAX, SECRET_BYTES } from "./grpc/handlers/auth-handlers.ts";
import { unservedStatus } from "./routing/routed-call.ts";

export interface GateOptions {
  /** See {@link import("@holdfast/config").needsUsers}. Default: false. */
  readonly needsUsers?: boolean;
  /** If authentication is off, the node enables it with this password for `root`. */
  readonly rootPassword?: string | undefined;
}

const CLOSED_REASON = `this node serves no clients, because other machines can reach it and authentication is off: ${CLIENT_ACCESS_REMEDY}`;
/** These methods reveal no more than `/metrics`. */
const OPEN_METHODS = /^\/grpc\.|\.Auth\/AuthStatus$/;
/** Shows why a node waits for its cluster. A node that lacks a setting would seem healthy in it. */
const STATUS = "/etcdserverpb.Maintenance/Status";
/** The pause between two attempts to enable authentication, in ms. */
const RETRY_MS = 200;
const CALL = { timeoutMs: Number.POSITIVE_INFINITY, requireLeader: false };

/** Keeps the client port of a node that needs users closed until authentication is on. */
export class ClientGate {
  /** Whether the node serves clients only while authentication is on. */
  readonly isActive: boolean;
  /** Why the node cannot use the root password that it was given. */
  readonly passwordProblem: string | undefined;
  readonly #node: Node;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #rootPassword: string | undefined;
  #cancelRetry: Cancel | undefined;
  #isStopped = false;

  /** @throws ConfigError if no client could log in with the password */
  constructor(
    {
      node,
      clock,
      logger,
    }: { readonly node: Node; readonly clock: Clock; readonly logger: Logger },
    { needsUsers = false, rootPassword }: GateOptions,
  ) {
    const root = readRootPassword(rootPassword);
    this.#rootPassword = root.password;
    this.passwordProblem = root.problem;
    const bytes = Buffer.byteLength(this.#rootPassword ?? "");
    if (bytes > PASSWORD_BYTES_MAX) {
      const [expected, found] = [`at most ${PASSWORD_BYTES_MAX} bytes`, String(bytes)];
      const path = "HOLDFAST_ROOT_PASSWORD";
      throw new ConfigError("environment", [{ path, line: undefined, expected, found }]);
    }
    this.isActive = needsUsers || root.needsUsers;
    this.#node = node;
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Whether this node's copy of `default` would admit anonymous clients, and must not. */
  get isClosed(): boolean {
    return this.isActive && !this.#node.services.replica.auth?.isEnabled;
  }

  /** Whether the port stays closed until an operator changes the configuration. */
  get lacksSetting(): boolean {
    const { services, keyspaces } = this.#node;
    if (!this.isClosed || this.#rootPassword !== undefined || keyspaces.hasMissedAuth) return false;
    const { hasJoined, leader } = services.replica.status();
    return services.replica.auth !== undefined && hasJoined && leader !== undefined;
  }

  /** Enables authentication in the background, or logs why the port is closed. */
  start(): void {
    if (this.passwordProblem !== undefined)
      this.#logger.warn({ code: "root-password-ignored" }, this.passwordProblem);
    if (this.isActive) void this.#node.untilReady().then(() => this.#open());
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelRetry?.();
  }

  /**
   * Rejects what `authorize` admits while the port is closed. It asks `authorize` first, because
   * that catches up with the leader if the client has a token.
   */
  restrict(authorize: Authorization, isOfDefault: boolean): Authorization {
    if (!this.isActive) return authorize;
    const check = (path: string) => (isOfDefault ? this.#rejection(path) : this.rejection(path));
    return (path, call) => {
      const verdict = authorize(path, call);
      if (!(verdict instanceof Promise)) return verdict ?? check(path);
      return verdict.then((rejection) => rejection ?? check(path));
    };
  }

  /**
   * For a call that does not rely on this node's copy of `default`. Another node's report that
   * authentication is on suffices then.
   */
  rejection(path: string): CallStatus | undefined {
    return this.isActive && !this.#node.keyspaces.hasMissedAuth ? this.#rejection(path) : undefined;
  }

  #rejection(path: string): CallStatus | undefined {
    if (!this.isClosed || OPEN_METHODS.test(path)) return undefined;
    if (!this.lacksSetting) {
      if (path === STATUS) return undefined;
      return unservedStatus(new NoLeaderError("this node has not loaded the cluster's users yet"));
    }
    const metadata = new Metadata();
    metadata.set("holdfast-code", "NOT_AUTHENTICATED");
    return { code: status.UNAUTHENTICATED, details: `holdfast: ${this.#closedReason}`, metadata };
  }

  get #closedReason(): string {
    if (this.passwordProblem === undefined) return CLOSED_REASON;
    return `this node serves no clients, because authentication is off and ${this.passwordProblem}`;
  }

  async #open(): Promise<void> {
    if (this.#isStopped || !this.isClosed) return;
    if (this.#rootPassword === undefined)
      return this.#logger.error({ code: "client-port-closed" }, this.#closedReason);
    // Other nodes may do the same at the same time, so only the resulting state counts.
    await Promise.allSettled([this.#enableAuthentication(this.#rootPassword)]);
    if (!this.isClosed) this.#logger.info({}, "authentication is enabled");
    else if (!this.#isStopped)
      this.#cancelRetry = this.#clock.timer(RETRY_MS, () => void this.#open());
  }

  /** These changes have no user, so they all fail once authentication is on. */
  async #enableAuthentication(password: string): Promise<void> {
    const { replica, calls } = this.#node.services;
    // Anybody could have created this user while authentication was off.
    const hadRoot = replica.auth?.user("root") !== undefined;
    const changes: readonly AuthChange[] = [
      ...(hadRoot ? [{ action: "user-delete", user: "root" } as const] : []),
      {
        action: "user-add",
        user: "root",
        password: await hashPassword(password, new Semaphore(1)),
      },
      { action: "role-add", role: "root" },
      { action: "user-grant", user: "root", role: "root" },
      { action: "enable", secret: randomBytes(SECRET_BYTES) },
    ];
    for (const change of changes) await replica.propose({ kind: "auth", change }, calls.call(CALL));
  }
}
