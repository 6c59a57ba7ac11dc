import type { MemberId, StoreId } from "@holdfast/base";
import {
  type Membership,
  type MembershipTarget,
  NO_MEMBERSHIP,
  type Outcome,
  type PeerStatus,
} from "@holdfast/raft";
import { describe, expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import { BEHIND_ENTRIES } from "../membership/membership-changes.ts";
import { NodeLocalities } from "../peers/node-localities.ts";
import { Healing } from "./healing.ts";
import { RETURN_MS } from "./leader-zone.ts";
import { STABLE_MS } from "./review-healing.ts";

const DEAD_AFTER_MS = 60_000;
const LAST_INDEX = 10_000;

interface Given {
  readonly voters?: readonly number[];
  readonly standbys?: readonly number[];
  readonly readReplicas?: readonly number[];
  /** The zones of the nodes n1, n2, and so on. */
  readonly zones?: string;
  readonly regions?: string;
  readonly membership?: Partial<Membership>;
  readonly leaderZone?: string;
  readonly promoteStandbys?: boolean;
}

/** The healing of member 1, which leads, with peers and a core that the test plays. */
function leaderOf(given: Given) {
  const { voters = [1, 2, 3], standbys = [4], zones = "", membership = {}, leaderZone } = given;
  const { readReplicas = [], promoteStandbys } = given;
  const time = new ManualTime();
  const ids = [...voters, ...standbys];
  const connected = new Set(ids);
  const behind = new Set<number>();
  const proposed: MembershipTarget[] = [];
  const successors: (MemberId | undefined)[] = [];
  const outcomes: ((outcome: Outcome) => void)[] = [];
  const raft = {
    role: "leader",
    membershipIndex: 1,
    commit: 1,
    membership: {
      ...NO_MEMBERSHIP,
      voters: voters as MemberId[],
      learners: standbys as MemberId[],
      profiles: ids.map(profileOf),
      ...membership,
    } satisfies Membership,
  };
  const peerOf = (id: number): PeerStatus => ({
    id: id as MemberId,
    state: "replicate",
    match: LAST_INDEX - (behind.has(id) ? BEHIND_ENTRIES + 1 : 0),
    next: LAST_INDEX,
    isLive: connected.has(id),
    isSnapshotUrgent: false,
    isNeeded: true,
    isThrottling: false,
  });
  const healing = new Healing(
    testContext({
      self: 1 as MemberId,
      options: { healing: { deadAfterMs: DEAD_AFTER_MS, leaderZone, promoteStandbys } },
      electionTimeoutMs: 1_000,
      clock: time,
    }),
    { status: () => ({ ...raft, lastIndex: LAST_INDEX, peers: ids.map(peerOf) }) as never },
    {
      isConnected: (id) => connected.has(id),
      isReadReplica: (id) => readReplicas.includes(id),
    },
    {
      propose: (_basedOn, target) => {
        proposed.push(target);
        return new Promise((resolve) => outcomes.push(resolve));
      },
      serve: (request) => {
        if (request.kind === "transfer-leadership") successors.push(request.to);
        return new Promise(() => undefined);
      },
    },
    new NodeLocalities(
      ids.map((id) => ({ name: `n${id}`, zone: zones[id - 1], region: given.regions?.[id - 1] })),
    ),
  );
  healing.leaderChanged(1 as MemberId);
  return {
    ...{ time, healing, raft, proposed, behind, successors },
    lose: (...lost: readonly number[]) => {
      for (const id of lost) connected.delete(id);
      for (const id of lost) healing.peerChanged(id as MemberId);
    },
    restore: (id: number) => {
      connected.add(id);
      healing.peerChanged(id as MemberId);
    },
    /** Executes the last proposal. */
    commit: async () => {
      const target = proposed.at(-1);
      if (target !== undefined) raft.membership = { ...raft.membership, ...target } as Membership;
      outcomes.at(-1)?.({ kind: "membership-done", token: 1, index: 2 });
      await time.runDeferred();
    },
  };
}

function profileOf(id: number) {
  return {
    id: id as MemberId,
    name: `n${id}`,
    storeId: String(id).padStart(32, "a") as StoreId,
    peerAddress: `n${id}:2380`,
    clientAddress: `n${id}:2379`,
  };
}

test("a standby waits for an operator if the cluster is configured so", async () => {
  const { time, healing, lose, proposed } = leaderOf({ promoteStandbys: false });
  lose(3);

  await time.advance(2 * DEAD_AFTER_MS);

  expect(proposed).toEqual([]);
  expect(healing.explain()?.[0]).toMatchInlineSnapshot(
    `"n3 is not being replaced: only an operator can promote a standby in this cluster"`,
  );
});

test("a standby replaces a voter that has been disconnected for the configured time", async () => {
  const { time, healing, lose, proposed, commit } = leaderOf({});
  lose(3);

  await time.advance(DEAD_AFTER_MS - 1_000);
  expect(proposed).toEqual([]);
  expect(healing.explain()).toMatchInlineSnapshot(`
    [
      "n3 is not being replaced: disconnected for 58 s of 60 s",
      "standby n4 is ready",
    ]
  `);
  await time.advance(2_000);
  await commit();

  expect(proposed).toMatchObject([{ voters: [1, 2, 4], learners: [3] }]);
  // The failed voter stays a member, and gets the log when it returns.
  expect(proposed[0]?.profiles.map(({ name }) => name)).toEqual(["n1", "n2", "n3", "n4"]);
  await time.advance(10 * DEAD_AFTER_MS);
  expect(proposed.length).toBe(1);
});

describe("no voter is replaced", () => {
  test("while it reconnects from time to time", async () => {
    const { time, lose, restore, proposed } = leaderOf({});
    for (let round = 0; round < 5; round++) {
      lose(3);
      await time.advance(DEAD_AFTER_MS - 1_000);
      // Shorter than the interval of the leader's checks.
      restore(3);
    }

    expect(proposed).toEqual([]);
  });

  test("before a new leader has observed its absence itself", async () => {
    const { time, healing, lose, proposed } = leaderOf({});
    lose(3);
    await time.advance(DEAD_AFTER_MS - 1_000);
    healing.leaderChanged(2 as MemberId);
    await time.advance(DEAD_AFTER_MS);
    healing.leaderChanged(1 as MemberId);
    await time.advance(DEAD_AFTER_MS - 1_000);

    expect(proposed).toEqual([]);
    await time.advance(2_000);
    expect(proposed.length).toBe(1);
  });

  test("because the leader's own process was paused", async () => {
    const { time, lose, proposed } = leaderOf({});
    lose(3);
    await time.advance(10_000);
    time.stall(10 * DEAD_AFTER_MS);
    await time.advance(DEAD_AFTER_MS - 15_000);

    expect(proposed).toEqual([]);
  });

  test.each<[string, Given, readonly number[]]>([
    ["without a majority", {}, [2, 3]],
    [
      "if more than a third of the members are disconnected",
      { voters: [1, 2, 3, 4, 5], standbys: [6] },
      [4, 5, 6],
    ],
    ["during another change", { membership: { outgoing: [1 as MemberId] } }, [3]],
    ["while healing is paused", { membership: { healingPaused: true } }, [3]],
    ["without a standby", { standbys: [] }, [3]],
    ["by a read replica", { readReplicas: [4] }, [3]],
    [
      "while its own new store catches up",
      {
        standbys: [4, 5],
        membership: { promotions: [{ learner: 4 as MemberId, replaces: 3 as MemberId }] },
      },
      [3],
    ],
  ])("%s", async (_, given, lost) => {
    const { time, healing, lose, proposed } = leaderOf(given);
    lose(...lost);
    await time.advance(2 * DEAD_AFTER_MS);

    expect(proposed).toEqual([]);
    expect(healing.explain()?.[0]).toMatchSnapshot();
  });

  test("until a missing member has responded for longer than an election timeout", async () => {
    const { time, lose, restore, proposed } = leaderOf({
      voters: [1, 2, 3, 4, 5],
      standbys: [6, 7],
    });
    lose(4, 5, 7);
    await time.advance(2 * DEAD_AFTER_MS);

    restore(7);
    await time.advance(1_000);
    expect(proposed).toEqual([]);
    await time.advance(1_000);

    expect(proposed).toHaveLength(1);
  });

  test("while the last change is not committed", async () => {
    const { time, raft, lose, proposed } = leaderOf({});
    raft.membershipIndex = 2;
    lose(3);
    await time.advance(2 * DEAD_AFTER_MS);

    expect(proposed).toEqual([]);
  });
});

describe("a standby is chosen", () => {
  test.each<[string, string, number]>([
    ["in the zone of the failed voter", "aabcba", 5],
    ["in the zone with the fewest voters", "aabaca", 5],
  ])("%s", async (_, zones, standby) => {
    // n3 is lost. Its standbys are n4, n5 and n6.
    const { time, lose, proposed } = leaderOf({ standbys: [4, 5, 6], zones });
    lose(3);
    await time.advance(DEAD_AFTER_MS + 1_000);

    expect(proposed[0]?.voters.at(-1)).toBe(standby);
  });

  test("only after it has been connected and caught up for some time", async () => {
    const { time, healing, behind, lose, restore, proposed } = leaderOf({ standbys: [4] });
    behind.add(4);
    lose(3);
    await time.advance(2 * DEAD_AFTER_MS);
    expect(healing.explain()).toMatchInlineSnapshot(`
      [
        "n3 is not being replaced: no standby is ready",
        "standby n4 is not ready: it has not caught up",
      ]
    `);
    behind.clear();
    await time.advance(STABLE_MS - 1_000);
    lose(4);
    restore(4);
    await time.advance(STABLE_MS - 1_000);
    expect(healing.explain()?.[1]).toMatchInlineSnapshot(
      `"standby n4 is not ready: healthy for 8 s of 10 s"`,
    );
    expect(proposed).toEqual([]);

    await time.advance(2_000);
    expect(proposed.length).toBe(1);
  });
});

test("two failed voters are replaced one after the other, with a pause", async () => {
  const { time, lose, proposed, commit } = leaderOf({
    voters: [1, 2, 3, 4, 5],
    standbys: [6, 7],
  });
  lose(4, 5);
  await time.advance(DEAD_AFTER_MS + 1_000);
  expect(proposed.length).toBe(1);
  await time.advance(STABLE_MS);
  // The first replacement is not complete yet.
  expect(proposed.length).toBe(1);

  await commit();
  await time.advance(1_000);

  expect(proposed.map(({ voters }) => voters)).toEqual([
    [1, 2, 3, 5, 6],
    [1, 2, 3, 6, 7],
  ]);
});

describe("a preferred zone of the leader", () => {
  test("gets the leadership when a voter there has been healthy for some time", async () => {
    const { time, healing, behind, successors } = leaderOf({ zones: "abba", leaderZone: "b" });
    behind.add(2).add(3);
    await time.advance(5 * STABLE_MS);
    expect(successors).toEqual([]);
    expect(healing.explain()).toMatchInlineSnapshot(`
      [
        "all 3 voters are connected",
        "standby n4 is ready",
        "the leader is not in zone b: none of its voters has been healthy for 10 s",
      ]
    `);
    behind.delete(3);
    await time.advance(STABLE_MS - 1_000);
    expect(successors).toEqual([]);

    await time.advance(2_000);
    expect(successors).toEqual([3]);
  });

  test("keeps the leader, and never gets it back at once after it has lost it", async () => {
    const inside = leaderOf({ zones: "aabb", leaderZone: "a" });
    await inside.time.advance(10 * STABLE_MS);
    expect(inside.successors).toEqual([]);

    const { time, healing, successors } = leaderOf({ zones: "abbb", leaderZone: "b" });
    healing.leaderChanged(2 as MemberId);
    healing.leaderChanged(1 as MemberId);
    await time.advance(RETURN_MS - 1_000);
    expect(successors).toEqual([]);
    expect(healing.explain()?.at(-1)).toMatchInlineSnapshot(
      `"the leader is not in zone b: the zone lost leadership 299 s ago, and the backoff is 300 s"`,
    );
    await time.advance(2_000);
    expect(successors).toEqual([2]);
    // The transfer may have failed. The leader does not try again at once.
    await time.advance(RETURN_MS - 5_000);
    expect(successors).toEqual([2]);
  });
});

test("without failed voters, the leader explains the state of the standbys", async () => {
  const { time, healing } = leaderOf({});
  await time.advance(STABLE_MS + 1_000);

  expect(healing.explain()).toMatchInlineSnapshot(`
    [
      "all 3 voters are connected",
      "standby n4 is ready",
    ]
  `);
});

test.each([
  { regions: "eeewww", lost: [3], voters: [] },
  { regions: "eeeeww", lost: [3, 5, 6], voters: [[1, 2, 4]] },
])(
  "healing ignores the other region: $regions without $lost",
  async ({ regions, lost, voters }) => {
    const { time, lose, proposed } = leaderOf({ standbys: [4, 5, 6], regions });

    lose(...lost);
    await time.advance(2 * DEAD_AFTER_MS);

    expect(proposed.map((target) => target.voters)).toEqual(voters);
  },
);
