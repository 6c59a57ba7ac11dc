import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { ETCD_FLAGS, type EtcdFlag } from "./flag-table.ts";

const PAGE = fileURLToPath(new URL("../../../../../docs/reference/etcd-flags.md", import.meta.url));

const code = (texts: readonly string[]) => texts.map((text) => `\`${text}\``).join(", ");
const row = (...cells: string[]) =>
  `|${cells.map((cell) => (cell ? ` ${cell} ` : " ")).join("|")}|\n`;
const head = (...cells: string[]) => row(...cells) + row(...cells.map(() => "---"));

function byReason(wanted: EtcdFlag["use"]): string {
  const flags = ETCD_FLAGS.filter(({ use }) => use === wanted);
  const rows = [...new Set(flags.map(({ note }) => note))].map((reason) =>
    row(code(flags.filter(({ note }) => note === reason).map(({ name }) => `--${name}`)), reason),
  );
  return head("flags", "why") + rows.join("");
}

test("the reference page has the table of flags; vitest --update writes it", async () => {
  const [introduction] = (await readFile(PAGE, "utf8")).split("## Mapped");
  const mapped = ETCD_FLAGS.filter(({ use }) => use === "mapped").map(
    ({ name, note, fields = [], default: value }) =>
      row(
        code([`--${name}`]),
        code(value ? [value] : []),
        note.replace(/--[\w-]+/g, "`$&`"),
        code(fields).replace(".0.", "[]."),
      ),
  );

  await expect(`${introduction}## Mapped

${head("flag", "default", "meaning", "in a cluster file")}${mapped.join("")}
## Accepted but ignored

${byReason("no effect")}
## Rejected

${byReason("rejected")}`).toMatchFileSnapshot(PAGE);
});
