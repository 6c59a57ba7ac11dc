import { expect, test } from "vitest";
import { parseFaults } from "./faults.ts";

test("all kinds of faults are accepted", () => {
  const faults = {
    links: { n2: { send: { blocked: true } }, "*": { receive: { delayMs: 40, jitterMs: 10 } } },
    disk: { full: true },
    clockOffsetMs: -3_600_000,
    stallMs: 2_000,
    forMs: 10_000,
  };

  expect(parseFaults(JSON.stringify(faults))).toEqual(faults);
});

test("each problem is named with its place, what was expected and what was found", () => {
  const bad = {
    links: { n2: { send: { delay: 40 } }, n3: { receive: { blocked: "yes" } } },
    disk: { full: true, stalled: true },
    forMs: 600_001,
  };

  expect(() => parseFaults(JSON.stringify(bad, undefined, 1))).toThrowErrorMatchingInlineSnapshot(`
    [ConfigError: faults:5: links.n2.send.delay: expected only the fields blocked, delayMs, jitterMs, found "delay" (did you mean delayMs?)
    faults:10: links.n3.receive.blocked: expected true or false, found "yes"
    faults:14: disk: expected only one of the fields delayMs, stalled, full, failing, found a group of fields
    faults:18: forMs: expected a whole number of milliseconds from 1 to 600000, found 600001]
  `);
});

test("text that is not JSON is rejected", () => {
  expect(() => parseFaults("")).toThrowErrorMatchingInlineSnapshot(
    `[ConfigError: faults: expected JSON, found nothing]`,
  );
  expect(() => parseFaults("disk: { full: true }")).toThrow("Unexpected token");
});
