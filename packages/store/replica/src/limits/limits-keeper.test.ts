import { silentLogger } from "@holdfast/base";
import type { KeyspaceLimits } from "@holdfast/protocol/commands";
import { resolveRaftOptions } from "@holdfast/raft";
import { ITEM_BYTES } from "@holdfast/state-machine";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { resolveReplicaOptions } from "../replica-options.ts";
import { LimitsKeeper, type LimitsKeeperDeps } from "./limits-keeper.ts";
import { type Holdings, offerOf } from "./node-shares.ts";

const LARGE = 80_000 * ITEM_BYTES;
const SMALL = 8_000 * ITEM_BYTES;

interface Situation {
  readonly current?: KeyspaceLimits;
  readonly report?: KeyspaceLimits;
  readonly others?: readonly Holdings[];
}

/** The limits that a large leader with one follower ends up with. */
function decide({ current, report, others = [] }: Situation) {
  let decided = current;
  const profiles = [1, 2].map((id) => ({ id, storeId: String(id).repeat(32) }));
  new LimitsKeeper({
    self: 1,
    clock: new ManualTime(),
    logger: silentLogger,
    options: resolveReplicaOptions({ raft: resolveRaftOptions(), writeBytesMax: LARGE }),
    core: { isLeader: true, status: () => ({ term: 1, membership: { profiles } }) },
    state: {
      machine: {
        applied: { term: 1 },
        limits: current,
        leases: { count: 0 },
        sessionCount: 0,
        queues: { items: 0 },
      },
    },
    session: {
      propose: async (limits: KeyspaceLimits) => {
        decided = limits;
      },
    },
    reports: { of: () => report },
    budgets: { shares: others.length + 1 },
    others: () => others,
  } as unknown as LimitsKeeperDeps).check();
  return decided;
}

function neighbor(leases: number, poolBytes: number): Holdings {
  return { leases, sessions: 0, longKeyBytes: 0, poolBytes };
}

test("a missing report does not lower the first limits", () => {
  expect(decide({})).toMatchObject({ revisionBytes: LARGE, items: 80_000 });
});

test("a missing report leaves the current limits unchanged", () => {
  const current = offerOf(SMALL, []);

  expect(decide({ current })).toBe(current);
});

test("limits from an older log get their shares when all members have reported", () => {
  const current = { revisionBytes: SMALL, items: 8_000 };

  expect(decide({ current })).toBe(current);
  expect(decide({ current, report: offerOf(SMALL, []) })?.shares?.poolBytes).toBe(SMALL);
});

test("keyspaces cannot outgrow a small member while it is down", () => {
  const current = offerOf(SMALL, [neighbor(0, SMALL)]);
  // A keyspace with a larger pool has no replica on that member.
  const others = [neighbor(4_000, SMALL), neighbor(50_000, LARGE)];

  expect(decide({ current, others })?.shares?.leases).toBe(3_500);
});

test("a share recovers to an equal split while a member is down", () => {
  const current = offerOf(SMALL, [neighbor(8_000, SMALL)]);

  expect(decide({ current, others: [neighbor(0, SMALL)] })?.shares?.leases).toBe(4_000);
});

test("the long keys of other keyspaces lower the revision limit, but not below two equal parts", () => {
  const others = Array(3).fill({ ...neighbor(0, LARGE), longKeyBytes: LARGE });

  expect(decide({ others })?.revisionBytes).toBe(LARGE / 2);
});
