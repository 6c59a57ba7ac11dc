import { expect, test } from "vitest";
import { ageNote } from "./get.ts";

test("a serializable read gets a note if its data may be old", () => {
  expect([1, 2000].map(ageNote)).toEqual(["", ""]);
  expect([14_200, undefined].map(ageNote)).toMatchInlineSnapshot(`
    [
      "note: the data may be stale by 14 s: the node has lost contact with the leader
    ",
      "note: the data may be stale: its age is unknown
    ",
    ]
  `);
});
