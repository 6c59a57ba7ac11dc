import { expect, test } from "vitest";
import { startRevision } from "./start-revision.ts";

const NOW = Date.UTC(2027, 0);

test.each([
  ["a new cluster", 7, NOW],
  ["a cluster that was just restored", startRevision(7, NOW - 1), NOW],
  ["a cluster that was restored with a clock far ahead", startRevision(7, Date.UTC(2030, 0)), NOW],
  ["a cluster, with a clock that was never set,", 7, 5_000],
])(
  "two restores of %s leave room for 200,000 revisions each second between them",
  (_, highest, now) => {
    expect(startRevision(highest, now)).toBeGreaterThan(highest);
    expect(startRevision(highest, now + 1_000) - startRevision(highest, now)).toBe(200_000);
  },
);

test("a clock that is thousands of years ahead does not use up the revisions", () => {
  expect(startRevision(7, Date.UTC(9999, 0))).toBeLessThan(1e12);
});
