import type { BackupSummary } from "@holdfast/backup";
import { hexId } from "@holdfast/base";
import type { OutputFormat } from "../global-options.ts";
import { table } from "../output/table.ts";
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

/** Formats the summary of a snapshot file. The JSON has the field names of etcd's `snapshot status`. */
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
