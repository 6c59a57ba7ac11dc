import { type FeatureLevel, type MemberId, SEVENTH_LEVEL } from "@holdfast/base";
import { decodeBatch, needsSeventhLevel, type Operation } from "@holdfast/protocol/commands";
import { isReserved } from "@holdfast/raft";
import type { PeerMessage, PeerNetwork } from "@holdfast/transport/interface";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { PeerPresence } from "../peers/peer-presence.ts";
import { ClusterVersionError } from "../replica-errors.ts";
import type { BuildLevels } from "../replica-options.ts";

/** Keeps this member from writing what another member cannot read (decision 20). */
export class MemberLevels {
  readonly #build: BuildLevels;
  readonly #core: Pick<CoreLoop, "status">;
  readonly #presence: Pick<PeerPresence, "announcedBy">;

  constructor(
    build: BuildLevels,
    core: Pick<CoreLoop, "status">,
    presence: Pick<PeerPresence, "announcedBy">,
  ) {
    this.#build = build;
    this.#core = core;
    this.#presence = presence;
  }

  /**
   * The error for an operation that needs a higher cluster version; `undefined` if members may
   * write it.
   */
  rejection(operation: Operation): ClusterVersionError | undefined {
    if (this.#clusterVersion < SEVENTH_LEVEL && needsSeventhLevel(operation))
      return this.#rejectionOf(SEVENTH_LEVEL);
    return this.#rejectionOf(this.#build.operations[operation.kind]);
  }

  /** Whether a batch may have a nonce. */
  get allowsNonces(): boolean {
    return this.#clusterVersion >= SEVENTH_LEVEL;
  }

  #rejectionOf(needed: FeatureLevel | undefined): ClusterVersionError | undefined {
    if (needed === undefined || needed <= this.#clusterVersion) return undefined;
    const { membership } = this.#core.status();
    const older = membership.profiles
      .filter((profile) => !isReserved(profile) && this.#readBy(profile.id) < needed)
      .map(({ name }) => name);
    return new ClusterVersionError({ needed, writable: membership.clusterVersion }, older);
  }

  /**
   * The first {@link rejection} of a valid batch. It decodes the batch only
   * during an upgrade.
   */
  rejectionOfBatch(bytes: Uint8Array): ClusterVersionError | undefined {
    const levels = [SEVENTH_LEVEL, ...Object.values(this.#build.operations)];
    if (levels.every((level) => level <= this.#clusterVersion)) return undefined;
    const { operations, nonce } = decodeBatch(bytes);
    if (nonce !== undefined && !this.allowsNonces) return this.#rejectionOf(SEVENTH_LEVEL);
    for (const operation of operations) {
      const rejection = this.rejection(operation);
      if (rejection !== undefined) return rejection;
    }
    return undefined;
  }

  /**
   * Wraps a network so that it drops messages that the receiver cannot read. They would make the
   * receiver close the connection.
   */
  guard(network: PeerNetwork): PeerNetwork {
    return {
      setPeers: (peers) => network.setPeers(peers),
      hello: (address, timeoutMs) => network.hello(address, timeoutMs),
      snapshotSource: (from) => network.snapshotSource(from),
      send: (to, messages) => {
        const isReadable = (message: PeerMessage): boolean => this.#reads(to, message);
        network.send(to, messages.every(isReadable) ? messages : messages.filter(isReadable));
      },
    };
  }

  get #clusterVersion(): FeatureLevel {
    return this.#core.status().membership.clusterVersion;
  }

  #reads(peer: MemberId, { kind }: PeerMessage): boolean {
    const level = this.#build.messages[kind];
    return level === undefined || level <= this.#readBy(peer);
  }

  /** The newest level that a member is known to read. */
  #readBy(id: MemberId): FeatureLevel {
    if (id === this.#core.status().id) return this.#build.newest;
    return this.#presence.announcedBy(id) ?? this.#clusterVersion;
  }
}
