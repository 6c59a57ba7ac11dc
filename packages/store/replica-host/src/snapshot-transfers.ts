import type { TransferProgress } from "@holdfast/base";
import { DEFAULT_KEYSPACE } from "@holdfast/keyspaces";
import type { KeyspaceServices } from "./keyspace-services.ts";

/** A snapshot on its way between two nodes, which are given by name. */
export interface ReportedTransfer extends TransferProgress {
  readonly keyspace: string;
  readonly sender: string;
  readonly receiver: string;
}

/** The first chunk is not paced, so an earlier average would be far too high. */
const RATE_AFTER_SECONDS = 1;

/** Lists the snapshots that a replica is sending or receiving, with their average rates. */
export function snapshotTransfers({
  keyspace,
  replica,
}: KeyspaceServices): readonly ReportedTransfer[] {
  return replica.snapshotProgress().map(({ direction, peer, seconds, ...sizes }) => {
    const self = replica.status().name;
    return {
      keyspace: keyspace?.().name ?? DEFAULT_KEYSPACE,
      sender: direction === "sent" ? self : peer,
      receiver: direction === "sent" ? peer : self,
      ...sizes,
      bytesPerSecond: seconds < RATE_AFTER_SECONDS ? undefined : Math.round(sizes.bytes / seconds),
    };
  });
}
