import { randomBytes } from "node:crypto";
import type { Holdfast } from "@holdfast/client";

const MIB = 1024 * 1024;
/** More than twice the applied entries that nodes keep in the log (32 MiB). */
const LOG_MIB = 75;

/** The lowest rate that a cluster file can set. */
export const SLOW_SNAPSHOTS: { readonly snapshotBytesPerSecond: number } = {
  snapshotBytesPerSecond: MIB,
};

/**
 * Fills a keyspace so that a new replica needs a snapshot, which takes about `seconds` with
 * {@link SLOW_SNAPSHOTS}.
 */
export async function fillForSnapshot(store: Holdfast, seconds: number): Promise<void> {
  for (let at = 0; at < seconds + LOG_MIB; at++) {
    const put = { kind: "put", key: `large/${at}`, value: randomBytes(MIB) } as const;
    // A branch that is not taken fills only the log, so the snapshot must contain all values.
    await store.txn(at < seconds ? { then: [put] } : { else: [put] }, { timeoutMs: 20_000 });
  }
}
