import {
  type Clock,
  type ClusterId,
  type Millis,
  RepeatedTask,
  TooLittleMemoryError,
} from "@holdfast/base";
import {
  CHANGE_GROUP,
  changeGroup,
  type GroupNetwork,
  HAS_AUTH,
  HELLO,
  hasAuth,
  isPlacedOn,
  KeyspaceFiles,
  type KeyspaceHost,
  type Keyspaces,
  type KnownCatalogue,
  LIST_STORES,
  listStores,
  type NodeLinks,
  pathOf,
  REPORT_MS,
  type SystemGroup,
} from "@holdfast/keyspaces";
import { NoLeaderError } from "@holdfast/replica";
import { AlignedClock } from "./aligned-clock.ts";
import type { LocalReplicas } from "./local-replicas.ts";
import { type Hosting, NamedKeyspace } from "./named-keyspace.ts";
import type { OpenReplica } from "./open-replica.ts";

/** The interval of reports while a replica waits for a commit, which causes no event, in ms. */
const WAITING_REPORT_MS: Millis = 100;

interface NamedKeyspacesDeps extends Pick<Hosting, "catalogue" | "links" | "replicas"> {
  readonly system: SystemGroup;
  readonly keyspaces: Keyspaces;
}

/** The named keyspaces that have or should have a store on this node. Reports them to all nodes. */
export class NamedKeyspaces implements Hosting {
  readonly catalogue: KnownCatalogue;
  readonly links: NodeLinks;
  readonly replicas: LocalReplicas;
  readonly clock: Clock;
  readonly #system: SystemGroup;
  readonly #host: KeyspaceHost;
  readonly #hosted = new Map<ClusterId, NamedKeyspace>();
  /** The keyspaces that have the memory for a replica. */
  readonly #admitted = new Set<ClusterId>();
  readonly #reporting: RepeatedTask;
  #sequence = 0;
  #isStarted = false;
  #isStopping = false;

