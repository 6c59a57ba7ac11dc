import {
  type Clock,
  type ClusterId,
  corruptionIn,
  FIRST_GROUP,
  hexId,
  type Logger,
  messageOf,
  type StoreId,
} from "@holdfast/base";
import {
  firstMembership,
  GroupNetwork,
  isPlacedOn,
  type Keyspace,
  KeyspaceFiles,
  type KeyspaceHost,
  type KnownCatalogue,
  LIST_STORES,
  memberReport,
  type NodeLinks,
  pathOf,
  type ReplicaReport,
  type Store,
} from "@holdfast/keyspaces";
import { LastCopyError } from "@holdfast/raft";
import { type ReplicaOptions, StateDivergedError } from "@holdfast/replica";
import { LogLostError, newStoreId, type ReplicaDisk, type WalRecovered } from "@holdfast/storage";
import { HostedKeyspace } from "./hosted-keyspace.ts";
import type { LocalReplicas } from "./local-replicas.ts";
import type { OpenReplica } from "./open-replica.ts";

/**
 * Heartbeats are most of the work of an idle replica. The shared connections report a dead node
 * without them.
 */
const HEARTBEATS_PER_ELECTION = 5;

/** What the named keyspaces of a node share. */
export interface Hosting {
  readonly catalogue: KnownCatalogue;
  readonly links: NodeLinks;
  readonly replicas: LocalReplicas;
  /** The clock for their timers. */
  readonly clock: Clock;
  /**
   * Reserves the memory for a replica, for as long as {@link NamedKeyspace.needsMemory}.
   *
   * @throws TooLittleMemoryError
   */
  admit(id: ClusterId): void;
  /** Called when the node's report has changed. */
  changed(): void;
  /** Called when the node has nothing of a keyspace left. */
  emptied(id: ClusterId): void;
}

/**
 * The stores of a named keyspace on this node (decision 70). A store that has been a member is
 * deleted in two cases only: the catalogue lists the keyspace as dropped, or a quorum of the
 * keyspace confirms a membership without the store.
 */
export class NamedKeyspace extends HostedKeyspace<GroupNetwork> {
  readonly #id: ClusterId;
  readonly #hosting: Hosting;
  readonly #host: KeyspaceHost;
  readonly #logger: Logger;
  readonly #files: KeyspaceFiles;
  /** The last entry in the catalogue. It stays after the drop. */
  #entry: Keyspace | undefined;
  #storeId: StoreId | undefined;
  #undeleted: StoreId | undefined;

  constructor(id: ClusterId, hosting: Hosting, host: KeyspaceHost) {
    super(hexId(id), hosting.clock, host);
    this.#id = id;
    this.#hosting = hosting;
    this.#host = host;
    this.#logger = host.logger.child({ keyspace: this.#keyspace?.name ?? hexId(id) });
    this.#files = new KeyspaceFiles(host.storage.files);
  }

