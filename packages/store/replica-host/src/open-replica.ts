import type { KeyspaceBackup } from "@holdfast/backup";
import { FIRST_GROUP, messageOf } from "@holdfast/base";
import { DEFAULT_KEYSPACE, type Keyspaces, type SurveyedMember } from "@holdfast/keyspaces";
import type { MembershipCodec } from "@holdfast/raft";
import type { Replica } from "@holdfast/replica";
import type { ReplicaDisk } from "@holdfast/storage";
import type { PeerNetwork } from "@holdfast/transport/interface";
import { endStreams, type KeyspaceServices } from "./keyspace-services.ts";

interface OpenReplicaDeps<Network> {
  readonly disk: ReplicaDisk;
  readonly replica: Replica;
  readonly network: Network;
  readonly services: KeyspaceServices;
  readonly backup: KeyspaceBackup | undefined;
  readonly keyspaces: Keyspaces;
}

/** One run of a replica, with its disk, services and backup. All their caches end with it. */
export class OpenReplica<Network extends PeerNetwork = PeerNetwork> {
  /** The name of its keyspace. */
  readonly name: string;
  readonly replica: Replica;
  readonly network: Network;
  readonly services: KeyspaceServices;
  readonly backup: KeyspaceBackup | undefined;
  readonly #disk: ReplicaDisk;
  readonly #keyspaces: Keyspaces;
  readonly #closeListeners: (() => void)[] = [];
  #isClosed = false;

  constructor({ disk, replica, network, services, backup, keyspaces }: OpenReplicaDeps<Network>) {
    this.name = services.keyspace?.().name ?? DEFAULT_KEYSPACE;
    this.replica = replica;
    this.network = network;
    this.services = services;
    this.backup = backup;
    this.#disk = disk;
    this.#keyspaces = keyspaces;
  }

  get log(): ReplicaDisk["log"] {
    return this.#disk.log;
  }

  get isDropped(): boolean {
    return this.#keyspaces.find(this.name)?.id !== this.services.keyspace?.().id;
  }

  /** Describes the replica for a recovery; `undefined` unless it runs as a member. */
  survey(codec: MembershipCodec): SurveyedMember | undefined {
    const status = this.replica.status();
    const { memberId: id, role, term, committed, revision, membership } = status;
    if (id === undefined || role === "stopped") return undefined;
    const { head, lastIndex, termRuns } = this.log.outline(FIRST_GROUP);
    const runs = [[head.compacted.index, head.compacted.term] as const, ...termRuns];
    const from = runs.findLastIndex(([first]) => first <= committed);
    return {
      id,
      term,
      committed,
      lastIndex,
      terms: runs.slice(Math.max(0, from)),
      revision,
      membership: codec.encode(membership),
      isLeader: role === "leader",
      isDurable: lastIndex === status.lastIndex,
    };
  }

  /** Calls `listener` before anything closes. */
  onClose(listener: () => void): void {
    this.#closeListeners.push(listener);
  }

  /** See {@link Replica.start}. */
  async start(): Promise<void> {
    await this.replica.start(this.network);
    if (!this.#isClosed) this.backup?.start();
  }

  /** Closes all parts, also after one has failed to close. Logs and returns these failures. */
  async close(): Promise<readonly unknown[]> {
    this.#isClosed = true;
    const failures: unknown[] = [];
    for (const close of [
      ...this.#closeListeners,
      () => endStreams(this.services),
      () => this.backup?.stop({ isDropped: this.isDropped }),
      () => this.replica.stop(),
      () => this.#disk.close(),
    ]) {
      try {
        await close();
      } catch (error) {
        this.services.logger.warn({ why: messageOf(error) }, "a replica component failed to close");
        failures.push(error);
      }
    }
    return failures;
  }
}
