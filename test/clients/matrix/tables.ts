import { CELLS, SECONDS } from "./cells.ts";
import type { Endpoints, Outcome } from "./client-log.ts";
import type { CellResult } from "./judge-cell.ts";
import { LIBRARIES, type Library, STREAMS } from "./libraries.ts";
import { type Pair, regressionsOf } from "./verdict.ts";

const LETTERS = { busy: "B", quiet: "Q", lease: "K", lock: "L", observer: "O" } as const;
const LEGEND = `Each entry is Holdfast / etcd: the number of failed puts, and a letter for each stream that ended or stalled.
B is the busy watch, Q the quiet watch, K the lease's keep-alive, L the lock waiter, and O the election observer.
Bold entries are worse than on etcd. The SDK is compared with \`clientv3\` on etcd.`;

/** Returns Markdown: the totals of all clients, and a table for each. */
export function formatTables(results: readonly CellResult[]): string {
  const pairs = results.flatMap((result) => result.pairs);
  const libraries = LIBRARIES.filter(({ name }) => pairs.some((one) => isOf(one, name)));
  const tables = libraries.map((one) => `### ${one.title}\n\n${cellTable(one, results)}`);
  const repeated = results.filter(({ runs }) => runs.length > 1).map(({ cell }) => cell);
  const note = `Cells that were repeated because of failed puts: ${repeated.join(", ") || "none"}.`;
  return `${[totalsTable(libraries, pairs), LEGEND, note, ...tables].join("\n\n")}\n`;
}

function totalsTable(libraries: readonly Library[], pairs: readonly Pair[]): string {
  const counts: readonly ((outcome: Outcome) => number)[] = [
    ({ failedPuts }) => failedPuts.length,
    ({ lost }) => Object.keys(lost).filter((stream) => stream !== "lease").length,
    ({ lost }) => Number("lease" in lost),
  ];
  const rows = libraries.flatMap((library) =>
    endpointsOf(library).map((endpoints) => {
      const own = pairs.filter((pair) => isOf(pair, library.name, endpoints));
      const totals = counts.map((count) =>
        (["holdfast", "etcd"] as const)
          .map((store) => own.reduce((sum, pair) => sum + count(pair[store]), 0))
          .join(" / "),
      );
      const worse = own.filter((pair) => regressionsOf(pair).length > 0);
      return [library.title, endpoints, ...totals, `${worse.length} of ${own.length}`];
    }),
  );
  const titles = ["failed puts (Holdfast / etcd)", "ended streams", "lost leases", "worse cells"];
  return table(["client", "endpoints", ...titles], rows);
}

function cellTable(library: Library, results: readonly CellResult[]): string {
  const columns = endpointsOf(library).flatMap((endpoints) =>
    SECONDS.map((seconds) => ({ endpoints, seconds })),
  );
  const ran = CELLS.flatMap((cell) => {
    const result = results.find((one) => one.cell === cell.name);
    const row = cell.fault.name + (cell.fault.roles.length > 1 ? `, ${cell.role}` : "");
    return result === undefined ? [] : [{ row, seconds: cell.seconds, pairs: result.pairs }];
  });
  const rows = [...new Set(ran.map(({ row }) => row))].map((row) => [
    row.replaceAll("-", " "),
    ...columns.map(({ endpoints, seconds }) => {
      const cell = ran.find((one) => one.row === row && one.seconds === seconds);
      const pair = cell?.pairs.find((one) => isOf(one, library.name, endpoints));
      return pair === undefined ? "" : entry(pair);
    }),
  ]);
  return table(["fault", ...columns.map((one) => `${one.endpoints}, ${one.seconds} s`)], rows);
}

function entry(pair: Pair): string {
  const text = [pair.holdfast, pair.etcd]
    .map(({ failedPuts, lost }) => {
      const letters = STREAMS.filter((stream) => stream in lost).map((stream) => LETTERS[stream]);
      return `${failedPuts.length} ${letters.join("")}`.trim();
    })
    .join(" / ");
  return regressionsOf(pair).length > 0 ? `**${text}**` : text;
}

function endpointsOf({ hasOneEndpoint }: Library): readonly Endpoints[] {
  return hasOneEndpoint ? ["one"] : ["one", "all"];
}

function isOf({ holdfast }: Pair, library: string, endpoints = holdfast.endpoints): boolean {
  return holdfast.library === library && holdfast.endpoints === endpoints;
}

function table(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  return [titles, titles.map(() => "---"), ...rows]
    .map((row) => `| ${row.join(" | ")} |`)
    .join("\n");
}
