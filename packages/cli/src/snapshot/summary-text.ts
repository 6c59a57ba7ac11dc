import type { BackupSummary } from "@holdfast/backup";
import { hexId } from "@holdfast/base";
import type { OutputFormat } from "../global-options.ts";
import { table } from "../output/table.ts";
import { countOf } from "../status/cluster-verdict.ts";
import type { Terminal } from "../terminal.ts";

const HEAD: readonly string[] = [
  "FILE",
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
  summary: BackupSummary & { readonly file: string },
  output: OutputFormat | undefined,
): string {
  const { file, crc, revision, compactRevision, keys, fileBytes, clusterId, memberId } = summary;
  if (output === "json") {
    const json = {
      hash: crc,
      revision,
      totalKey: keys,
      totalSize: fileBytes,
      compactRevision,
      raftIndex: summary.appliedIndex,
      raftTerm: summary.appliedTerm,
      clusterId,
      memberId,
    };
    return `${JSON.stringify(json)}\n`;
  }
  const row = [
    file,
    crc.toString(16).padStart(8, "0"),
    String(revision),
    compactRevision < 0 ? "-" : String(compactRevision),
    String(keys),
    `${fileBytes} B`,
    hexId(clusterId),
    hexId(memberId),
  ];
  return table(terminal, HEAD, [row]);
}

/** Says that a snapshot file is not the whole cluster. Returns an empty text if it is. */
export function otherKeyspacesWarning({ otherKeyspaces }: BackupSummary): string {
  if (otherKeyspaces === 0) return "";
  return `warning: this snapshot has only the keyspace default, and lacks ${countOf(otherKeyspaces, "named keyspace")}: save and restore each with --keyspace NAME\n`;
}
