import { expect, test } from "vitest";
import { actionAfterProbe, dialReport } from "./link-policy.ts";

test.for([
  ["connected", "silent", true, "none"],
  ["handshaking", "open", true, "probe-again"],
  ["handshaking", "silent", false, "probe-again"],
  ["disconnected", "open", false, "dial-new-address"],
  ["disconnected", "open", true, "connect"],
  ["disconnected", "silent", true, "back-off"],
  ["disconnected", "refused", true, "back-off"],
] as const)(
  "%s link, %s probe, current address %s: %s",
  ([state, response, isCurrentAddress, action]) => {
    expect(actionAfterProbe({ state, response, isCurrentAddress })).toBe(action);
  },
);

test("a dial failure is logged again only if its reason or severity changes", () => {
  const failure = { reason: "connection refused", mayBeStarting: true, lastReport: undefined };
  const repeated = { ...failure, lastReport: dialReport(failure) };

  expect(repeated.lastReport?.level).toBe("info");
  expect(dialReport(repeated)).toBeUndefined();
  expect(dialReport({ ...repeated, reason: "timeout" })).toEqual({
    reason: "timeout",
    level: "info",
  });
  expect(dialReport({ ...repeated, mayBeStarting: false })?.level).toBe("warn");
});
