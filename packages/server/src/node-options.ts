import { totalmem } from "node:os";
import type { ClusterConfig } from "@holdfast/config";
import type { ServiceOptions } from "@holdfast/node";
import { DEFAULT_OPERATION_LIMITS } from "@holdfast/protocol/commands";
import { resolveRaftOptions } from "@holdfast/raft";
import { type ReplicaOptions, resolveReplicaOptions } from "@holdfast/replica";
import { KEY_INDEX_LIMITS, REPLY_BYTES_MAX } from "@holdfast/state-machine";

/** Translates the settings of a cluster file for the replica. */
export function replicaOptions({
  raft,
  limits,
  compaction,
  healing,
  clients,
}: ClusterConfig): ReplicaOptions {
  const {
    diskReserveBytes: _,
    rangeBytesMax: _range,
    stallLimitMs: __,
    slowRequestMs: ___,
    keyIndexBytes,
    ...others
  } = limits;
  const { leaderZone, ...timings } = raft;
  return resolveReplicaOptions({
    ...others,
    entryBytesMax: Math.max(
      clients?.requestBytesMax ?? 0,
      DEFAULT_OPERATION_LIMITS.requestBytesMax,
    ),
    keyIndex: { ...KEY_INDEX_LIMITS, loadedBytesMax: keyIndexBytesMax(keyIndexBytes) },
    raft: resolveRaftOptions(timings),
    compaction,
    healing: { ...healing, leaderZone },
  });
}

/** Translates the settings of a cluster file for the services. */
export function serviceOptions({ limits, clients }: ClusterConfig): ServiceOptions {
  const progressMs = clients?.watchProgressMs;
  return {
    slowRequestMs: limits.slowRequestMs,
    operationLimits: { ...DEFAULT_OPERATION_LIMITS, ...clients },
    watchLimits: progressMs ? { progressMs } : {},
    replyBytesMax: Math.min(limits.rangeBytesMax, REPLY_BYTES_MAX),
  };
}

/**
 * The key index gets at most this share of the node's memory, so that a small container does not
 * run out of it.
 */
const KEY_INDEX_SHARE_MAX = 0.25;

/** The limit of the key index for the value of `limits.keyIndexBytes`. */
export function keyIndexBytesMax(configured: number, memoryBytes: number = nodeMemory()): number {
  return Math.min(configured, Math.floor(KEY_INDEX_SHARE_MAX * memoryBytes));
}

/**
 * Without a limit, `constrainedMemory` returns 0, `undefined` or a huge number, depending on the
 * system.
 */
function nodeMemory(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
}
