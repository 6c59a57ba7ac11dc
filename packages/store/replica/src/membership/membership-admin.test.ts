import { type MemberId, NEWEST_LEVEL } from "@holdfast/base";
import { NO_MEMBERSHIP, type Outcome, type RaftStatus, type RoleName } from "@holdfast/raft";
import { describe, expect, test } from "vitest";
import { LinkedRequests } from "../../test/linked-requests.ts";
import { testContext } from "../../test/test-context.ts";
import { NodeLocalities } from "../peers/node-localities.ts";
import { REQUEST_MS_MAX } from "../peers/peer-requests.ts";
import { LEADER_REQUEST } from "./leader-request.ts";
import { MembershipAdmin } from "./membership-admin.ts";
import { CHANGES_MAX } from "./membership-changes.ts";

const SELF = 1 as MemberId;
const PEER = 2 as MemberId;
const READER = 3 as MemberId;
const ADD = {
  kind: "change-membership",
  request: { kind: "add", name: "n", peerAddress: "n:1", clientAddress: "n:2", learner: true },
} as const;

/** The administration of a member, with a core that the test plays. */
function createFixture(status: Partial<RaftStatus>, leader: MemberId = SELF) {
  const net = new LinkedRequests();
  const { time } = net;
  const own = net.start(SELF);
  const requests: ((outcome: Outcome) => void)[] = [];
  const admin = new MembershipAdmin({
    ...testContext({ self: SELF, clock: time }),
    peerAddress: "n1:1",
    core: {
      leader,
      status: () => ({ id: SELF, membershipIndex: 1, lastIndex: 1, peers: [], ...status }) as never,
      request: (_input, settle) => {
        requests.push(settle);
      },
    },
    presence: {
      isConnected: () => true,
      isLost: () => false,
      addressOf: () => undefined,
      announcedBy: () => NEWEST_LEVEL,
      isReadReplica: (id) => id === READER,
    },
    requests: own,
    places: new NodeLocalities([]),
    electionTimeoutMs: 1000,
  });
  return { time, net, own, requests, admin };
}

/** A leader during a membership change that does not end. */
function busyLeader() {
  const membership = { ...NO_MEMBERSHIP, voters: [SELF], outgoing: [SELF] };
  const leader = createFixture({ role: "leader", membership });
  const peer = leader.net.start(PEER);
  const failures: unknown[] = [];
  // Stands for several members, each with its own limit.
  const type = { ...LEADER_REQUEST, pendingMax: 2 * CHANGES_MAX };
  const receive = (timeoutMs: number): void =>
    void peer.request(SELF, type, ADD, timeoutMs).catch((failure) => failures.push(failure));
  return { ...leader, failures, receive };
}

test("a leader handles a limited number of requests at a time, and rejects the others", async () => {
  const { time, failures, receive } = busyLeader();
  for (let id = 1; id <= CHANGES_MAX + 10; id++) receive(1_000);
  await time.advance(1);

  expect(failures.length).toBe(10);
  expect(failures[0]).toMatchObject({
    code: "OVERLOADED",
    outcome: "not-applied",
    retryable: true,
  });
  // Each request has a timer on both members.
  expect(time.timers).toBe(2 * CHANGES_MAX);

  await time.advance(1_000);
  expect(failures.length).toBe(CHANGES_MAX + 10);
  expect(failures.at(-1)).toMatchObject({ code: "CHANGE_IN_PROGRESS" });
});

test("a request of a peer ends after a maximum time, whatever the peer specifies", async () => {
  const { time, failures, receive } = busyLeader();
  receive(Number.MAX_SAFE_INTEGER);

  await time.advance(REQUEST_MS_MAX);

  expect(failures).toMatchObject([{ code: "CHANGE_IN_PROGRESS" }]);
  expect(time.timers).toBe(0);
});

test("a pending request gets an unknown outcome when the replica stops", async () => {
  const { time, requests, admin } = busyLeader();
  const request = { kind: "transfer-leadership", to: PEER } as const;
  const ended = admin.request(request, { deadline: 7_000 }).catch((failure: unknown) => failure);
  await time.advance(1);
  expect(requests.length).toBe(1);

  admin.failAll();

  expect(await time.until(ended)).toMatchObject({ outcome: "unknown" });
});

test("a follower that applies its own removal before the leader responds reports success", async () => {
  const { admin, own: requests } = createFixture({ role: "follower" }, PEER);
  const remove = (id: MemberId) =>
    admin.request(
      { kind: "change-membership", request: { kind: "remove", id } },
      { deadline: 7_000 },
    );
  const [own, other] = [remove(SELF), remove(READER)];

  admin.removed();
  requests.stop();

  await expect(other).rejects.toMatchObject({ outcome: "unknown" });
  expect(await own).toBe(SELF);
});

test("a former leader that is starting again counts as no leader", async () => {
  const { net, admin } = createFixture({ role: "follower" }, PEER);
  net.start(PEER);

  await expect(admin.request(ADD, { deadline: 7_000 })).rejects.toMatchObject({
    code: "NO_LEADER",
  });
});

test("a read replica cannot be promoted", async () => {
  const membership = { ...NO_MEMBERSHIP, voters: [SELF], learners: [READER] };
  const { admin, requests } = createFixture({ role: "leader", membership });
  const request = { kind: "change-membership", request: { kind: "promote", id: READER } } as const;

  await expect(admin.request(request, { deadline: 7_000 })).rejects.toMatchObject({
    code: "NOT_A_LEARNER",
  });
  expect(requests).toEqual([]);
});

describe("the leadership transfer before a stop", () => {
  const WITHIN_MS = 1000;

  /**
   * Returns the number of transfers, and when the call ended; `outcome` undefined: the core does
   * not respond.
   */
  async function transferred(
    { role = "leader", voters = [SELF, PEER] }: { role?: RoleName; voters?: readonly MemberId[] },
    outcome: Outcome | undefined,
  ): Promise<{ readonly transfers: number; readonly ms: number | undefined }> {
    const { time, requests, admin } = createFixture({
      role,
      membership: { ...NO_MEMBERSHIP, voters },
    });
    let ms: number | undefined;
    void admin.transferBeforeStop(WITHIN_MS).then(() => {
      ms = time.now();
    });
    await time.runDeferred();
    if (outcome !== undefined) requests[0]?.(outcome);
    for (let step = 0; step <= 2 * WITHIN_MS && ms === undefined; step++) await time.advance(1);
    return { transfers: requests.length, ms };
  }

  test("ends when another member leads, or when the transfer fails", async () => {
    const done = await transferred({}, { kind: "transfer-done", token: 1, leader: PEER });
    const failed = await transferred(
      {},
      { kind: "transfer-failed", token: 1, reason: "no-target" },
    );

    expect(done).toEqual({ transfers: 1, ms: expect.any(Number) });
    expect(done.ms).toBeLessThan(10);
    expect(failed.ms).toBeLessThan(10);
  });

  test("takes no longer than its limit", async () => {
    const { ms } = await transferred({}, undefined);

    expect(ms).toBeGreaterThanOrEqual(WITHIN_MS);
    expect(ms).toBeLessThan(WITHIN_MS + 10);
  });

  test("is skipped by a follower and by a single voter", async () => {
    const follower = await transferred({ role: "follower" }, undefined);
    const single = await transferred({ voters: [SELF] }, undefined);

    expect([follower.transfers, single.transfers]).toEqual([0, 0]);
    expect([follower.ms, single.ms].every((ms) => ms !== undefined && ms < 10)).toBe(true);
  });
});
