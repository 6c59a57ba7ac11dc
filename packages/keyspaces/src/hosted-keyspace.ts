import {
  type ClusterId,
  damageIn,
  hexId,
  type Millis,
  messageOf,
  randomBytes,
  type StoreId,
  toHex,
} from "@holdfast/base";
import { LastCopyError } from "@holdfast/raft";
import { StateDivergedError } from "@holdfast/replica";
import type { Keyspace } from "./catalogue.ts";
import { LIST_STORES } from "./group-requests.ts";
import { KeyspaceFiles, pathOf, type Store } from "./keyspace-files.ts";
import type { Attachment, ReplicaHost } from "./keyspace-host.ts";
import type { KnownCatalogue } from "./known-catalogue.ts";
import type { NodeLinks } from "./node-links.ts";
import { OpenReplica } from "./open-replica.ts";
import { RepeatedStep } from "./repeated-step.ts";
import { memberReport, type ReplicaReport } from "./reports.ts";

/** The interval at which a node checks a replica that waits for its group, in ms. */
const CHECK_MS: Millis = 500;
/** The pause before a node opens a failed replica again doubles up to this time, in ms. */
const RETRY_MS_MAX = 30_000;
/** A replica has recovered from its failures when it has run for this time, in ms. */
const RECOVERED_MS = 10_000;

/** What the replicas of a node share. */
export interface Hosting {
  readonly catalogue: KnownCatalogue;
  readonly links: NodeLinks;
  readonly attachments: readonly Attachment[];
  /** Called when the node's report has changed. */
  changed(): void;
  /** Called when the node has nothing of a keyspace left. */
  emptied(id: ClusterId): void;
}

/**
 * Creates, opens, repairs and deletes the stores of one keyspace on this node (decision 70). A failure here affects no
 * other keyspace. A store that has been a member is deleted in two cases only: the catalogue lists the keyspace as
 * dropped, or a quorum of the keyspace confirms a membership without the store.
 */
export class HostedKeyspace {
  open: OpenReplica | undefined;
  readonly #id: ClusterId;
  readonly #hosting: Hosting;
  readonly #host: ReplicaHost;
  readonly #files: KeyspaceFiles;
  readonly #steps: RepeatedStep;
  #storeId: StoreId | undefined;
  /** Why the current store does not run. */
  #failure: { readonly cause: unknown } | undefined;
  /** The first of the failures since the replica last worked. */
  #failingSince: Millis | undefined;
  #failedAt: Millis = Number.NEGATIVE_INFINITY;
  #retryMs: Millis = 0;
  #undeleted: StoreId | undefined;
  #closing: Promise<void> | undefined;

