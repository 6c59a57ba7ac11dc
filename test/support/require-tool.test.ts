import { expect, test } from "vitest";
import { requireTool } from "./require-tool.ts";

function notes(): { readonly all: string[]; skip(note?: string): void } {
  const all: string[] = [];
  return { all, skip: (note) => void all.push(note ?? "") };
}

test("a missing tool skips the test and prints how to install it", () => {
  const skipped = notes();

  requireTool("no-such-tool", skipped);

  expect(skipped.all).toEqual(["needs no-such-tool: install no-such-tool"]);
});

test("an installed tool does not skip the test", () => {
  const skipped = notes();

  requireTool("node", skipped);

  expect(skipped.all).toEqual([]);
});
