import type { LinkVitals, Probe } from "@holdfast/keyspaces";
import { expect, test } from "vitest";
import { LinkMeter } from "./link-meter.ts";

const VITALS = { lagMs: 0, peakLagMs: 0, unreachable: [], stale: [], isDiskLow: false };
const DISTANT: LinkVitals = { peer: "third", silentMs: 0, rttMs: 500 };

/** One end of a link, whose clock runs at `rate` times the real speed. */
class End {
  /** What it has reported in its last probe. */
  link: LinkVitals | undefined;
  readonly #name: string;
  readonly #rate: number;
  #meter: LinkMeter | undefined;

  constructor(name: string, rate: number) {
    this.#name = name;
    this.#rate = rate;
  }

  probe(peer: End, at: number, transitMs: number): void {
    const sentAt = at * this.#rate;
    this.link = this.#meter?.measure(peer.#name, false, sentAt);
    const probe: Probe = {
      ...{ bootId: this.#name, sentAt, echo: this.#meter?.takeEcho(), isSuspicious: false },
      vitals: { ...VITALS, links: this.link === undefined ? [] : [DISTANT, this.link] },
    };
    const arrival = (at + transitMs) * peer.#rate;
    peer.#meter ??= new LinkMeter(peer.#name, probe, arrival);
    peer.#meter.received(probe, peer.#name, arrival);
  }
}

/** Returns a function that lets two nodes probe in turns, and returns their larger excess. */
function linkWithDrift(rate: number) {
  const [a, b] = [new End("a", 1), new End("b", rate)];
  let now = 0;
  return ({ forMs, everyMs, rttMs }: Record<"forMs" | "everyMs" | "rttMs", number>): number => {
    for (const end = now + forMs; now < end; now += everyMs) {
      a.probe(b, now, rttMs / 2);
      b.probe(a, now + everyMs / 2, rttMs / 2);
    }
    return Math.max(a.link?.excessMs ?? Number.NaN, b.link?.excessMs ?? Number.NaN);
  };
}

const FAST = { forMs: 6_000, everyMs: 250 };
const IDLE = { forMs: 60_000, everyMs: 10_000 };

test.for([0.95, 1.05])("a clock that runs at %d times the speed is no slow link", (rate) => {
  const run = linkWithDrift(rate);
  run({ ...FAST, rttMs: 100 });
  run({ ...IDLE, rttMs: 100 });

  expect(run({ ...FAST, rttMs: 100 })).toBe(0);
  expect(run({ ...FAST, rttMs: 240 })).toBeGreaterThan(30);
});

test("the baseline waits for the peer's first measurement", () => {
  const run = linkWithDrift(1.05);
  run({ ...IDLE, rttMs: 100 });

  expect(run({ ...FAST, rttMs: 100 })).toBe(0);
});

test("a link that stays slower for an hour gets a higher baseline", () => {
  const run = linkWithDrift(1);
  run({ ...FAST, rttMs: 10 });

  expect(run({ ...IDLE, forMs: 3_500_000, rttMs: 100 })).toBe(80);
  expect(run({ ...IDLE, forMs: 200_000, rttMs: 100 })).toBe(0);
});

test("a link that becomes faster gets a lower baseline", () => {
  const run = linkWithDrift(1);
  run({ ...FAST, rttMs: 100 });
  run({ ...IDLE, rttMs: 10 });

  expect(run({ ...FAST, rttMs: 100 })).toBe(80);
});