  override review(): void {
    const wasVoter = this.#shouldVote;
    this.#entry = this.#keyspace ?? this.#entry;
    // The controller waits for this report before it removes the replica.
    if (wasVoter && !this.#shouldVote) this.changed();
    super.review();
  }

  /** Whether a replica runs or should run here. One that leaves runs until its group removes it. */
  get needsMemory(): boolean {
    return this.#isWanted || this.#storeId !== undefined;
  }

  report(): ReplicaReport {
    return {
      keyspace: this.#id,
      storeId: this.#storeId,
      member: this.open && memberReport(this.open.replica.status()),
      isInUse: this.open && (this.#shouldVote || this.open.replica.hasPendingWrites),
      problem: this.failure && { text: messageOf(this.failure.cause), forMs: this.failingMs },
    };
  }

  get #shouldVote(): boolean {
    return this.#entry?.nodes.includes(this.#host.self.name) === true;
  }

  protected options(): ReplicaOptions {
    const {
      replicas: { options },
      links,
    } = this.#hosting;
    const { heartbeatMs, electionTimeoutMs } = options.raft;
    const rareMs = Math.floor(electionTimeoutMs / HEARTBEATS_PER_ELECTION);
    return {
      ...options,
      raft: { ...options.raft, heartbeatMs: Math.max(heartbeatMs, rareMs) },
      quotaBytes: this.#entry?.quotaBytes ?? options.quotaBytes,
      // The controller places the leaders of keyspaces.
      healing: { ...options.healing, leaderZone: undefined },
      clusterVersionMax: () => links.committedVersion,
    };
  }

  protected async hasStore(): Promise<boolean> {
    return (await this.#stores()).some(({ state }) => state === undefined || state === "prepared");
  }

  protected async setAside(cause: unknown): Promise<boolean> {
    const stores = await this.#stores();
    const store = stores.find(({ state }) => state === undefined);
    if (store === undefined || (await this.#confirmedStores()) === undefined) return false;
    const isFirst = stores.every(({ state }) => state !== "kept");
    const mayBeRight =
      cause instanceof LastCopyError ||
      (corruptionIn(cause) instanceof StateDivergedError && isFirst);
    const state = mayBeRight || (await this.isLeftOut()) ? "kept" : "damaged";
    await this.#files.setState(store, state);
    this.#logger.warn(
      { code: "replica-quarantined", event: "rebuild", kept: pathOf({ ...store, state }) },
      "quarantined a corrupted replica; it will be rebuilt from its peers",
    );
    return true;
  }

  protected async deleteUnusedStores(): Promise<boolean> {
    for (const store of await this.#stores()) await this.#deleteIfUnused(store);
    const states = (await this.#stores()).map(({ state }) => state);
    // The store of a replaced keyspace stays, but must not run.
    const mayRun = states.includes(undefined) && this.#keyspace !== undefined;
    if (!mayRun && this.#storeId !== undefined) await this.#release();
    if (states.length === 0 && !this.#isWanted) {
      void this.stop();
      this.#hosting.emptied(this.#id);
      return false;
    }
    if (states.includes("prepared")) await this.#abandonRestore();
    if (states.includes("prepared") || states.includes("temporary")) return true;
    return this.#keyspace !== undefined && (!this.#isInService || states.includes("damaged"));
  }

  /**
   * Creates the store if there is none, and opens it as soon as the catalogue names the founders.
   */
  protected async openStore(): Promise<OpenReplica<GroupNetwork> | undefined> {
    const stores = await this.#stores();
    const found = stores.find(({ state }) => state === undefined);
    const keyspace = this.#keyspace;
    if (keyspace === undefined || stores.some(({ state }) => state === "prepared"))
      return undefined;
    if (found === undefined && !this.#isWanted) return undefined;
    const store = found ?? { keyspace: this.#id, storeId: newStoreId(this.#host.random) };
    if (found === undefined) await this.#files.create(store);
    if (this.#storeId !== store.storeId) this.changed();
    this.#storeId = store.storeId;
    if (keyspace.founders === undefined) return undefined;
    this.#hosting.admit(this.#id);
    await this.#files.syncNames();
    const isNew = await this.#files.isNew(store);
    const disk = await this.#host.storage.openStore(pathOf(store), this.#logger);
    try {
      const recovered = await this.#recover(keyspace, store, disk, isNew);
      const { name, clientAddress, zone, region } = this.#host.self;
      const { links, replicas, clock } = this.#hosting;
      return replicas.create({
        keyspace: () => this.#entry ?? keyspace,
        self: { name, peerAddress: name, clientAddress, zone, region, storeId: store.storeId },
        nodes: links.addresses,
        joining: { bootstrap: false, mustJoin: true },
        options: this.options(),
        clock,
        logger: this.#logger,
        disk,
        recovered,
        recordMember: async () => (isNew ? this.#files.recordMember(store) : undefined),
        connect: (replica) => new GroupNetwork(this.#id, replica, links, this.#host),
      });
    } catch (error) {
      await disk.close().catch(() => undefined);
      throw error;
    }
  }

  protected reportFailure(cause: unknown, isNew: boolean): void {
    const fields = {
      code: "replica-failed",
      event: corruptionIn(cause) ? "data" : "failure",
      why: messageOf(cause),
    };
    if (isNew)
      this.#logger.error(fields, "a replica has failed; other keyspaces are still being served");
  }

  protected changed(): void {
    this.#hosting.changed();
  }

  /**
   * A new store of a founder becomes a member now. Any other new store asks the group to admit it.
   */
  async #recover(
    keyspace: Keyspace,
    store: Store,
    disk: ReplicaDisk,
    isNew: boolean,
  ): Promise<WalRecovered | undefined> {
    const recovered = disk.recovered.get(FIRST_GROUP);
    const clusterId = recovered?.head.clusterId;
    if (clusterId === undefined ? !isNew : clusterId !== keyspace.id) {
      throw new LogLostError(`${pathOf(store)}: this replica's WAL is missing`);
    }
    if (clusterId !== undefined || !this.#isFounder(store)) return recovered;
    const membership = this.#host.membershipCodec.encode(firstMembership(keyspace));
    await disk.log.append([
      { group: FIRST_GROUP, initialize: { clusterId: keyspace.id, membership } },
    ]);
    const head = disk.log.head(FIRST_GROUP);
    return { head, lastIndex: 0, termRuns: [], memberships: [], torn: undefined };
  }

  #isFounder({ storeId }: Store): boolean {
    return this.#keyspace?.founders?.some((founder) => founder.storeId === storeId) === true;
  }

  get #keyspace(): Keyspace | undefined {
    return this.#hosting.catalogue.current.keyspaces.find(({ id }) => id === this.#id);
  }

  get #isWanted(): boolean {
    const keyspace = this.#keyspace;
    return keyspace !== undefined && isPlacedOn(keyspace, this.#host.self.name);
  }

  get #isInService(): boolean {
    return this.#isWanted && this.open?.replica.status().leader !== undefined;
  }

  async #stores(): Promise<readonly Store[]> {
    return (await this.#files.stores()).filter(({ keyspace }) => keyspace === this.#id);
  }

  async #deleteIfUnused(store: Store): Promise<void> {
    if (store.state === "prepared" && this.#keyspace !== undefined) {
      await this.#files.setState(store, undefined);
    } else if (await this.#isUnneeded(store)) {
      if (store.state === undefined) await this.#release();
      await this.#delete(store);
    }
  }

  /** A directory that cannot be deleted must not keep the next store from running. */
  async #delete(store: Store): Promise<void> {
    const path = pathOf(store);
    try {
      await this.#files.remove(store);
      this.#logger.info({ path }, "replica deleted");
    } catch (error) {
      // After the rename, the directory is no longer the replica. So the replica has not failed.
      if (store.state === undefined && (await this.#stores()).some(({ state }) => !state))
        throw error;
      if (store.storeId !== this.#undeleted)
        this.#logger.warn(
          { code: "replica-deletion-failed", path, why: messageOf(error) },
          "failed to delete a former replica",
        );
      this.#undeleted = store.storeId;
    }
  }

  /**
   * The call that prepared a store has failed, or its process has ended. The response says whether
   * the keyspace exists.
   */
  async #abandonRestore(): Promise<void> {
    const deadline = this.#host.clock.now() + this.#hosting.replicas.options.raft.electionTimeoutMs;
    await this.#hosting.catalogue
      .change({ kind: "abandon", id: this.#id }, { deadline })
      .catch(() => undefined);
  }

  async #isUnneeded(store: Store): Promise<boolean> {
    if (store.state === "temporary" || this.#hosting.catalogue.current.dropped.includes(this.#id))
      return true;
    if (store.state === "kept" || store.state === "prepared") return false;
    if (store.state === undefined) {
      if (this.#isInService) return false;
      // A founder counts as a voter before it has run.
      if (!this.#isFounder(store) && (await this.#files.isNew(store))) {
        if (this.#isWanted || this.#keyspace === undefined) return false;
        // The store could become a member while the node deletes it.
        await this.close();
        return this.#files.isNew(store);
      }
    }
    // The store was in a committed membership before this request, so a membership without it is a
    // later one.
    return (await this.#confirmedStores())?.includes(store.storeId) === false;
  }

  /** See {@link LIST_STORES}. Returns `undefined` if no leader responds. */
  async #confirmedStores(): Promise<readonly StoreId[] | undefined> {
    const { links } = this.#hosting;
    const { leader } = links.group(this.#id);
    const timeoutMs = this.#hosting.replicas.options.raft.electionTimeoutMs;
    return (
      leader && links.request(leader.node, LIST_STORES, this.#id, timeoutMs).catch(() => undefined)
    );
  }

  /** Gives up the current store. */
  async #release(): Promise<void> {
    await this.close();
    this.#storeId = undefined;
    this.transition({ kind: "reset" });
    this.#hosting.changed();
  }
}
