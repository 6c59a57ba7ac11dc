import {
  type BootId,
  FIRST_GROUP,
  type Logger,
  messageOf,
  randomBytes,
  toHex,
} from "@holdfast/base";
import type { Membership } from "@holdfast/raft";
import { foundingMembership, Replica, type ReplicaOptions } from "@holdfast/replica";
import { LogLostError, type WalRecovered } from "@holdfast/storage";
import type { Keyspace } from "./catalogue.ts";
import { GroupNetwork } from "./group-network.ts";
import { KeyspaceFiles, pathOf, type Store } from "./keyspace-files.ts";
import type { Attachment, LocalKeyspace, ReplicaDisk, ReplicaHost } from "./keyspace-host.ts";
import type { NodeLinks } from "./node-links.ts";

/** Heartbeats are most of the work of an idle replica. The shared connections report a dead node without them. */
const HEARTBEATS_PER_ELECTION = 5;

/** The first membership of a keyspace. All founders compute the same one, and announce their client addresses later. */
export function firstMembership({
  id,
  founders = [],
  level,
}: Pick<Keyspace, "id" | "founders" | "level">): Membership {
  return foundingMembership(
    id,
    founders.map((founder) => ({
      ...founder,
      peerAddress: founder.name,
      clientAddress: "",
      readsLevel: level,
    })),
  );
}

/** A replica of a keyspace with its open disk and its network. */
export class OpenReplica implements LocalKeyspace {
  keyspace: Keyspace;
  readonly replica: Replica;
  readonly network: GroupNetwork;
  readonly logger: Logger;
  readonly directory: string;
  readonly #host: ReplicaHost;
  readonly #disk: ReplicaDisk;
  readonly #detachments: ReturnType<Attachment>[] = [];

  /** Opens the log. A new store of a founder becomes a member now; any other new store asks the group to admit it. */
  static async open(
    keyspace: Keyspace,
    store: Store,
    links: NodeLinks,
    host: ReplicaHost,
  ): Promise<OpenReplica> {
    const files = new KeyspaceFiles(host.files);
    await files.syncNames();
    const disk = await host.openDisk(pathOf(store), host.logger);
    try {
      let recovered = disk.recovered.get(FIRST_GROUP);
      const isNew = await files.isNew(store);
      const clusterId = recovered?.head.clusterId;
      if (clusterId === undefined ? !isNew : clusterId !== keyspace.id) {
        throw new LogLostError(`${pathOf(store)}: the log of this replica is missing`);
      }
      if (
        clusterId === undefined &&
        keyspace.founders?.some(({ storeId }) => storeId === store.storeId)
      ) {
        const membership = host.membershipCodec.encode(firstMembership(keyspace));
        await disk.log.append([
          { group: FIRST_GROUP, initialize: { clusterId: keyspace.id, membership } },
        ]);
        const head = disk.log.head(FIRST_GROUP);
        recovered = { head, lastIndex: 0, termRuns: [], memberships: [], torn: undefined };
      }
      return new OpenReplica(keyspace, { store, disk, recovered, isNew }, links, host);
    } catch (failure) {
      await disk.close().catch(() => undefined);
      throw failure;
    }
  }

  private constructor(
    keyspace: Keyspace,
    opened: {
      store: Store;
      disk: ReplicaDisk;
      recovered: WalRecovered | undefined;
      isNew: boolean;
    },
    links: NodeLinks,
    host: ReplicaHost,
  ) {
    const { store, disk, recovered, isNew } = opened;
    const { name, clientAddress, zone } = host.self;
    this.keyspace = keyspace;
    this.logger = host.logger;
    this.directory = pathOf(store);
    this.#host = host;
    this.#disk = disk;
    this.replica = new Replica(
      {
        ...host,
        self: { name, peerAddress: name, clientAddress, zone, storeId: store.storeId },
        bootId: toHex(randomBytes(host.random, 16)) as BootId,
        nodes: links.addresses,
        bootstrap: false,
        mustJoin: true,
        isMovable: true,
        options: { ...this.#options(), clusterVersionMax: () => links.committedVersion },
        log: disk.log,
        recovered,
        directories: disk.directories,
        diskSpace: disk.space,
        openEngine: async (directory) => {
          // A member opens its state after the first write to its log, and before it votes.
          if (isNew) await new KeyspaceFiles(host.files).recordMember(store);
          return disk.openEngine(directory);
        },
        openStagingEngine: (directory) => disk.openStagingEngine(directory),
      },
      host.budgets,
    );
    this.network = new GroupNetwork(keyspace.id, this.replica, links, host);
  }

  attach(attachment: Attachment): void {
    this.#detachments.push(attachment(this));
  }

  /** Applies the current settings of the keyspace and of the node. */
  adjust(keyspace: Keyspace): void {
    this.keyspace = keyspace;
    const { snapshotBytesPerSecond, hashCheckMs, quotaBytes, compaction, healing } =
      this.#options();
    this.replica.adjust({ snapshotBytesPerSecond, hashCheckMs, quotaBytes, compaction, healing });
  }

  /** Never rejects. */
  async close(): Promise<void> {
    for (const close of [
      ...this.#detachments,
      () => this.replica.stop(),
      () => this.#disk.close(),
    ]) {
      try {
        await close();
      } catch (failure) {
        this.logger.warn({ why: messageOf(failure) }, "a part of the replica did not close");
      }
    }
  }

  #options(): ReplicaOptions {
    const options = this.#host.options();
    const { quotaBytes = options.quotaBytes } = this.keyspace;
    const { heartbeatMs, electionTimeoutMs } = options.raft;
    const rareMs = Math.floor(electionTimeoutMs / HEARTBEATS_PER_ELECTION);
    const raft = { ...options.raft, heartbeatMs: Math.max(heartbeatMs, rareMs) };
    // The controller places the leaders of keyspaces.
    return { ...options, raft, quotaBytes, healing: { ...options.healing, leaderZone: undefined } };
  }
}
