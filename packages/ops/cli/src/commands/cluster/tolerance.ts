import { countOf } from "@holdfast/base";
import {
  clusterTolerance,
  clusterVerdict,
  keyspaceTolerance,
  lossesOf,
  safetyOf,
  withKeyspaces,
} from "@holdfast/health";
import { EXIT } from "../../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../../global-options.ts";
import { showResult } from "../../output/show-result.ts";
import { keyspaceSection, toleranceTable } from "../../status/keyspace-status.ts";
import { queryCluster } from "../../status/query-cluster.ts";
import type { Terminal } from "../../terminal.ts";

/**
 * Prints what may fail before writes stop.
 *
 * @returns the exit status: 4 if a keyspace accepts no writes
 */
export async function tolerance(terminal: Terminal, options: GlobalOptions): Promise<number> {
  const view = await queryCluster(endpointsOf(options, terminal), timeoutOf(options));
  const { sentence, acceptsWrites, state } = clusterVerdict(view);
  const found = withKeyspaces(clusterTolerance(view), view.placement);
  const safety = safetyOf(view);
  const neededDisks = safety.nodes.filter((node) => safety.of(node).diskNeededBy.length > 0);
  const { colours } = terminal;
  const listed = (names: readonly string[]): string => names.join(", ") || "none";
  const rows = [
    ["can lose now", lossesOf({ ...found, criticalNodes: [] })],
    ...(found.standbys.length === 0
      ? []
      : [["after healing", `${countOf(found.nodesAfterHealing, "node")}, one at a time`]]),
    ["standby nodes", listed(found.standbys)],
    ["critical nodes", listed(found.criticalNodes)],
  ];
  const lines =
    state !== "bad"
      ? rows.map(([what = "", value = ""]) => `${colours.dim(what.padEnd(15))} ${value}`)
      : [colours.red(sentence), `keep the directories of ${listed(neededDisks)}`];
  const warnings = found.warnings.map((warning) => colours.yellow(`warning: ${warning}`));
  const keyspaces = view.placement?.keyspaces.map((keyspace) => ({
    name: keyspace.name,
    ...keyspaceTolerance(keyspace),
  }));
  const json = { acceptsWrites, verdict: sentence, ...found, neededDisks, keyspaces };
  const text = [...lines, ...warnings, keyspaceSection(terminal, view, toleranceTable)].join("\n");
  await showResult(terminal, options, json, `${text.trimEnd()}\n`);
  return state === "bad" ? EXIT.unavailable : EXIT.ok;
}
