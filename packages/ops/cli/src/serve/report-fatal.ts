import { describeFailure, failureFields } from "../describe-failure.ts";
import { type Terminal, write } from "../terminal.ts";

/** What is known about the node whose process ends. */
export interface StoppingNode {
  /** The node's name; `undefined` if the command line has none. */
  readonly node: string | undefined;
  readonly logLevel?: string | undefined;
}

/**
 * Reports why `holdfast serve` ends: as a line of the log on standard output, or as text on
 * standard error if standard output is a terminal or the node keeps no log.
 */
export function reportFatal(
  terminal: Terminal,
  failure: unknown,
  { node, logLevel }: StoppingNode,
): Promise<void> {
  if (terminal.isInteractive || logLevel === "silent") {
    return write(terminal.err, describeFailure(failure));
  }
  const { message, ...fields } = failureFields(failure);
  const line = { level: "error", time: new Date().toISOString(), node, ...fields, msg: message };
  return write(terminal.out, `${JSON.stringify(line)}\n`);
}
