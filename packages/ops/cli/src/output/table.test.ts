import { expect, test } from "vitest";
import { markedColours, processTerminal } from "../terminal.ts";
import { table } from "./table.ts";

test("a table of several blocks has its head once, and each row", () => {
  const names = Array.from({ length: 1002 }, (_, at) => `q${at}`);
  const terminal = { ...processTerminal(), colours: markedColours(false) };

  const text = table(
    terminal,
    ["JOBS", "NAME"],
    names.map((name) => ["1", name]),
  );

  expect(text).toBe(`JOBS  NAME\n${names.map((name) => `1     ${name}\n`).join("")}`);
});
