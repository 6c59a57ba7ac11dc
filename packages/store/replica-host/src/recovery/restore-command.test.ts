import { expect, test } from "vitest";
import { restoreCommand } from "./restore-command.ts";

test("the command selects only the lost writes, and quotes an apostrophe in its target", () => {
  const lost = { target: "file:///ann's", keyspace: "shop", history: "1f", after: 5, revision: 9 };

  expect(restoreCommand(lost)).toBe(
    String.raw`holdfast backup restore-keys 'file:///ann'\''s' --keyspace shop --cluster 1f --revision 9 --lost-after 5 --prefix '' --yes --dry-run`,
  );
});
