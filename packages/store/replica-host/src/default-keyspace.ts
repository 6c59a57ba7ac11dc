import { corruptionIn, FIRST_GROUP, HoldfastError, type LogIndex, messageOf } from "@holdfast/base";
import type { Keyspaces, KnownCatalogue, SystemGroup } from "@holdfast/keyspaces";
import { LastCopyError } from "@holdfast/raft";
import { BuildTooOldError, type ReplicaOptions, StateDivergedError } from "@holdfast/replica";
import { LogVersionError, memoryStorage, type NodeStorage } from "@holdfast/storage";
import { finishRebuild } from "./finish-rebuild.ts";
import { HostedKeyspace } from "./hosted-keyspace.ts";
import type { LocalReplicas } from "./local-replicas.ts";
import type { NamedKeyspaces } from "./named-keyspaces.ts";
import type { NodeDeps } from "./node-deps.ts";
import type { OpenReplica } from "./open-replica.ts";
import { queryOtherMembers } from "./other-members.ts";

const SAVE_LAST_COPY =
  "Copy its directory now. To save the data, start the copy where it cannot reach the other members, and run holdfast snapshot save --serializable there";

/** A removed node has stopped all its parts, so only its next process can join. */
class AddedAgainError extends HoldfastError {
  readonly code = "ADDED_AGAIN";
  readonly outcome = "not-applied";
}

interface DefaultKeyspaceDeps {
  readonly system: SystemGroup;
  readonly catalogue: KnownCatalogue;
  readonly keyspaces: Keyspaces;
  readonly replicas: LocalReplicas;
  readonly named: NamedKeyspaces;
}

/**
 * The store of `default` on this node, which also makes the node a member (decisions 21 and 71).
 */
export class DefaultKeyspace extends HostedKeyspace {
  /** Why a corrupted store is not replaced yet. */
  waitReason: string | undefined;
  /** The failure after which the node cannot continue. */
  fatal: { readonly cause: unknown } | undefined;
  readonly #system: SystemGroup;
  readonly #catalogue: KnownCatalogue;
  readonly #keyspaces: Keyspaces;
  readonly #replicas: LocalReplicas;
  readonly #named: NamedKeyspaces;
  readonly #deps: NodeDeps;
  readonly #listeners: (() => void)[] = [];
  /** The last entry that the current store has known to be committed. */
  #committed: LogIndex = 0;
  #isRebuilding = false;

  constructor(
    { system, catalogue, keyspaces, replicas, named }: DefaultKeyspaceDeps,
    deps: NodeDeps,
  ) {
    super("default", deps.clock, deps);
    this.#system = system;
    this.#catalogue = catalogue;
    this.#keyspaces = keyspaces;
    this.#replicas = replicas;
    this.#named = named;
    this.#deps = deps;
  }

  get isRemoved(): boolean {
    return this.#system.replica.status().state === "removed";
  }

