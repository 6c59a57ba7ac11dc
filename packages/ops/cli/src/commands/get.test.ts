import { expect, test } from "vitest";
import { ageNote } from "./get.ts";

test.each([
  { age: 1, says: /^$/ },
  { age: 2000, says: /^$/ },
  { age: 14_200, says: /may be stale by 14 s/ },
  { age: undefined, says: /its age is unknown/ },
])("a serializable read whose data may be $age ms old", ({ age, says }) => {
  expect(ageNote(age)).toMatch(says);
});
