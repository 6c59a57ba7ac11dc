import type { EventWithPrevious } from "@holdfast/state-machine";
import { expect, test } from "vitest";
import { PendingEvents } from "./pending-events.ts";

const revisions = { createRevision: 2, modRevision: 2, sub: 0, version: 1, lease: 0n };
/** Weighs 1,513 bytes. */
const event: EventWithPrevious = {
  kind: "put",
  key: new Uint8Array(1),
  value: new Uint8Array(1_000),
  ...revisions,
};

test("a shared event counts once, until its last watch has released it", () => {
  const pending = new PendingEvents();
  const held = [pending.hold(event, true), pending.hold(event, true), pending.hold(event, true)];
  const states = [[pending.bytes, pending.areShared]];

  for (const one of held) {
    pending.release([one]);
    states.push([pending.bytes, pending.areShared]);
  }

  expect(states).toEqual([
    [1_545, true],
    [1_529, true],
    [1_513, false],
    [0, false],
  ]);
});

test("an event that was sent counts fully when another watch takes it", () => {
  const pending = new PendingEvents();
  pending.release([pending.hold(event, true)]);

  pending.hold(event, true);

  expect(pending.bytes).toBe(1_513);
});
