import assert from "node:assert/strict";
import { below } from "@holdfast/base";
import { editValue, type FuzzTarget, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { PROBE, type Probe, type Vitals } from "@holdfast/keyspaces";
import { findOutliers } from "../../src/outliers/find-outliers.ts";
import { Verdicts } from "../../src/outliers/verdicts.ts";

const NAMES = ["n1", "n2", "n3", "n4", "n5"];

export const PROBE_TARGETS: readonly FuzzTarget[] = [
  scenarioTarget({
    name: "probes",
    inputCount: 20,
    runScenario: (random) => {
      const ms = (): number => pick(random, [0, 0, 0, 1, 1, 100, 5_000]);
      const verdicts = new Verdicts();
      const cluster = new Map<string, Vitals & { readonly ageMs: number }>();
      for (let now = 0; now < 30_000; now += 500) {
        const vitals = {
          ...{ lagMs: ms(), peakLagMs: ms(), stallMs: ms(), fsyncMs: ms(), applyMs: ms() },
          ...{ leader: "n1", stale: [], isDiskLow: false },
          links: NAMES.map((peer) => ({ peer, silentMs: ms(), delayMs: ms(), excessMs: ms() })),
          unreachable: NAMES.filter(() => below(random, 8) === 0),
        };
        const probe: Probe = { bootId: "1", sentAt: now, isSuspicious: false, vitals };
        const { data } = PROBE.request.safeParse({ ...probe, vitals: editValue(random, vitals) });
        cluster.set(pick(random, NAMES), { ...(data ?? probe).vitals, ageMs: ms() });

        const degraded = verdicts.update(
          findOutliers(cluster),
          { all: NAMES, voters: NAMES, leaders: ["n1"] },
          now,
        );

        assert.ok(degraded.length <= 2, "a majority is degraded");
        for (const { name, detail } of degraded) {
          assert.ok(NAMES.includes(name), `${name} is no member`);
          assert.doesNotMatch(detail, /NaN|Infinity/);
        }
      }
    },
  }),
];
