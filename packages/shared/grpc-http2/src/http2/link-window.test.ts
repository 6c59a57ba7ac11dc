import { expect, test } from "vitest";
import { LinkWindow } from "./link-window.ts";

const KIB = 1024;

/**
 * Keeps the window full for some round trips. Returns how long a heartbeat then waits, and the used
 * share of the link.
 */
function saturate(window: LinkWindow, roundTripMs: number, mbits: number) {
  const bytesPerMs = 125 * mbits;
  const pingMs = (): number => Math.max(roundTripMs, window.bytes / bytesPerMs);
  for (let round = 0; round < 20; round++) {
    window.received(window.bytes, 0);
    window.received(window.bytes, 0);
    window.pingAcked(pingMs());
  }
  return { queueMs: pingMs() - roundTripMs, used: window.bytes / pingMs() / bytesPerMs };
}

function connect(roundTripMs: number): LinkWindow {
  const window = new LinkWindow(512 * KIB, 12 * KIB * KIB);
  expect(window.received(100, 0)).toBe(true);
  window.pingAcked(roundTripMs);
  return window;
}

test.each([
  [2, 1000],
  [60, 1000],
  [300, 200],
  [60, 20],
  [2, 20],
])("a link of %d ms and %d Mbit/s is full, and its queue is short", (roundTripMs, mbits) => {
  const { queueMs, used } = saturate(connect(roundTripMs), roundTripMs, mbits);

  expect(used).toBeCloseTo(1);
  expect(queueMs).toBeLessThanOrEqual(roundTripMs + 51);
});

test("the window follows a route that becomes longer", () => {
  expect(saturate(connect(1), 200, 200).used).toBeCloseTo(1);
});
