import type { EndpointStatus, SnapshotTransferReport } from "@holdfast/client";

/**
 * Returns the snapshot transfers that the nodes report, each once, by receiver and keyspace. One
 * end is enough, because the other may be unreachable from here or too old to report it.
 */
export function snapshotTransfers(
  nodes: readonly EndpointStatus[],
): readonly SnapshotTransferReport[] {
  // The sender also counts bytes that have not arrived, so the lower count replaces the higher.
  // One end may not know yet that the snapshot does not fit.
  const reports = nodes
    .flatMap((node) => (node.kind === "up" ? (node.description?.snapshotTransfers ?? []) : []))
    .toSorted((a, b) => b.bytes - a.bytes || (a.missingBytes ?? 0) - (b.missingBytes ?? 0));
  return [...new Map(reports.map((one) => [transferKey(one), one])).values()].sort((a, b) =>
    transferKey(a).localeCompare(transferKey(b)),
  );
}

/** Identifies a transfer: a replica receives one snapshot at a time. */
export function transferKey({ receiver, keyspace }: SnapshotTransferReport): string {
  return `${receiver} ${keyspace}`;
}

/** Returns the transfer to the node `name` for the keyspace whose status `nodes` have reported. */
export function transferTo(
  name: string,
  nodes: readonly EndpointStatus[],
): SnapshotTransferReport | undefined {
  const [shown = "default"] = nodes.flatMap(
    (node) => (node.kind === "up" && node.description?.keyspace) || [],
  );
  return snapshotTransfers(nodes).find((one) => one.receiver === name && one.keyspace === shown);
}
