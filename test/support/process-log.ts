import { inspect } from "node:util";
import { eventually, type LogLine, STARTS_WITHIN_MS, type Subprocess } from "@holdfast/testkit";
import { expect } from "vitest";

/** The complete JSON lines of a log that have these fields. The values may be Vitest's matchers. */
export function linesWith(log: string, fields: LogLine): LogLine[] {
  const lines = log.match(/^\{.*\}(?=\n)/gm) ?? [];
  const wanted = expect.objectContaining(fields);
  return lines.map((line) => JSON.parse(line)).filter((line) => wanted.asymmetricMatch(line));
}

/** Like `NodeProcess.untilLogged`, for a node that a test has started with a command. */
export function untilLogged(node: Subprocess, fields: LogLine): Promise<LogLine> {
  return eventually(() => linesWith(`${node.stdout}\n${node.stderr}`, fields)[0], {
    within: STARTS_WITHIN_MS,
    what: `${inspect(fields)} in the log of ${node.name}`,
  });
}