  /** Calls `listener` when the status, {@link waitReason} or {@link fatal} may have changed. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /**
   * Opens the log, so that the node has an identity for its network. Rejects with a fatal failure.
   */
  async prepare(): Promise<void> {
    const { storage, joining, clock, random } = this.#deps;
    try {
      this.open = await this.#openIn(storage);
    } catch (error) {
      if (joining.forceNewCluster || this.#isFatal(error)) throw error;
      // Clients and operators need a response. A replica that never starts gives them the reason.
      this.open = await this.#openIn(memoryStorage(clock, random));
      this.fail(error);
    }
  }

  /** Resolves when the state is open, or has failed. Rejects with a fatal failure. */
  async start(): Promise<void> {
    this.steps.wake();
    if (this.open !== undefined && this.failure === undefined && !this.isStopped)
      await this.run(this.open);
    if (this.fatal !== undefined) throw this.fatal.cause;
  }

  protected options(): ReplicaOptions {
    return { ...this.#replicas.options };
  }

  protected async hasStore(): Promise<boolean> {
    return true;
  }

  protected async setAside(cause: unknown): Promise<boolean> {
    const { storage, logger } = this.#deps;
    const obstacle = await this.#askOthers();
    const corruption = corruptionIn(cause);
    if (corruption === undefined) {
      // The last copy stays. The other members know of it now.
      if (this.#named.isEmpty) this.#end(cause);
      return false;
    }
    const why = corruption.message;
    this.#waitFor(obstacle, why);
    if (obstacle !== undefined || this.isStopped) return false;
    try {
      const isIntact = corruption instanceof StateDivergedError || (await this.isLeftOut());
      await storage.replaceDefault({ why, committed: this.#committed, isIntact });
      await this.#system.generation.save();
    } catch (error) {
      logger.error(
        { code: "rebuild-failed", event: "rebuild", why: messageOf(error) },
        "this node could not be rebuilt",
      );
      // The node may no longer have the lock of its directory.
      this.#end(error);
      return false;
    }
    this.#committed = 0;
    this.#named.start();
    return true;
  }

  protected async deleteUnusedStores(): Promise<boolean> {
    const { storage, logger } = this.#deps;
    if (this.isRemoved) return this.#deps.joining.rejoin === true && !(await this.#rejoin());
    if (this.#system.isAbsent && !this.isCorrupt) await this.#askOthers();
    if (this.#isRebuilding && this.open !== undefined) {
      this.#isRebuilding = !(await finishRebuild(
        storage.identity(),
        this.open.replica,
        storage.path,
        logger,
      ));
    }
    return this.#system.isAbsent || this.#isRebuilding;
  }

  protected async openStore(): Promise<OpenReplica | undefined> {
    return this.isRemoved || this.fatal ? undefined : this.#openIn(this.#deps.storage);
  }

  protected reportFailure(cause: unknown, isNew: boolean): void {
    if (this.#isFatal(cause)) return this.#end(cause);
    this.#committed = Math.max(this.#committed, this.open?.replica.status().committed ?? 0);
    if (isNew) this.#system.leave(this.#logFailure(cause));
  }

  protected changed(): void {
    for (const listener of this.#listeners) listener();
  }

  /** Replaces the store of a removed node if its cluster waits for it. Returns whether it ends. */
  async #rejoin(): Promise<boolean> {
    const { isAddedAgain } = await queryOtherMembers(this.#system, this.#deps);
    if (!isAddedAgain || this.isStopped) return false;
    try {
      await Promise.all([this.close(), this.#named.stop()]);
      const { committed } = this.#system.replica.status();
      const why = "it belongs to a removed member";
      await this.#deps.storage.replaceDefault({ why, committed, isIntact: false });
      await this.#system.generation.save();
      this.#end(
        new AddedAgainError(
          "this node was re-added to the cluster; it will join with a new store at its next start",
        ),
      );
    } catch (error) {
      this.#end(error);
    }
    return true;
  }

  async #openIn(storage: NodeStorage): Promise<OpenReplica> {
    const { nodes, joining, clock, logger } = this.#deps;
    const identity = storage.identity();
    const { storeId, rebuild } = identity;

    const self = { ...this.#deps.self, storeId };
    const disk = await storage.openStore("", logger);
    try {
      const { log } = disk;
      const found = disk.recovered.get(FIRST_GROUP);
      const isMember = found?.head.clusterId !== undefined;
      identity.checkLog(isMember);
      const open = this.#replicas.create({
        keyspace: undefined,
        self,
        nodes,
        joining,
        rebuildReason: rebuild?.why,
        options: this.options(),
        clock,
        logger,
        disk,
        recovered: found,
        recordMember: async () => {
          const { clusterId } = log.head(FIRST_GROUP);
          if (clusterId === undefined) return;
          // The next start tries again, because the log has the membership.
          await identity
            .recordMember(clusterId)
            .catch((failure: unknown) =>
              logger.warn(
                { why: messageOf(failure) },
                "failed to record the membership in the store identity",
              ),
            );
        },
        connect: (replica) => this.#system.attach(replica),
      });
      open.replica.rejectionToRemove = (node) => this.#keyspaces.rejectionToRemove(node);
      this.#isRebuilding = rebuild !== undefined;
      if (rebuild !== undefined && !isMember && !this.#system.isAbsent)
        this.#system.leave(`its store was corrupted (${rebuild.why}), and is being rebuilt`);
      return open;
    } catch (error) {
      await disk.close().catch(() => undefined);
      throw error;
    }
  }

  /**
   * A node ends if nothing else runs on it and no other node can help, or if it needs a newer
   * build.
   */
  #isFatal(cause: unknown): boolean {
    if (cause instanceof BuildTooOldError || cause instanceof LogVersionError) return true;
    if (cause instanceof LastCopyError || !this.#named.isEmpty) return false;
    return corruptionIn(cause) === undefined || this.#deps.nodes.length === 1;
  }

  #end(cause: unknown): void {
    this.fatal ??= { cause };
    void this.steps.stop();
    this.changed();
  }

  /** Returns the problem as the other members report it. */
  #logFailure(cause: unknown): string {
    const {
      logger,
      storage: { path },
    } = this.#deps;
    if (cause instanceof LastCopyError) {
      // A repair is impossible, because the other members have written different entries since.
      const what = "the other members have lost committed entries that this node has";
      logger.error(
        { code: "last-copy", event: "data", path },
        `${what}: it holds the last copy, and is stopping. ${SAVE_LAST_COPY}`,
      );
      return `it holds the last copy of committed entries that the other members have lost, and has stopped. ${SAVE_LAST_COPY}. Its directory is ${path}`;
    }
    const corruption = corruptionIn(cause);
    const why = messageOf(corruption ?? cause);
    if (corruption === undefined) {
      logger.error(
        { code: "replica-failed", event: "failure", why },
        "the default replica has failed; other keyspaces are still being served",
      );
      return `its default replica has failed (${why}). The node will keep trying to reopen it`;
    }
    logger.error(
      { code: "store-corrupt", event: "data", error: corruption.code, why },
      "store corruption detected; no longer serving clients from the local default replica",
    );
    return `its store is corrupted (${why}), and is kept in ${path} until the other members can rebuild it. If they are lost, copy that directory: it may hold the last copy`;
  }

  #waitFor(obstacle: string | undefined, why: string): void {
    const {
      logger,
      storage: { path },
    } = this.#deps;
    const before = this.waitReason;
    this.waitReason =
      obstacle &&
      `the store is corrupted (${why}); it is kept in ${path} until the other members can rebuild it: ${obstacle}. If they are lost, copy that directory: it may hold the last copy`;
    if (obstacle === undefined || this.waitReason === before) return;
    logger.warn(
      { code: "rebuild-postponed", reason: obstacle, path },
      "waiting for the other members before replacing the corrupted store",
    );
    this.changed();
  }

  /**
   * Keeps an absent node connected and informed. Returns why the other members cannot rebuild it,
   * if they cannot.
   */
  async #askOthers(): Promise<string | undefined> {
    const { obstacle, former, catalogues } = await queryOtherMembers(this.#system, this.#deps);
    for (const text of catalogues) this.#catalogue.learn(text);
    if (former !== undefined) this.#system.connectAs(former);
    return obstacle;
  }
}
