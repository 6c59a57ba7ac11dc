import { BUSY_BANK } from "./bank-mutants.ts";
import type { Mutant, Patch } from "./mutant.ts";

const INDEX = "store/state-machine/src/leases/deadline-index.ts";
const CLOCK = "store/replica/src/leases/ttl-clock.ts";
const CLOCK_ROW = "store/state-machine/src/rows/ttl-clock-row.ts";

const EXPIRY_BUGS: readonly Omit<Mutant, "seeds">[] = [
  {
    name: "ttl-a-deadline-omits-half-the-ttl",
    file: INDEX,
    code: "DEADLINES.stepMs + ttlSeconds * 1000",
    instead: "ttlSeconds * 500",
    seenBy: ["I21"],
  },
  {
    name: "ttl-an-addition-gives-no-ttl-to-an-existing-key",
    file: "store/state-machine/src/operations/put.ts",
    code: "before.lease !== 0n",
    instead: "true",
    seenBy: ["I71"],
  },
  {
    name: "ttl-a-write-sees-due-keys",
    file: INDEX,
    code: "return this.isEntryDated && ",
    instead: "return false && ",
    seenBy: ["I71"],
  },
  {
    name: "ttl-a-read-sees-overdue-keys",
    file: "store/replica/src/serve-read.ts",
    code: "overdue.mayExist",
    instead: "false",
    seenBy: ["I71"],
    focus: { ...BUSY_BANK.focus, nodes: 1, faults: { pause: 2_000 } },
  },
  {
    name: "ttl-an-expiry-splits-a-deadline",
    file: "store/state-machine/src/apply/expiry.ts",
    code: "this.#whole > 0 && bytes > EXPIRY_BYTES",
    instead: "true",
    seenBy: ["I74"],
  },
  {
    name: "ttl-a-new-leader-does-not-count-downtime",
    file: CLOCK,
    code: "Math.max(timeMs, countedMs, reachedMs)",
    instead: "(last ?? deadlines.clock)?.timeMs ?? timeMs",
    seenBy: ["I71"],
  },
];

/** Only a wrong wall clock reveals these. */
const CLOCK_BUGS: readonly (Patch & Partial<Mutant>)[] = [
  {
    name: "ttl-a-new-leader-follows-its-own-clock",
    file: CLOCK,
    code: "clusterClock.earliest(this.#electedAt)",
    instead: "this.#deps.wallClock()",
  },
  {
    name: "ttl-a-leader-dates-entries-by-its-own-clock",
    file: "store/replica/src/propose/appender.ts",
    code: "datedEntry(batch, time)",
    instead: "datedEntry(batch, { ...time, timeMs: this.#deps.wallClock() })",
  },
  {
    name: "ttl-a-leader-follows-a-jump",
    file: CLOCK,
    code: "[offsetMs, behindMs] = [Math.floor(timeMs - latest), 0]",
    instead: "[timeMs, behindMs] = [latest + offsetMs, 0]",
  },
  {
    name: "ttl-a-new-leader-ignores-the-logged-offset",
    file: CLOCK_ROW,
    code: "wallMs + kept",
    instead: "wallMs",
  },
  {
    name: "ttl-a-new-leader-takes-a-correction-for-downtime",
    file: CLOCK_ROW,
    code: "Math.min(0, offsetMs)",
    instead: "offsetMs",
  },
  {
    name: "ttl-a-new-leader-starts-before-the-last-entry",
    file: CLOCK_ROW,
    code: "Math.max(timeMs, Math.min(wallMs",
    instead: "Math.max(0, Math.min(wallMs",
    seenBy: ["I71"],
  },
  {
    name: "ttl-a-new-leader-does-not-count-from-the-last-entry",
    file: CLOCK,
    code: "Math.max(timeMs, countedMs, reachedMs)",
    instead: "Math.max(timeMs, reachedMs)",
    seenBy: ["I71"],
  },
];

export const TTL_MUTANTS: readonly Mutant[] = [
  ...EXPIRY_BUGS.map((bug) => ({ ...BUSY_BANK, ...bug, from: "decisions 60 and 76" })),
  ...CLOCK_BUGS.map((bug) => ({
    ...{ from: "decision 76", seenBy: ["I63"], hasLimits: true, seeds: 60 },
    ...bug,
  })),
];
