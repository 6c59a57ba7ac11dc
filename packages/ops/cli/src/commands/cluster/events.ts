import type { ClusterEvent } from "@holdfast/health";
import { EXIT } from "../../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../../global-options.ts";
import { printable } from "../../output/printable.ts";
import { requestEvents } from "../../request-events.ts";
import { listenForStopSignal } from "../../stop-signals.ts";
import { type Terminal, write } from "../../terminal.ts";
import { UsageError } from "../../usage-error.ts";

export interface EventsOptions extends GlobalOptions {
  readonly since?: string | undefined;
  readonly node?: string | undefined;
  readonly follow?: boolean | undefined;
  readonly json?: boolean | undefined;
}

/** The interval at which `--follow` asks for new events, in ms. */
const FOLLOW_MS = 1_000;

/** Prints the events of all nodes, the oldest first. */
export async function events(terminal: Terminal, options: EventsOptions): Promise<number> {
  const { since, node, follow, output } = options;
  const query = new URLSearchParams({ since: String(startOf(since, Date.now())) });
  if (node !== undefined) query.set("node", node);
  const endpoints = endpointsOf(options, terminal);
  const isJson = options.json === true || output === "json";
  const printed = new Set<string>();
  let isFirst = true;
  using stop = listenForStopSignal();
  do {
    const found = await requestEvents(endpoints, query, timeoutOf(options)).catch(
      (failure: unknown) => {
        if (isFirst) throw failure;
        // The next request may reach a node again.
        return [];
      },
    );
    isFirst = false;
    // A node may get an old event of another node late, so the time of the last one is no mark.
    const next = found.filter((event) => !printed.has(idOf(event)));
    for (const event of next) printed.add(idOf(event));
    const lines = next.map((event) => (isJson ? JSON.stringify(event) : lineOf(terminal, event)));
    await write(terminal.out, lines.map((line) => `${line}\n`).join(""));
    if (printed.size === 0 && !isJson && !follow) await write(terminal.err, "no events\n");
  } while (follow && !(await stop.within(FOLLOW_MS)));
  return EXIT.ok;
}

function idOf({ node, number }: ClusterEvent): string {
  return `${number} ${node}`;
}

function lineOf({ colours }: Terminal, { time, node, severity, kind, text }: ClusterEvent): string {
  const colour = severity === "error" ? colours.red : colours.yellow;
  const shown = printable(text);
  return `${colours.dim(time)}  ${printable(node).padEnd(8)} ${printable(kind).padEnd(15)} ${severity === "info" ? shown : colour(shown)}`;
}

const UNITS_MS: Readonly<Record<string, number>> = {
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

/** Returns the time that `--since` names, in ms since 1970. */
function startOf(since: string | undefined, now: number): number {
  if (since === undefined) return 0;
  const [, amount, unit = ""] = /^(\d{1,9})([smhd])$/.exec(since) ?? [];
  // `Date.parse` alone would read "2" as a day in 2001.
  const date = /^\d{4}-\d\d-\d\d/.test(since) ? Date.parse(since) : Number.NaN;
  const start = amount === undefined ? date : now - Number(amount) * (UNITS_MS[unit] ?? 0);
  if (!Number.isNaN(start)) return Math.max(0, start);
  throw new UsageError(
    `--since expects a duration such as 30m, 2h or 7d, or a date such as 2026-01-31T12:00Z, found "${since}"`,
  );
}
