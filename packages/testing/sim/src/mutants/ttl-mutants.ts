import { BUSY_BANK } from "./bank-mutants.ts";
import type { Mutant } from "./mutant.ts";

const INDEX = "store/state-machine/src/leases/deadline-index.ts";
const CLOCK = "store/replica/src/leases/ttl-clock.ts";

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
const CLOCK_BUGS: readonly Pick<Mutant, "name" | "file" | "code" | "instead">[] = [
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
    file: "store/state-machine/src/rows/ttl-clock-row.ts",
    code: "wallMs + kept",
    instead: "wallMs",
  },
];

export const TTL_MUTANTS: readonly Mutant[] = [
  ...EXPIRY_BUGS.map((bug) => ({ ...BUSY_BANK, ...bug, from: "decisions 60 and 76" })),
  ...CLOCK_BUGS.map((bug) => ({
    ...bug,
    ...{ from: "decision 76", seenBy: ["I63"], hasLimits: true, seeds: 60 },
  })),
];
