import { EXIT } from "../exit-codes.ts";
import { endpointsOf, type GivenGlobals, timeoutOf } from "../global-options.ts";
import { askCluster } from "../status/ask-cluster.ts";
import { clusterTolerance, clusterVerdict, countOf, lossesOf } from "../status/cluster-verdict.ts";
import { keyspaceSection, keyspaceTolerance, toleranceTable } from "../status/keyspace-status.ts";
import { type Terminal, write } from "../terminal.ts";

/**
 * Prints what may fail before writes stop.
 *
 * @returns the exit status: 4 if the cluster accepts no writes
 */
export async function tolerance(terminal: Terminal, options: GivenGlobals): Promise<number> {
  const view = await askCluster(endpointsOf(options, terminal), timeoutOf(options));
  const { sentence, acceptsWrites } = clusterVerdict(view);
  const found = clusterTolerance(view);
  const { colours } = terminal;
  const listed = (names: readonly string[]): string => names.join(", ") || "none";
  const rows = [
    ["can lose now", lossesOf({ ...found, criticalNodes: [] })],
    ...(found.standbys.length === 0
      ? []
      : [["after healing", `${countOf(found.nodesAfterHealing, "node")}, one after the other`]]),
    ["standby nodes", listed(found.standbys)],
    ["critical nodes", listed(found.criticalNodes)],
  ];
  const lines = acceptsWrites
    ? rows.map(([what = "", value = ""]) => `${colours.dim(what.padEnd(15))} ${value}`)
    : [colours.red(sentence)];
  const warnings = found.warnings.map((warning) => colours.yellow(`warning: ${warning}`));
  const keyspaces = view.placement?.keyspaces.map((keyspace) => ({
    name: keyspace.name,
    ...keyspaceTolerance(keyspace),
  }));
  const text =
    options.output === "json"
      ? JSON.stringify({ acceptsWrites, verdict: sentence, ...found, keyspaces })
      : [...lines, ...warnings, keyspaceSection(terminal, view, toleranceTable)]
          .join("\n")
          .trimEnd();
  await write(terminal.out, `${text}\n`);
  return acceptsWrites ? EXIT.ok : EXIT.unavailable;
}
