import type { Cancel, LogIndex } from "@holdfast/base";
import { isReserved, type MemberProfile } from "@holdfast/raft";
import type { PeerNetwork } from "@holdfast/transport/interface";
import type { MemberContext } from "../member-context.ts";
import type { IndexedMembership } from "../membership/removal.ts";
import { type ConfiguredNode, otherAddressesOf } from "./configured-node.ts";

interface RemovedPeer {
  readonly profile: MemberProfile;
  /** The log index of the membership that removed it. */
  readonly index: LogIndex;
  /** Cancels the end of the connection; `undefined` until the removal is committed. */
  cancel: Cancel | undefined;
}

/**
 * Chooses the members that this one connects to: those of the current membership, and for an
 * election timeout also removed ones. A leader that removes itself needs the responses of the
 * others to commit its removal (Raft dissertation, section 4.2.2), and a removed member should see
 * its removal in the log.
 */
export class PeerSet {
  readonly #context: MemberContext;
  readonly #network: Pick<PeerNetwork, "setPeers">;
  readonly #nodes: readonly ConfiguredNode[];
  #members: readonly MemberProfile[] = [];
  #removed: readonly RemovedPeer[] = [];
  #isStopped = false;

  /** @param nodes All nodes of the cluster file. */
  constructor(
    context: MemberContext,
    network: Pick<PeerNetwork, "setPeers">,
    nodes: readonly ConfiguredNode[],
  ) {
    this.#context = context;
    this.#network = network;
    this.#nodes = nodes;
  }

  /** Call this when another membership has taken effect. */
  changed({ index, membership }: IndexedMembership): void {
    const { self } = this.#context;
    const before = this.#members;
    const members = membership.profiles.filter(({ id }) => id !== self);
    const isMember = ({ id }: MemberProfile): boolean => members.some((member) => member.id === id);
    const removed = before
      .filter((profile) => !isMember(profile))
      .map((profile) => ({ profile, index, cancel: undefined }));
    for (const { profile, cancel } of this.#removed) if (isMember(profile)) cancel?.();
    this.#members = members;
    this.#removed = [...this.#removed.filter(({ profile }) => !isMember(profile)), ...removed];
    this.#connect();
  }

  /** Call this when the log is applied up to `index`. */
  appliedTo(index: LogIndex): void {
    if (this.#isStopped) return;
    const { clock, electionTimeoutMs } = this.#context;
    for (const removed of this.#removed) {
      if (removed.index > index || removed.cancel !== undefined) continue;
      removed.cancel = clock.timer(electionTimeoutMs, () => {
        this.#removed = this.#removed.filter((other) => other !== removed);
        this.#connect();
      });
    }
  }

  stop(): void {
    this.#isStopped = true;
    for (const { cancel } of this.#removed) cancel?.();
  }

  #connect(): void {
    const all = [...this.#members, ...this.#removed.map(({ profile }) => profile)];
    this.#network.setPeers(
      all
        .filter((profile) => !isReserved(profile))
        .map((profile) => ({ ...profile, otherAddresses: otherAddressesOf(profile, this.#nodes) })),
    );
  }
}
