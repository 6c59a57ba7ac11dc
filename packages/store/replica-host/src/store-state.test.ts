import { LastCopyError } from "@holdfast/raft";
import { expect, test } from "vitest";
import { nextStoreState, type StoreEvent, USABLE } from "./store-state.ts";

const EVENTS = {
  error: { kind: "failed", cause: new Error("too many open files") },
  corruption: { kind: "failed", cause: new LastCopyError("the log has lost entries") },
  reset: { kind: "reset" },
  stop: { kind: "stopped" },
  join: { kind: "joined" },
} satisfies Record<string, StoreEvent>;

test.each([
  [["error", "stop"], "failed"],
  [["error", "reset"], "usable"],
  [["error", "corruption"], "corrupt"],
  [["corruption", "error", "stop", "join"], "corrupt"],
  [["corruption", "reset"], "usable"],
  [["stop", "reset"], "removed"],
  [["stop", "reset", "join"], "usable"],
] as const)("after %j, a store is %s", (names, kind) => {
  expect(names.map((name) => EVENTS[name]).reduce(nextStoreState, USABLE).kind).toBe(kind);
});
