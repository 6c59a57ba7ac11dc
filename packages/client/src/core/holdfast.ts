import type { Priority } from "@holdfast/protocol/runtime";
import { linkSignals } from "./base/abort-signals.ts";
import { checkFields, SIGNAL } from "./base/fields.ts";
import { recognizeCopies } from "./base/recognize-copies.ts";
import {
  abortedError,
  closedError,
  invalidArgument,
  RequestError,
  rejected,
} from "./base/request-error.ts";
import { same, TIMEOUT } from "./calls/call.ts";
import { CALL_FIELDS, type CallOptions } from "./calls/call-options.ts";
import {
  type CompactResponse,
  compactResponse,
  failureError,
  resultError,
} from "./calls/operation-response.ts";
import { toCompact, toRaiseRevision } from "./calls/operations.ts";
import { within } from "./calls/waiting.ts";
import { ClientResources, type HoldfastOptions } from "./client-resources.ts";
import type { EndpointStatus, StatusSource } from "./cluster/cluster-status.ts";
import {
  checkKeyspaceName,
  type Keyspaces,
  NO_KEYSPACES,
  noClusterError,
} from "./cluster/keyspaces.ts";
import type { AccessOptions, LoginOptions } from "./connection/access-options.ts";
import type { Connection } from "./connection/connection.ts";
import type { Resilience } from "./connection/resilience.ts";
import type { SessionClient } from "./connection/session-client.ts";
import { PrefixedKeys } from "./keys/prefixed-keys.ts";
import { toRevoke, toUnsharedLeaseId } from "./leases/lease.ts";
import { Namespace } from "./namespace.ts";

/**
 * Overrides for a keyspace client. Any of `user`, `password` and `token` replaces
 * all three.
 */
export type KeyspaceOptions = LoginOptions &
  Pick<AccessOptions, "tls" | "clientName"> & {
    /** The default call timeout, in ms. */
    readonly callTimeoutMs?: number | undefined;
    /** The default call priority. */
    readonly priority?: Priority | undefined;
  };

/** How a client reaches the other keyspaces of its cluster. */
export interface KeyspaceDeps {
  admin(): Keyspaces;
  /** Returns a client that connects in the background. */
  open(name: string, options: KeyspaceOptions): Holdfast;
}

/** The maximum number of open clients from {@link Holdfast.keyspace} of one client. */
const KEYSPACE_CLIENTS_MAX = 1024;

/**
 * A connection to a cluster.
 *
 * - No write is applied twice, even after retries. If a write fails, the error's `outcome`
 *   is `applied`, `not-applied` or `unknown`.
 * - The calls in one event-loop iteration are sent in one message. Calls that are not separated by
 *   an `await` may take effect in any order.
 * - Unknown or conflicting fields in an argument fail with `INVALID_ARGUMENT`, before anything is
 *   sent.
 * - A missing key is `undefined`, not an exception. All exceptions are `HoldfastError`s.
 */
export class Holdfast extends Namespace implements AsyncDisposable {
  static {
    recognizeCopies(Holdfast, "Holdfast");
  }

  readonly #session: SessionClient;
  readonly #statusSource: StatusSource;
  readonly #connection: Connection;
  readonly #resources: ClientResources;
  readonly #deps: KeyspaceDeps | undefined;
  #keyspaces: Keyspaces | undefined;
  /** Keyspace clients. Those without options are keyed by keyspace name. */
  readonly #children = new Map<string | symbol, Holdfast>();
  /** Keyspace clients whose own `close` is still waiting for their functions. */
  readonly #leaving = new Set<Holdfast>();
  #parent: { readonly client: Holdfast; readonly key: string | symbol } | undefined;
  #closing: Promise<void> | undefined;
  #afterClose: (() => Promise<void>) | undefined;

  constructor(
    session: SessionClient,
    statusSource: StatusSource,
    options: HoldfastOptions,
    deps?: KeyspaceDeps,
  ) {
    const resources = new ClientResources(session, statusSource, options);
    super(new PrefixedKeys(resources.connection), resources);
    this.#resources = resources;
    this.#connection = resources.connection;
    this.#session = session;
    this.#statusSource = statusSource;
    this.#deps = deps;
  }

  /** Creates, lists, changes and drops the cluster's keyspaces. */
  get keyspaces(): Keyspaces {
    this.#keyspaces ??= this.#deps?.admin() ?? NO_KEYSPACES;
    return this.#keyspaces;
  }

