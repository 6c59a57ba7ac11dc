import { expect, test } from "vitest";
import { WatchChecker } from "../src/invariants/watch-checker.ts";

const put = (revision: number, value = "x") =>
  ({ kind: "put", key: "k", revision, value }) as const;

test("the first event has the revision after the start", () => {
  const watch = new WatchChecker().follow("one");
  watch.started(7);

  expect(watch.revision).toBe(7);
  expect(() => watch.received(put(9))).toThrowErrorMatchingInlineSnapshot(
    `[Violation: I23: one received revision 9 after revision 7]`,
  );
});

test("events may arrive before the start is known", () => {
  const watch = new WatchChecker().follow("one");
  watch.received(put(8));
  watch.started(7);

  expect(watch.revision).toBe(8);
});

test("all watches receive the same events once and in order", () => {
  const checker = new WatchChecker();
  const [one, other] = [checker.follow("one", 1), checker.follow("other")];
  for (const revision of [2, 3, 4]) one.received(put(revision));
  other.received(put(3, "y"));

  expect(() => other.received(put(4))).toThrowErrorMatchingInlineSnapshot(
    `[Violation: I24: other received "put k y" for revision 3, another watch "put k x"]`,
  );
  expect(() => one.received(put(3))).toThrowErrorMatchingInlineSnapshot(
    `[Violation: I23: one received revision 3 after revision 4]`,
  );
});
