import type { MemberId } from "@holdfast/base";
import { describe, expect, test } from "vitest";
import { LinkedRequests } from "../../test/linked-requests.ts";
import { LEASE_TIMES, PENDING_TTL_REQUESTS_MAX, TtlRequests } from "./ttl-requests.ts";

const SELF = 1 as MemberId;
const LEADER = 2 as MemberId;

function createFixture() {
  const net = new LinkedRequests();
  const { time, sent } = net;
  const [own, leader] = [net.start(SELF), net.start(LEADER)];
  const state = {
    leader: LEADER as MemberId | undefined,
    remainingMs: undefined as number | undefined,
  };
  const known = new Set<bigint>();
  const requests = new TtlRequests({
    self: SELF,
    clock: time,
    eventLoop: time,
    answerMs: 1_000,
    core: state,
    keeper: { remainingMs: () => state.remainingMs },
    exists: (id) => known.has(id),
    requests: own,
  });
  const ask = (id: bigint) => requests.remainingMs(id, { deadline: time.now() + 5_000 });
  const unanswered: ((times: readonly number[] | undefined) => void)[] = [];
  leader.handle(LEASE_TIMES, () => new Promise((resolve) => unanswered.push(resolve)));
  const answer = (times: readonly number[] | undefined) => unanswered.pop()?.(times);
  return { time, state, sent, known, own, leader, requests, ask, answer };
}

test("the requests of an event-loop iteration are one message to the leader", async () => {
  const { time, sent, ask, answer } = createFixture();
  const both = Promise.all([ask(7n), ask(8n)]);
  await time.runDeferred();
  expect(sent).toMatchObject([{ body: [7n, 8n] }]);

  answer([1_500, -1]);

  await expect(both).resolves.toEqual([1_500, undefined]);
});

test("a leader returns the time itself, once it knows the time", async () => {
  const { time, state, sent, ask } = createFixture();
  state.leader = SELF;
  const result = ask(7n);
  await time.advance(1_000);
  state.remainingMs = 300;

  await time.advance(200);

  await expect(result).resolves.toBe(300);
  expect(sent).toEqual([]);
});

test("the request is repeated if the leader does not know, does not respond or is disconnected", async () => {
  const { time, sent, own, ask, answer } = createFixture();
  const result = ask(7n);
  await time.runDeferred();
  answer(undefined);
  await time.advance(100);
  expect(sent).toHaveLength(2);
  await time.advance(1_200);
  expect(sent).toHaveLength(3);
  own.disconnected(LEADER);
  await time.advance(100);
  expect(sent).toHaveLength(4);

  answer([20]);

  await expect(result).resolves.toBe(20);
});

describe("if a lease exists here but not on the leader", () => {
  /** The leader has answered once that the lease does not exist. */
  async function unknown() {
    const { time, known, ask, answer } = createFixture();
    known.add(7n);
    const result = ask(7n);
    await time.runDeferred();
    answer([-1]);
    await time.advance(100);
    return { known, answer, result };
  }

  test("the leader may be behind, so the request is repeated", async () => {
    const { answer, result } = await unknown();

    answer([4_000]);

    await expect(result).resolves.toBe(4_000);
  });

  test("or this member is behind, and returns `undefined` once it has applied the end of the lease", async () => {
    const { known, answer, result } = await unknown();
    known.delete(7n);

    answer([-1]);

    await expect(result).resolves.toBeUndefined();
  });
});

test("a request ends at its deadline, and when the node stops; too many are rejected", async () => {
  const { time, state, requests, ask } = createFixture();
  state.leader = undefined;
  const late = ask(7n).catch((failure: unknown) => failure);
  await time.advance(6_000);
  expect(await late).toMatchObject({ code: "REQUEST_TIMED_OUT", outcome: "not-applied" });

  const all = Array.from({ length: PENDING_TTL_REQUESTS_MAX }, () => ask(7n).catch((e) => e));
  await expect(ask(7n)).rejects.toMatchObject({ code: "OVERLOADED" });
  requests.failAll({ code: "STOPPED" } as never);
  await time.advance(200);
  expect(await all[0]).toMatchObject({ code: "STOPPED" });
});

test("a member returns the times of all requested leases, or of none", async () => {
  const { state, leader } = createFixture();
  const ask = () => leader.request(SELF, LEASE_TIMES, [1n, 2n], 1_000);

  expect(await ask()).toBeUndefined();
  state.remainingMs = 1_234.5;
  expect(await ask()).toEqual([1_234, 1_234]);
});