  /**
   * Returns a keyspace client, which connects to that keyspace's nodes and closes with this
   * client. Its calls fail with `KEYSPACE_NOT_FOUND` while the keyspace does not exist.
   *
   * Without `options`, all callers share one client per name until it is closed. With
   * `options`, each call returns a new client.
   *
   * @throws RequestError `INVALID_KEYSPACE` for an invalid name; `INVALID_ARGUMENT`; `CLOSED`;
   * `OVERLOADED` above 1,024 open clients; `KEYSPACE_NOT_FOUND` in a store without a cluster.
   */
  keyspace(name: string, options?: KeyspaceOptions): Holdfast {
    checkKeyspaceName(name);
    if (this.#session.isClosed) throw closedError("not-applied");
    if (this.#deps === undefined) {
      if (name === "default" && options === undefined) return this;
      throw noClusterError("KEYSPACE_NOT_FOUND");
    }
    const key = options === undefined ? name : Symbol(name);
    const shared = this.#children.get(key);
    if (shared !== undefined) return shared;
    if (this.#children.size >= KEYSPACE_CLIENTS_MAX) {
      const message = `${KEYSPACE_CLIENTS_MAX} keyspace clients are open: close any that are no longer in use`;
      throw new RequestError(rejected("OVERLOADED", message));
    }
    const child = this.#deps.open(name, options ?? {});
    this.#children.set(key, child);
    child.#connection.family = this.#connection.family;
    if (options === undefined) child.#connection.origin = this.#connection.origin;
    child.#parent = { client: this, key };
    return child;
  }

  /**
   * The known addresses of the cluster's nodes, `host:port`; with a keyspace, those of its nodes.
   */
  get endpoints(): readonly string[] {
    const { replicaAddresses, addresses } = this.#session;
    return replicaAddresses.length > 0 ? replicaAddresses : addresses;
  }

  /** The address of the connected node; `undefined` while the client is connecting. */
  get endpoint(): string | undefined {
    return this.#session.address;
  }

  /** The state of the circuit breakers. */
  get resilience(): Resilience {
    const known = this.#session.resilience;
    const nodes = known.nodes.map((node) => ({
      ...node,
      ...this.#connection.reads.measured(node.address),
    }));
    return { ...known, nodes };
  }

  /**
   * Removes the history before `revision` on all nodes. Reads below it fail with `COMPACTED`. The
   * nodes free the disk space in the background.
   */
  async compact(revision: number, options: CallOptions = {}): Promise<CompactResponse> {
    checkFields("the compact options", options, CALL_FIELDS);
    return this.#connection.write(toCompact(revision), options, compactResponse);
  }

  /**
   * Raises the store's revision to `revision`, unless it is already higher, and returns the store's
   * revision. The skipped revisions have no changes. This is for tools that import data from
   * another store; it cannot be undone.
   *
   * @throws RequestError `PERMISSION_DENIED` without the `root` role; `INVALID_ARGUMENT` above 8 ×
   * 10^15.
   */
  async raiseRevision(revision: number, options: CallOptions = {}): Promise<number> {
    checkFields("the raiseRevision options", options, CALL_FIELDS);
    const raised = await this.#connection.write(toRaiseRevision(revision), options, same);
    if (raised.kind !== "raise-revision") throw resultError(raised, "raise-revision");
    return raised.revision;
  }

  /**
   * Revokes a granted lease by its id, and deletes the keys attached to it.
   *
   * @throws RequestError `LEASE_NOT_FOUND`, or `INVALID_ARGUMENT` for the lease of a key with a TTL
   */
  async revokeLease(id: bigint, options: CallOptions = {}): Promise<void> {
    checkFields("the revokeLease options", options, CALL_FIELDS);
    const revocation = toRevoke(toUnsharedLeaseId(id, "revoke"));
    const checking = this.#connection.checkWrite();
    if (checking !== undefined) await checking;
    // No transaction can contain a revocation, so an empty one checks the fences just before it.
    if (this.#connection.enclosing().length > 0) await this.txn({}, options);
    const revoked = await this.#connection.write(revocation, options, same);
    if (revoked.kind !== "lease-revoke") throw resultError(revoked, "lease-revoke");
  }

  /**
   * Renews a granted lease by its id; returns its TTL in seconds.
   *
   * @throws RequestError `LEASE_NOT_FOUND`, or `INVALID_ARGUMENT` for the lease of a key with a TTL
   */
  async renewLease(id: bigint, options: CallOptions = {}): Promise<number> {
    checkFields("the renewLease options", options, CALL_FIELDS);
    const renewal = { kind: "lease-renew", ids: [toUnsharedLeaseId(id, "renew")] } as const;
    const renewed = await this.#connection.write(
      renewal,
      { ...options, priority: options.priority ?? "critical" },
      same,
    );
    if (renewed.kind !== "lease-renew") throw resultError(renewed, "lease-renew");
    const [ttlSeconds = 0] = renewed.ttls;
    if (ttlSeconds <= 0) throw failureError({ reason: "lease-not-found" });
    return ttlSeconds;
  }

  /**
   * Returns the status of each known node. A node that does not reply, or belongs to another
   * cluster, is `down`.
   */
  async status(
    options: { readonly timeoutMs?: number | undefined } = {},
  ): Promise<readonly EndpointStatus[]> {
    checkFields("the status options", options, { timeoutMs: TIMEOUT });
    const timeoutMs = options.timeoutMs ?? this.#connection.timeoutMs;
    return Promise.all(
      this.endpoints.map(async (endpoint): Promise<EndpointStatus> => {
        const status = await this.#statusSource.status(endpoint, timeoutMs);
        if (status.kind === "down" || status.clusterId === 0) return status;
        const reason = this.#session.cluster.check(endpoint, status.clusterId);
        return reason === undefined ? status : { kind: "down", endpoint, reason };
      }),
    );
  }

  /**
   * Saves a snapshot to a file, for `open({ restoreFrom })` or `holdfast backup restore-cluster`.
   * It covers all keyspaces, unless this is a keyspace client. With authentication, this needs the
   * `root` role. An existing file is kept until the new one is complete, verified and durable.
   *
   * @throws RequestError `FILE_UNUSABLE`; `UNAVAILABLE` if no node can send one of the keyspaces
   */
  async saveSnapshot(
    path: string,
    options: { readonly signal?: AbortSignal | undefined } = {},
  ): Promise<void> {
    checkFields("the saveSnapshot options", options, { signal: SIGNAL });
    if (typeof path !== "string" || path === "")
      throw invalidArgument("saveSnapshot requires a file path");
    if (this.#statusSource.saveSnapshot === undefined)
      throw invalidArgument("this client has no snapshot transport");
    using either = linkSignals(this.#connection.closed, options.signal);
    const { signal } = either;
    try {
      signal.throwIfAborted();
      // A node has applied all acknowledged writes after a linearizable read. Another address might
      // lead to another cluster.
      await this.range("\0", { countOnly: true, signal });
      await this.#statusSource.saveSnapshot([this.endpoint ?? []].flat(), path, signal);
    } catch (error) {
      if (this.#connection.isClosed) throw closedError("not-applied");
      throw signal.aborted ? abortedError("not-applied", signal.reason) : error;
    }
  }

  /**
   * Closes this client, and those from {@link keyspace}.
   *
   * If `withLock` or `lead` functions are running, it first fires their signals, fails their
   * watches, and waits for these functions, for up to `limits.closeMs`. Calls keep working
   * meanwhile. The lock of a function that takes longer expires with its lease. Inside such a
   * function, `close` resolves without waiting. It closes the workers with the same limit.
   *
   * It then stops all watches and mirrors, and releases the other locks and leaderships after their
   * `lost` signals. Other leases expire. Pending and later calls fail with `CLOSED`. This step
   * takes a second at most; a lock that no node has released by then expires with its lease.
   */
  async close(): Promise<void> {
    const { functions } = this.#connection;
    const awaitsCaller = functions
      .enclosing()
      .some((one) => !one.isTransaction && one.phase === "running" && this.#owns(one.connection));
    this.#closing ??= functions.outside(() => this.#close());
    if (!awaitsCaller) await this.#closing;
  }

  /**
   * Makes {@link close} release a resource that the client needs until its last write.
   *
   * @internal
   */
  afterClose(release: () => Promise<void>): void {
    this.#afterClose = release;
  }

  async #close(): Promise<void> {
    const { client: parent, key = "" } = this.#parent ?? {};
    if (parent !== undefined && parent.#children.get(key) === this) {
      parent.#children.delete(key);
      parent.#leaving.add(this);
    }
    // A listener of a function's signal may call `close` again before this has returned.
    const release = this.#afterClose;
    this.#afterClose = undefined;
    const { deps, limits } = this.#connection;
    const deadline = deps.clock.now() + limits.closeMs;
    // A function may write to any keyspace, so all connections stay open until all have ended.
    const stop = () => this.#allResources().flatMap((one) => one.stopFunctions() ?? []);
    for (let ends = stop(); ends.length > 0 && deps.clock.now() < deadline; ends = stop())
      await within(deps.clock, deadline - deps.clock.now(), Promise.all(ends));
    if (parent !== undefined) parent.#leaving.delete(this);
    await Promise.all(this.#allResources().map((one) => one.close())).finally(release);
  }

  #allResources(): readonly ClientResources[] {
    const children = [...this.#children.values(), ...this.#leaving];
    return [this.#resources, ...children.flatMap((child) => child.#allResources())];
  }

  #owns(connection: object): boolean {
    return this.#allResources().some((one) => one.connection === connection);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
