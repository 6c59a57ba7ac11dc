import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { newCommandRunner } from "./commands.ts";
import { parseScenario, reprintScenario } from "./scenario-text.ts";

const here = fileURLToPath(new URL(".", import.meta.url));
const folders = readdirSync(here, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => join(here, name))
  .sort();

describe.each(folders.map((folder) => [basename(folder), folder]))("%s", (_, folder) => {
  const names = readdirSync(folder).filter((name) => name.endsWith(".txt"));
  for (const name of names.sort()) {
    const path = join(folder, name);
    const text = readFileSync(path, "utf8");
    const reprint = () => reprintScenario(parseScenario(text), newCommandRunner());
    // The file describes behaviour that is not implemented yet. Remove its first line once it is.
    if (text.startsWith("# NOT YET SO")) test.fails(name, () => expect(reprint()).toBe(text));
    else test(name, () => expect(reprint()).toMatchFileSnapshot(path));
  }
});
