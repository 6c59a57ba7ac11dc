import {
  CLUSTER_VERSION_LEVEL,
  FENCES_LEVEL,
  type FeatureLevel,
  OLDEST_LEVEL,
} from "@holdfast/base";
import { levelOfBatch } from "@holdfast/protocol/commands";
import type { Membership, Message } from "@holdfast/raft";
import type { PeerMessage, ReplicaStatus } from "@holdfast/replica";
import { decodeMembership } from "@holdfast/transport";
import type { Machine } from "../machine/machine.ts";
import { ensure } from "../violation.ts";

/**
 * Checks that no node receives a format that its build cannot read, and that the cluster version is never above the level of a
 * member (I26). It has its own list of the levels of messages, to detect errors in the product's list.
 */
export class LevelChecker {
  readonly #machines: readonly Machine[];
  /** The newest cluster version that any node has had. */
  #newest: FeatureLevel = 0;
  /** The newest level of any message that a node has received. */
  #received: FeatureLevel = 0;

  constructor(machines: readonly Machine[]) {
    this.#machines = machines;
  }

  /** Whether a node has had a cluster version that this machine's build cannot read. */
  isTooOld({ readsLevel }: Machine): boolean {
    return readsLevel < this.#newest;
  }

  /**
   * Whether the cluster has used formats above a level, but has no cluster version. A build of that level then cannot
   * detect that it is too old, so an operator must not start one (decision 20).
   */
  isUnprotectedFrom(level: FeatureLevel): boolean {
    return this.#newest === 0 && level < this.#received;
  }

  received({ slot, readsLevel }: Machine, messages: readonly PeerMessage[]): void {
    for (const message of messages) {
      const needed = levelNeeded(message);
      this.#received = Math.max(this.#received, needed);
      ensure(needed <= readsLevel, "I26", () => {
        const what = message.kind === "raft" ? message.message.kind : message.kind;
        return `node ${slot} reads level ${readsLevel}, but receives ${what} of level ${needed}`;
      });
    }
  }

  checkStatus(slot: number, { membership }: ReplicaStatus): void {
    const { clusterVersion = 0 } = membership;
    if (clusterVersion > this.#newest) this.#raised(membership, clusterVersion);
    const reads = this.#machines[slot]?.readsLevel ?? 0;
    ensure(clusterVersion <= reads, "I26", () => {
      return `node ${slot} reads level ${reads}, but has cluster version ${clusterVersion}`;
    });
  }

  #raised({ profiles }: Membership, version: FeatureLevel): void {
    this.#newest = version;
    for (const { slot, storeId, readsLevel, readBefore } of this.#machines) {
      if (!profiles.some((profile) => profile.storeId === storeId)) continue;
      const reads = Math.max(readsLevel, readBefore);
      ensure(version <= reads, "I26", () => {
        return `the cluster version rises to ${version}, but member ${slot} reads ${reads}`;
      });
    }
  }
}

function levelNeeded(message: PeerMessage): FeatureLevel {
  switch (message.kind) {
    case "raft":
      return levelOfMessage(message.message);
    case "forward":
      return levelOfBatch(message.batch);
    case "lease-request":
    case "lease-response":
    case "hash-request":
    case "hash-response":
      return FENCES_LEVEL;
    default:
      return OLDEST_LEVEL;
  }
}

function levelOfMessage(message: Message): FeatureLevel {
  if (message.kind === "snapshot-offer") return levelOfMembership(message.meta.membership);
  if (message.kind !== "append-request") return OLDEST_LEVEL;
  const levels = message.entries.map(({ kind, payload }) => {
    if (kind === "commands") return levelOfBatch(payload);
    return kind === "membership" ? levelOfMembership(decodeMembership(payload)) : OLDEST_LEVEL;
  });
  return Math.max(OLDEST_LEVEL, ...levels);
}

function levelOfMembership({ clusterVersion }: Membership): FeatureLevel {
  return clusterVersion === undefined
    ? OLDEST_LEVEL
    : Math.max(CLUSTER_VERSION_LEVEL, clusterVersion);
}
