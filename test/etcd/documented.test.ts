import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { KNOWN_DIFFERENCES } from "./responses/known-differences.ts";

const PAGE = new URL("../../docs/reference/compatibility.md", import.meta.url);

test("docs/reference/compatibility.md lists exactly the known differences", async () => {
  const page = await readFile(PAGE, "utf8");

  const table = /^\| where \|[\s\S]*?(?=\n\n|\n$)/m.exec(page)?.[0];

  expect(table).toBe(differenceRows());
});

/** Returns the rows of the table in docs/reference/compatibility.md. */
function differenceRows(): string {
  const rows = KNOWN_DIFFERENCES.map(
    ({ where, etcd, holdfast, why }) => `| ${where} | ${etcd} | ${holdfast} | ${why} |`,
  );
  return ["| where | etcd | Holdfast | why |", "| --- | --- | --- | --- |", ...rows].join("\n");
}
