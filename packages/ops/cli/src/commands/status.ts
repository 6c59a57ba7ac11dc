import { transferText } from "@holdfast/base";
import type { EndpointStatus } from "@holdfast/client";
import { clusterVerdict, snapshotTransfers, type Verdict } from "@holdfast/health";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../global-options.ts";
import { statusJson } from "../output/etcd-json.ts";
import { showResult } from "../output/show-result.ts";
import { table } from "../output/table.ts";
import { keyspaceSection } from "../status/keyspace-status.ts";
import { queryCluster } from "../status/query-cluster.ts";
import { STATUS_HEAD, sortedByName, statusRow } from "../status/status-row.ts";
import type { Terminal } from "../terminal.ts";

/**
 * Prints what the cluster can lose, then the status of each node, snapshot transfer and named
 * keyspace.
 *
 * @returns the exit status: 4 if a keyspace accepts no writes
 */
export async function status(terminal: Terminal, options: GlobalOptions): Promise<number> {
  const timeoutMs = timeoutOf(options);
  const view = await queryCluster(endpointsOf(options, terminal), timeoutMs);
  const { known } = view;
  const nodes = sortedByName(view.nodes, known);
  const verdict = clusterVerdict(view);
  const rows = nodes.map((node) => statusRow(node, nodes, known));

  const text =
    formatted(terminal, verdict, rows) +
    transferSection(terminal, nodes) +
    keyspaceSection(terminal, view);
  await showResult(terminal, options, nodes.map(statusJson), text);
  return verdict.state === "bad" ? EXIT.unavailable : EXIT.ok;
}

function formatted(
  terminal: Terminal,
  verdict: Verdict,
  rows: readonly (readonly string[])[],
): string {
  const { colours } = terminal;
  const colour = { good: colours.green, degraded: colours.yellow, bad: colours.red }[verdict.state];
  return `${colour(verdict.sentence)}\n\n${statusTable(terminal, rows)}`;
}

/** Formats the snapshot transfers after an empty line. Returns no text if there are none. */
function transferSection(terminal: Terminal, nodes: readonly EndpointStatus[]): string {
  const rows = snapshotTransfers(nodes).map((transfer) => [
    transfer.receiver,
    transfer.sender,
    transfer.keyspace,
    transferText(transfer),
  ]);
  if (rows.length === 0) return "";
  return `\n${table(terminal, ["SNAPSHOT TO", "FROM", "KEYSPACE", "PROGRESS"], rows)}`;
}

/** Shows the column for zones only if the cluster file has zones. */
function statusTable(terminal: Terminal, rows: readonly (readonly string[])[]): string {
  const zone = STATUS_HEAD.indexOf("ZONE");
  const hasZones = rows.some((row) => row[zone] !== "-");
  const shown = (row: readonly string[]): readonly string[] =>
    hasZones ? row : row.toSpliced(zone, 1);
  return table(terminal, shown(STATUS_HEAD), rows.map(shown));
}