  constructor(id: ClusterId, hosting: Hosting, host: ReplicaHost) {
    this.#id = id;
    this.#hosting = hosting;
    this.#host = {
      ...host,
      logger: host.logger.child({ keyspace: this.#keyspace?.name ?? hexId(id) }),
    };
    this.#files = new KeyspaceFiles(host.files);
    this.#steps = new RepeatedStep(host.clock, () => this.#step());
  }

  /** Call this when the catalogue or the node's settings have changed. */
  review(): void {
    if (this.#keyspace !== undefined) this.open?.adjust(this.#keyspace);
    this.#steps.wake();
  }

  report(): ReplicaReport {
    const now = this.#host.clock.now();
    const forMs = now - (this.#failingSince ?? now);
    return {
      keyspace: this.#id,
      storeId: this.#storeId,
      member: this.open && memberReport(this.open.replica.status()),
      problem: this.#failure && { text: messageOf(this.#failure.cause), forMs },
    };
  }

  async stop(): Promise<void> {
    await Promise.all([this.#steps.stop(), this.#close()]);
    await this.#close();
  }

  get #keyspace(): Keyspace | undefined {
    return this.#hosting.catalogue.current.keyspaces.find(({ id }) => id === this.#id);
  }

  get #isWanted(): boolean {
    return this.#keyspace?.nodes.includes(this.#host.self.name) === true;
  }

  async #step(): Promise<Millis | undefined> {
    try {
      if (this.#failure !== undefined || this.open?.replica.status().role === "stopped")
        await this.#close();
      const stores = await this.#tidy();
      if (stores.length === 0 && !this.#isWanted) {
        void this.#steps.stop();
        this.#hosting.emptied(this.#id);
        return undefined;
      }
      if (stores.some(({ state }) => state === "prepared")) return await this.#abandonRestore();
      await this.#run(stores.find(({ state }) => state === undefined));
      if (stores.some(({ state }) => state === "temporary")) return CHECK_MS;
      const isDone =
        this.#isInService && stores.every(({ state }) => state === undefined || state === "kept");
      return isDone || this.#keyspace === undefined ? undefined : CHECK_MS;
    } catch (failure) {
      // A running replica reports its own failures.
      if (this.open === undefined) this.#failed(failure);
      return Math.max(CHECK_MS, this.#retryMs);
    }
  }

  get #isInService(): boolean {
    return this.#isWanted && this.open?.replica.status().leader !== undefined;
  }

  async #stores(): Promise<readonly Store[]> {
    return (await this.#files.stores()).filter(({ keyspace }) => keyspace === this.#id);
  }

  /** Deletes the stores that are no longer needed, and sets a damaged one aside. Returns the remaining stores. */
  async #tidy(): Promise<readonly Store[]> {
    const stores = await this.#stores();
    for (const store of stores) {
      const isCurrent = store.state === undefined;
      const state = isCurrent ? this.#verdict(stores) : undefined;
      if (state !== undefined && (await this.#confirmedStores()) !== undefined) {
        await this.#release();
        await this.#files.setState(store, state);
        const fields = { event: "rebuild", kept: pathOf({ ...store, state }) };
        this.#host.logger.warn(
          fields,
          "the node has set a damaged replica aside: the other replicas rebuild it",
        );
      } else if (store.state === "prepared" && this.#keyspace !== undefined) {
        await this.#files.setState(store, undefined);
      } else if (await this.#isUnneeded(store)) {
        if (isCurrent) await this.#release();
        await this.#delete(store);
      }
    }
    return this.#stores();
  }

  /** A directory that cannot be deleted must not keep the next store from running. */
  async #delete(store: Store): Promise<void> {
    const path = pathOf(store);
    try {
      await this.#files.remove(store);
      this.#host.logger.info({ path }, "the node has deleted a replica");
    } catch (failure) {
      // After the rename, the directory is no longer the replica. So the replica has not failed.
      if (store.state === undefined && (await this.#stores()).some(({ state }) => !state))
        throw failure;
      if (store.storeId !== this.#undeleted)
        this.#host.logger.warn(
          { path, why: messageOf(failure) },
          "the node cannot delete a former replica",
        );
      this.#undeleted = store.storeId;
    }
  }

  /** The call that prepared a store has failed, or its process has ended. The response says whether the keyspace exists. */
  async #abandonRestore(): Promise<Millis> {
    const deadline = this.#host.clock.now() + this.#host.options().raft.electionTimeoutMs;
    await this.#hosting.catalogue
      .change({ kind: "abandon", id: this.#id }, { deadline })
      .catch(() => undefined);
    return CHECK_MS;
  }

  /** The state that the current store gets after its failure; `undefined` if it may run again. */
  #verdict(stores: readonly Store[] = []): Store["state"] {
    const cause = this.#failure?.cause;
    if (cause instanceof LastCopyError) return "kept";
    const damage = damageIn(cause);
    const isFirst = stores.every(({ state }) => state !== "kept");
    return damage && (damage instanceof StateDivergedError && isFirst ? "kept" : "damaged");
  }

  async #isUnneeded(store: Store): Promise<boolean> {
    if (store.state === "temporary" || this.#hosting.catalogue.current.dropped.includes(this.#id))
      return true;
    if (store.state === "kept" || store.state === "prepared") return false;
    if (store.state === undefined) {
      if (this.#isInService) return false;
      // A founder counts as a voter before it has run.
      const isFounder = this.#keyspace?.founders?.some(({ storeId }) => storeId === store.storeId);
      if (!isFounder && (await this.#files.isNew(store))) {
        if (this.#isWanted || this.#keyspace === undefined) return false;
        // The store could become a member while the node deletes it.
        await this.#close();
        return this.#files.isNew(store);
      }
    }
    // The store was in a committed membership before this request, so a membership without it is a later one.
    return (await this.#confirmedStores())?.includes(store.storeId) === false;
  }

  /** See {@link LIST_STORES}. Returns `undefined` if no leader responds. */
  async #confirmedStores(): Promise<readonly StoreId[] | undefined> {
    const { links } = this.#hosting;
    const { leader } = links.group(this.#id);
    const timeoutMs = this.#host.options().raft.electionTimeoutMs;
    return (
      leader && links.request(leader.node, LIST_STORES, this.#id, timeoutMs).catch(() => undefined)
    );
  }

  /** Creates the store if there is none, and opens it as soon as the catalogue names the founders. */
  async #run(found: Store | undefined): Promise<void> {
    const keyspace = this.#keyspace;
    if (found === undefined && this.#storeId !== undefined) await this.#release();
    if (keyspace === undefined || this.open !== undefined) return;
    if (found === undefined ? !this.#isWanted : this.#verdict() !== undefined) return;
    if (this.#host.clock.now() < this.#failedAt + this.#retryMs) return;
    const store = found ?? {
      keyspace: this.#id,
      storeId: toHex(randomBytes(this.#host.random, 16)) as StoreId,
    };
    if (found === undefined) await this.#files.create(store);
    if (this.#storeId !== store.storeId) this.#hosting.changed();
    this.#storeId = store.storeId;
    if (keyspace.founders === undefined) return;
    const open = await OpenReplica.open(keyspace, store, this.#hosting.links, this.#host);
    this.open = open;
    this.#failure = undefined;
    open.adjust(this.#keyspace ?? keyspace);
    this.#start(open);
  }

  #start(open: OpenReplica): void {
    const failed = (failure: unknown): void => {
      if (this.open !== open) return;
      this.#failed(failure);
      this.#steps.wake();
    };
    open.replica.onFailure(failed);
    open.replica.onChange(({ role, leader }) => {
      // A removed replica stops again after each start, until its group confirms the removal.
      if (role === "stopped") this.#pauseOpening();
      if (leader === undefined) this.#steps.wake();
      this.#hosting.changed();
    });
    for (const attachment of this.#hosting.attachments) open.attach(attachment);
    open.replica.start(open.network).catch(failed);
  }

  #failed(cause: unknown): void {
    if (this.#failure === undefined || messageOf(this.#failure.cause) !== messageOf(cause)) {
      const fields = { event: damageIn(cause) ? "data" : "failure", why: messageOf(cause) };
      this.#host.logger.error(fields, "a replica has failed: the other keyspaces continue");
    }
    // A later error must not hide that the store is damaged.
    if (this.#verdict() === undefined) this.#failure = { cause };
    const now = this.#host.clock.now();
    // A replica that fails again soon after each start has not recovered.
    if (now - this.#failedAt > this.#retryMs + RECOVERED_MS) this.#failingSince = now;
    this.#failingSince ??= now;
    this.#pauseOpening();
    this.#hosting.changed();
  }

  #pauseOpening(): void {
    const now = this.#host.clock.now();
    const sinceMs = now - this.#failedAt;
    if (sinceMs < this.#retryMs) return;
    this.#retryMs =
      sinceMs > 2 * RETRY_MS_MAX ? CHECK_MS : Math.min(2 * this.#retryMs, RETRY_MS_MAX);
    this.#failedAt = now;
  }

  /** Gives up the current store. */
  async #release(): Promise<void> {
    await this.#close();
    this.#storeId = undefined;
    this.#failure = undefined;
    this.#hosting.changed();
  }

  async #close(): Promise<void> {
    const { open } = this;
    if (open !== undefined) {
      this.open = undefined;
      this.#closing = open.close().then(() => this.#hosting.changed());
    }
    await this.#closing;
  }
}
