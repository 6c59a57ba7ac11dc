import { promptLine, type Terminal } from "./terminal.ts";
import { UsageError } from "./usage-error.ts";

/**
 * Lets the user confirm a deletion by typing the name of what it affects.
 *
 * @throws UsageError if the name differs, or if there is no terminal
 */
export async function confirmByName(
  terminal: Terminal,
  name: string,
  effect: string,
): Promise<void> {
  if (terminal.input.isTTY !== true) throw new UsageError(`${effect}: confirm it with --yes`);
  if ((await promptLine(terminal, `${effect}\nType its name to confirm`))?.trim() !== name)
    throw new UsageError("the name does not match: nothing was changed");
}