  constructor(
    { system, catalogue, links, keyspaces, replicas }: NamedKeyspacesDeps,
    host: KeyspaceHost,
  ) {
    this.#system = system;
    this.catalogue = catalogue;
    this.links = links;
    this.replicas = replicas;
    this.clock = new AlignedClock(host.clock, replicas.options.raft.electionTimeoutMs);
    this.#host = host;
    this.#reporting = new RepeatedTask(host.clock, () => this.#report());
    replicas.budgets.plannedReplicas = () =>
      1 + catalogue.current.keyspaces.filter((one) => isPlacedOn(one, host.self.name)).length;
    catalogue.onChange(() => this.review());
    keyspaces.onChange(() => this.#linksChanged());
    keyspaces.onRestore((id) => {
      this.#add(id);
      this.review();
    });
    links.onConnected(() => {
      if (this.#sequence > 0) this.changed();
    });
    const { requests } = links;
    requests.handle(HELLO, ({ keyspace, caller }) =>
      this.#require(keyspace).network.helloReceived(caller),
    );
    requests.handle(CHANGE_GROUP, (request) =>
      changeGroup(this.#require(request.keyspace).replica, request),
    );
    requests.handle(HAS_AUTH, (keyspace, { deadline }) =>
      hasAuth(this.#require(keyspace).replica, deadline),
    );
    requests.handle(LIST_STORES, (keyspace, { deadline }) =>
      listStores(this.#require(keyspace).replica, deadline),
    );
  }

  /** Whether no replica runs or should run here. Stores that are only kept do not count. */
  get isEmpty(): boolean {
    return !this.catalogue.current.keyspaces.some(
      (keyspace) =>
        isPlacedOn(keyspace, this.#host.self.name) || this.get(keyspace.id) !== undefined,
    );
  }

  get all(): readonly OpenReplica<GroupNetwork>[] {
    return [...this.#hosted.values()].flatMap(({ open }) => open ?? []);
  }

  get hosted(): ReadonlyMap<ClusterId, NamedKeyspace> {
    return this.#hosted;
  }

  get(id: ClusterId): OpenReplica<GroupNetwork> | undefined {
    return this.#hosted.get(id)?.open;
  }

  /** Finds the stores on the disk. */
  async findStores(): Promise<void> {
    const { keyspaces, dropped } = this.catalogue.current;
    const known = new Set([...keyspaces.map(({ id }) => id), ...dropped]);
    for (const store of await new KeyspaceFiles(this.#host.storage.files).stores()) {
      this.#add(store.keyspace);
      if (known.has(store.keyspace) || store.state === "temporary" || store.state === "prepared")
        continue;
      this.#host.logger.warn(
        { path: pathOf(store) },
        "keeping the store of an unknown keyspace: if a restore replaced that keyspace, the store may hold later writes",
      );
    }
  }

  /** Opens the stores in the background, if the directory is locked. May be repeated. */
  start(): void {
    if (this.#isStarted || this.#isStopping || !this.#host.storage.isLocked) return;
    this.#isStarted = true;
    this.review();
  }

  /** Call this when the catalogue or the node's settings have changed. */
  review(): void {
    if (!this.#isStarted) return;
    for (const keyspace of this.catalogue.current.keyspaces) {
      if (isPlacedOn(keyspace, this.#host.self.name)) this.#add(keyspace.id);
    }
    for (const hosted of this.#hosted.values()) hosted.review();
  }

  /** Takes care of the stores of a keyspace, from the next {@link review} on. */
  #add(id: ClusterId): void {
    if (this.#isStopping || this.#hosted.has(id)) return;
    this.#hosted.set(id, new NamedKeyspace(id, this, this.#host));
  }

  #linksChanged(): void {
    if (this.#sequence === 0) this.changed();
    for (const { network } of this.all) network.linksChanged();
  }

  admit(id: ClusterId): void {
    const { replicasMax = Number.POSITIVE_INFINITY } = this.#host;
    const needsMemory = (each: ClusterId) => this.#hosted.get(each)?.needsMemory === true;
    for (const each of this.#admitted) if (!needsMemory(each)) this.#admitted.delete(each);
    // All nodes prefer the oldest keyspaces, so that these keep their quorums.
    const waiting = this.catalogue.current.keyspaces.map((each) => each.id).filter(needsMemory);
    // The keyspace of `id` may have been dropped just now.
    for (const each of [...waiting, id])
      if (1 + this.#admitted.size < replicasMax) this.#admitted.add(each);
    if (this.#admitted.has(id)) return;
    throw TooLittleMemoryError.beyond(
      `${replicasMax} replicas, but needs it for ${1 + waiting.length}`,
    );
  }

  changed(): void {
    this.#reporting.wake();
  }

  emptied(id: ClusterId): void {
    this.#hosted.delete(id);
    this.changed();
  }

  /** Tells the controller that this node takes no more replicas or leaderships. */
  rejectWork(): void {
    this.#isStopping = true;
    if (this.#sequence > 0) this.changed();
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await Promise.all([...this.#hosted.values()].map((hosted) => hosted.stop()));
    await this.#reporting.stop();
  }

  #require(id: ClusterId): OpenReplica<GroupNetwork> {
    const open = this.get(id);
    if (open === undefined) throw new NoLeaderError("this node hosts no replica of the keyspace");
    return open;
  }

  #report(): Millis {
    const { bootId, replica, isAbsent } = this.#system;
    // A closed replica no longer follows the free space, and a small one may use more of it.
    const diskFullReason =
      this.#host.storage.space?.status.diskFullReason ??
      (isAbsent ? undefined : replica.status().diskFullReason);
    const replicas = [...this.#hosted.values()].map((hosted) => hosted.report());
    const takesWork = !this.#isStopping && diskFullReason === undefined;
    const { replicasMax } = this.#host;
    this.links.broadcast({ bootId, sequence: ++this.#sequence, takesWork, replicasMax, replicas });
    const isWaiting = replicas.some(({ member }) => member?.isChanging && member.isLeader);
    return isWaiting ? WAITING_REPORT_MS : REPORT_MS;
  }
}
