import type { ReplicaOptions } from "@holdfast/replica";
import { ITEM_BYTES } from "@holdfast/state-machine";
import type { Dice } from "../dice.ts";
import type { Plan } from "./plan.ts";

const KIB = 1024;
/** The free space that puts must leave on a small disk. */
export const RESERVE_BYTES: number = 32 * KIB;
const SEGMENT_BYTES = 64 * KIB;
/** The log of a replica without data has at most this many segments, with its spares. */
const SEGMENTS_MAX = 6;
/** How the budgets of the machines differ. */
const MEMORY_FACTORS = [16, 1, 4, 2, 8];

/** The memory of a machine, in the proportions of the smallest real budget. */
export function memoryOf(slot: number, { writeBytes, nodes }: Plan): Partial<ReplicaOptions> {
  if (writeBytes === 0) return {};
  const factor = nodes === 1 ? 1 : (MEMORY_FACTORS[slot % MEMORY_FACTORS.length] ?? 1);
  const writeBytesMax = factor * writeBytes;
  return {
    writeBytesMax,
    heldBytesMax: 3 * writeBytesMax,
    // Like a real entry, it must fit into a segment.
    entryBytesMax: SEGMENT_BYTES / 2,
  };
}

/** Gives a plan small and unequal memory budgets, and small disks. Its members do not change. */
export function withLimits(plan: Plan, dice: Dice): Plan {
  const keyspaces = dice.pick([0, 0, 2]);
  const dataBytes = dice.between(150, 400) * KIB;
  const logBytes = (1 + keyspaces) * SEGMENTS_MAX * SEGMENT_BYTES;
  const { raft, faults, workload, backup } = plan;
  const heartbeatMs = Math.floor(raft.electionTimeoutMs / 4);
  return {
    ...plan,
    ...{ keyspaces, standbys: 0, spares: 0, hasLeaderZone: false, addsFormats: false },
    nodes: keyspaces > 0 ? 3 : dice.pick([1, 3, 3, 3, 5]),
    writeBytes: (1 + keyspaces) * dice.between(30, 60) * ITEM_BYTES,
    // The margin above the reserve is a quarter of the volume.
    diskBytes: Math.ceil(((logBytes + dataBytes + RESERVE_BYTES) * 4) / 3),
    segmentBytes: SEGMENT_BYTES,
    inFlightMax: 100,
    raft: { ...raft, heartbeatMs, trailingBytes: 20_000, retainBytesMax: 80_000 },
    backup: { ...backup, isOn: false },
    faults: {
      ...faults,
      ...{ membership: undefined, build: undefined, absence: undefined, pauseHealing: undefined },
      ...{ damage: undefined, goBack: undefined, backupTarget: undefined },
    },
    workload: {
      ...workload,
      ...{ clients: 0, etcdClients: 1, leaseClients: 0, lockClients: 0, bankClients: 0 },
      ...{ watchClients: 0, users: 0, valueBytesMax: 10 },
    },
  };
}
