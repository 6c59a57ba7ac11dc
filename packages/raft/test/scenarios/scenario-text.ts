/** A part of a scenario file: a comment or empty line, or a block of commands. */
export type Part =
  | { readonly kind: "prose"; readonly line: string }
  | { readonly kind: "block"; readonly commands: readonly string[] };

const RULE = "----";
const SHOWN_AT_FAILURE = 40;

/**
 * Parses a scenario. `#` lines are comments. A block has one or more commands, a line of four
 * dashes, and their output up to an empty line. Without output there are no dashes.
 */
export function parseScenario(text: string): readonly Part[] {
  const parts: Part[] = [];
  let block: string[] = [];
  const close = () => {
    const rule = block.indexOf(RULE);
    const commands = rule < 0 ? block : block.slice(0, rule);
    if (commands.length > 0) parts.push({ kind: "block", commands });
    block = [];
  };
  for (const line of text.trimEnd().split("\n")) {
    const isProse = line === "" || (line.startsWith("#") && !block.includes(RULE));
    if (!isProse) {
      block.push(line);
      continue;
    }
    close();
    parts.push({ kind: "prose", line });
  }
  close();
  return parts;
}

/**
 * Runs the commands and returns the file with their current output. Errors include the last lines
 * before them.
 */
export function reprintScenario(
  parts: readonly Part[],
  run: (command: string) => readonly string[],
): string {
  const lines: string[] = [];
  try {
    for (const part of parts) {
      if (part.kind === "prose") lines.push(part.line);
      else reprintBlock(part.commands, run, lines);
    }
  } catch (error) {
    const before = lines.slice(-SHOWN_AT_FAILURE).join("\n");
    throw new Error(`${(error as Error).message}\n\nafter:\n${before}`, { cause: error });
  }
  return `${lines.join("\n")}\n`;
}

function reprintBlock(
  commands: readonly string[],
  run: (command: string) => readonly string[],
  lines: string[],
): void {
  const rule = lines.push(...commands);
  for (const command of commands) lines.push(...run(command));
  if (lines.length > rule) lines.splice(rule, 0, RULE);
}
