import {
  ADMISSION_LIMITS,
  RESPONSE_MEMORY_LIMITS,
  SESSION_LIMITS,
  WATCH_LIMITS,
} from "@holdfast/api";
import type { MemoryBudget } from "@holdfast/base/node";
import type { ClusterConfig } from "@holdfast/config";
import { DEFAULT_OPERATION_LIMITS } from "@holdfast/protocol/commands";
import { resolveRaftOptions } from "@holdfast/raft";
import { type ReplicaOptions, resolveReplicaOptions } from "@holdfast/replica";
import type { ServiceOptions } from "@holdfast/replica-host";
import { REPLY_BYTES_MAX } from "@holdfast/state-machine";

/** Translates the settings of a cluster file for the replica. */
export function replicaOptions(config: ClusterConfig, memory: MemoryBudget): ReplicaOptions {
  const { limits, compaction, healing, clients } = config;
  const { snapshotBytesPerSecond, quotaBytes, hashCheckMs, keyIndexBytes } = limits;
  const { leaderZone, ...timings } = config.raft;
  const usual = resolveReplicaOptions({
    snapshotBytesPerSecond,
    quotaBytes,
    hashCheckMs,
    compaction,
    entryBytesMax: Math.max(
      clients?.requestBytesMax ?? 0,
      DEFAULT_OPERATION_LIMITS.requestBytesMax,
    ),
    raft: resolveRaftOptions(timings),
    healing: { ...healing, leaderZone },
  });
  const { raft, state, keyIndex } = usual;
  return {
    ...scaled(usual, memory, "snapshotChunksMax", "resultBytesMax"),
    pendingBytesMax: memory.part("pendingWrites", usual.pendingBytesMax),
    writeBytesMax: memory.part("appliedWrite"),
    heldBytesMax: memory.heldBytesMax,
    raft: {
      ...raft,
      cacheBytesMax: memory.part("logCache", raft.cacheBytesMax),
      inFlightBytesMax: memory.part("entriesInFlight", raft.inFlightBytesMax),
      uncommittedBytesMax: memory.part("uncommittedEntries", raft.uncommittedBytesMax),
    },
    state: {
      ...scaled(state, memory, "flushBytes"),
      overlayBytesMax: memory.part("overlay", state.overlayBytesMax),
      recentBytesMax: memory.part("recentRows", state.recentBytesMax),
    },
    keyIndex: {
      ...scaled(keyIndex, memory, "valueBytesMax", "changesBytesMax"),
      loadedBytesMax: memory.part("keyIndex", keyIndexBytes),
    },
  };
}

/** Translates the settings of a cluster file for the services. */
export function serviceOptions(
  { limits, clients }: ClusterConfig,
  memory: MemoryBudget,
): ServiceOptions {
  const progressMs = clients?.watchProgressMs;
  return {
    slowRequestMs: limits.slowRequestMs,
    operationLimits: { ...DEFAULT_OPERATION_LIMITS, ...clients },
    watchLimits: {
      ...scaled(WATCH_LIMITS, memory, "recentBytesMax", "keyBytesMax", "streamBytesMax"),
      nodeBytesMax: memory.part("watches", WATCH_LIMITS.nodeBytesMax),
      ...(progressMs && { progressMs }),
    },
    replyBytesMax: Math.min(limits.rangeBytesMax, memory.scaled(REPLY_BYTES_MAX)),
    admissionLimits: {
      ...scaled(ADMISSION_LIMITS, memory, "inFlightMax", "burst", "waitingMax"),
      waitingBytesMax: memory.part("queuedRequests", ADMISSION_LIMITS.waitingBytesMax),
      inFlightBytesMax: memory.part("runningRequests", ADMISSION_LIMITS.inFlightBytesMax),
    },
    answerLimits: {
      ...RESPONSE_MEMORY_LIMITS,
      // The number of such answers at a time does not shrink with the memory.
      smallBytesMax: memory.scaled(memory.scaled(RESPONSE_MEMORY_LIMITS.smallBytesMax)),
      reservedBytesMax: memory.part("readResults", RESPONSE_MEMORY_LIMITS.reservedBytesMax),
    },
    sessionLimits: scaled(SESSION_LIMITS, memory, "answerBytesMax", "bytesMax"),
  };
}

function scaled<Name extends string, Limits extends Readonly<Record<Name, number>>>(
  limits: Limits,
  memory: MemoryBudget,
  ...names: readonly Name[]
): Limits {
  return {
    ...limits,
    ...Object.fromEntries(names.map((name) => [name, memory.scaled(limits[name])])),
  };
}
