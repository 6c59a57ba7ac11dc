import { readFileSync } from "node:fs";

/** Reads `name: hex` lines of a golden file; `#` starts a comment. */
export function readGolden(file: URL): ReadonlyMap<string, string> {
  const text = readFileSync(file, "utf8");
  const lines = text.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
  return new Map(
    lines.map((line) => {
      const [name, hex] = line.split(": ");
      if (name === undefined || hex === undefined) throw new Error(`${file}: cannot read ${line}`);
      return [name, hex];
    }),
  );
}
