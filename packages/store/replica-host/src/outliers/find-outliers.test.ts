import type { Vitals } from "@holdfast/keyspaces";
import { expect, test } from "vitest";
import { findOutliers } from "./find-outliers.ts";

const NAMES = ["a", "b", "c"];
const CUT = Number.POSITIVE_INFINITY;

type Changes = Record<string, Partial<Vitals & { ageMs: number }>>;

/** Node `b` leads. `links` has the excess of a link by its ends, such as `ab`. */
function outliersOf(changes: Changes, links: Record<string, number>): string {
  const vitalsOf = (name: string) => {
    const all = NAMES.filter((peer) => peer !== name).map((peer) => ({
      peer,
      silentMs: 0,
      excessMs: links[name + peer] ?? links[peer + name] ?? 1,
    }));
    return {
      ...{ ageMs: 0, lagMs: 1, peakLagMs: 2, stallMs: 0, fsyncMs: 2, applyMs: 0 },
      ...{ leader: "b", stale: [], isDiskLow: false },
      links: all.filter(({ excessMs }) => excessMs !== CUT),
      unreachable: all.filter(({ excessMs }) => excessMs === CUT).map(({ peer }) => peer),
      ...changes[name],
    };
  };
  const cluster = new Map(NAMES.map((name) => [name, vitalsOf(name)]));
  return findOutliers(cluster)
    .map(({ name, cause }) => `${name} ${cause}`)
    .join();
}

const IDLE = { fsyncMs: undefined };

test.each<[string, string, Changes, Record<string, number>]>([
  ["one slow disk", "a disk", { a: { fsyncMs: 30 } }, {}],
  [
    "a much slower disk among slow ones",
    "a disk",
    { a: { fsyncMs: 900 }, b: { fsyncMs: 150 } },
    {},
  ],
  ["a slow majority", "", { a: { fsyncMs: 200 }, b: { fsyncMs: 200 } }, {}],
  ["a large ratio below the noise floor", "", { a: { fsyncMs: 12 } }, {}],
  ["a slow disk beside idle ones", "", { a: { fsyncMs: 200 }, b: IDLE, c: IDLE }, {}],
  ["a stalled disk beside idle ones", "a disk", { a: { fsyncMs: 3_000 }, b: IDLE, c: IDLE }, {}],
  [
    "a saturated leader",
    "",
    { b: { lagMs: 40, peakLagMs: 60, fsyncMs: 70 } },
    { ab: 120, bc: 120 },
  ],
  [
    "a starved process",
    "b cpu",
    { b: { lagMs: 95, stallMs: 90, fsyncMs: 400 } },
    { ab: 500, bc: 500 },
  ],
  ["an oversubscribed host", "", { a: { peakLagMs: 40 }, b: { stallMs: 90 } }, {}],
  ["delay on all links of a node", "b network", {}, { ab: 100, bc: 100 }],
  ["delay on all links", "", {}, { ab: 100, bc: 100, ac: 100 }],
  [
    "jitter on all links of an oversubscribed host",
    "",
    { a: { peakLagMs: 10 }, c: { peakLagMs: 10 } },
    { ab: 75, bc: 75, ac: 37 },
  ],
  ["one slow link", "a link", {}, { ab: 100 }],
  ["one cut link", "c link", {}, { bc: CUT }],
  [
    "slow apply beside a cut link between followers",
    "c apply",
    { c: { applyMs: 5_000 } },
    { ac: CUT },
  ],
  ["a dead node", "", { c: { ageMs: 3_000 } }, { ac: CUT, bc: CUT }],
  ["slow apply", "c apply", { c: { applyMs: 5_000 } }, {}],
])("%s gives the outliers %j", (_, expected, changes, links) => {
  expect(outliersOf(changes, links)).toBe(expected);
});
