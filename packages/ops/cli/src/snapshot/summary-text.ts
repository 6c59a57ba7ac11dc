import type { SnapshotFileIndex, SnapshotSummary } from "@holdfast/backup";
import { byteCount, countOf, hexId } from "@holdfast/base";
import type { OutputFormat } from "../global-options.ts";
import { table } from "../output/table.ts";
import type { Terminal } from "../terminal.ts";

const HEAD: readonly string[] = [
  "HASH",
  "REVISION",
  "COMPACT REVISION",
  "TOTAL KEYS",
  "TOTAL SIZE",
  "CLUSTER ID",
  "MEMBER ID",
];

/**
 * Formats the summary of a snapshot file. The JSON has the field names of etcd's `snapshot status`.
 */
export function summaryText(
  terminal: Terminal,
  summary: SnapshotSummary & { readonly file: string },
  output: OutputFormat | undefined,
): string {
  if (output === "json") return `${JSON.stringify(jsonOf(summary))}\n`;
  return table(terminal, ["FILE", ...HEAD], [[summary.file, ...rowOf(summary)]]);
}

type Snapshot = SnapshotSummary & { readonly keyspace: string | undefined };

/** The content of a file with one or more snapshots. */
export interface CheckedFile {
  readonly index: SnapshotFileIndex | undefined;
  readonly snapshots: readonly [Snapshot, ...Snapshot[]];
}

/** Like {@link summaryText}, with a row for each keyspace. */
export function fileText(
  terminal: Terminal,
  file: string,
  { index, snapshots }: CheckedFile,
  output: OutputFormat | undefined,
): string {
  if (index === undefined) return summaryText(terminal, { ...snapshots[0], file }, output);
  const keyspaces = snapshots.map((each) => ({ name: each.keyspace, ...jsonOf(each) }));
  if (output === "json") return `${JSON.stringify({ ...jsonOf(snapshots[0]), keyspaces })}\n`;
  return table(
    terminal,
    ["KEYSPACE", ...HEAD],
    snapshots.map((each) => [each.keyspace ?? "", ...rowOf(each)]),
  );
}

/** Says which keyspaces of its cluster a snapshot of `default` lacks; `undefined` for none. */
export function missingKeyspaces({ index, snapshots }: CheckedFile): string | undefined {
  const listed = index?.keyspaces.map(({ name }) => name) ?? [];
  const names = listed.filter((name) => snapshots.every(({ keyspace }) => keyspace !== name));
  const count = names.length + Math.max(0, snapshots[0].otherKeyspaces - listed.length);
  if (count === 0) return undefined;
  return `${countOf(count, "named keyspace")}${names.length === 0 ? "" : ` (${names.join(", ")})`}`;
}

function jsonOf(summary: SnapshotSummary): object {
  return {
    hash: summary.crc,
    revision: summary.revision,
    totalKey: summary.keys,
    totalSize: summary.fileBytes,
    compactRevision: summary.compactRevision,
    raftIndex: summary.appliedIndex,
    raftTerm: summary.appliedTerm,
    clusterId: summary.clusterId,
    memberId: summary.memberId,
  };
}

function rowOf(summary: SnapshotSummary): readonly string[] {
  const { crc, revision, compactRevision, keys, fileBytes, clusterId, memberId } = summary;
  return [
    crc.toString(16).padStart(8, "0"),
    String(revision),
    compactRevision < 0 ? "-" : String(compactRevision),
    String(keys),
    byteCount(fileBytes),
    hexId(clusterId),
    hexId(memberId),
  ];
}
