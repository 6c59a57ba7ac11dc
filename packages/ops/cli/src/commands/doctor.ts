import { countOf } from "@holdfast/base";
import type { Finding } from "@holdfast/health";
import { findingsOf, lastCorruptionCheck } from "@holdfast/health";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../global-options.ts";
import { resolveDocPaths } from "../locations.ts";
import { printable } from "../output/printable.ts";
import { withLargestPrefixes } from "../status/largest-prefix.ts";
import { observe } from "../status/observe.ts";
import { reliableEndpoints } from "../status/query-cluster.ts";
import { type Terminal, write } from "../terminal.ts";

export interface DoctorOptions extends GlobalOptions {
  readonly json?: boolean | undefined;
  readonly strict?: boolean | undefined;
}

/**
 * Prints what an operator should act on, with the cause and the next step.
 *
 * @returns the exit status: 5 if there is an error, or with `--strict` any finding
 */
export async function doctor(terminal: Terminal, options: DoctorOptions): Promise<number> {
  const timeoutMs = timeoutOf(options);
  const observation = await observe(endpointsOf(options, terminal), timeoutMs, options.keyspace);
  const endpoints = reliableEndpoints(observation.nodes.map(({ status }) => status));
  const measureMs = options.timeout === undefined ? undefined : timeoutMs;
  const findings = await withLargestPrefixes(findingsOf(observation), endpoints, measureMs);
  const isJson = options.json === true || options.output === "json";
  const checkedAt = lastCorruptionCheck(observation);
  const text = isJson
    ? JSON.stringify({ findings, lastCorruptionCheck: checkedAt })
    : `${formatted(terminal, findings)}\n\nlast complete corruption check: ${checkedAt ?? "none known"}`;
  await write(terminal.out, `${text}\n`);
  const hasFailed = findings.some(
    ({ severity }) => severity === "error" || options.strict === true,
  );
  return hasFailed ? EXIT.unhealthy : EXIT.ok;
}

function formatted({ colours }: Terminal, findings: readonly Finding[]): string {
  if (findings.length === 0) return colours.green("no findings");
  const shown = findings.map(({ severity, problem, cause, next, queue }) => {
    // The name of a queue may look like the path of a document.
    const colour = severity === "error" ? colours.red : colours.yellow;
    return `${colour(`${severity}: ${printable(problem)}`)}\n  cause: ${printable(cause)}\n  next: ${printable(queue ? next : resolveDocPaths(next))}`;
  });
  return [countOf(findings.length, "finding"), ...shown].join("\n\n");
}
