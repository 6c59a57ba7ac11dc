import type { MemberId } from "@holdfast/base";
import type { LeaseRenewOperation, OperationResult } from "@holdfast/protocol/commands";
import { describe, expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import { LeaseRenewals, RENEWALS_PENDING_MAX } from "./lease-renewals.ts";

function createFixture(commitMs = 0) {
  const time = new ManualTime();
  const sent: { readonly at: number; readonly ids: readonly bigint[] }[] = [];
  const answers: OperationResult[] = [];
  const leader = { isKnown: true };
  const renewals = new LeaseRenewals(
    testContext({ clock: time, eventLoop: time, electionTimeoutMs: ELECTION_TIMEOUT_MS }),
    {
      get leader() {
        return leader.isKnown ? (1 as MemberId) : undefined;
      },
    },
    {
      propose: async (operation) => {
        const { ids } = operation as LeaseRenewOperation;
        sent.push({ at: time.now(), ids });
        if (!leader.isKnown) return new Promise(() => undefined);
        if (commitMs > 0) await new Promise<void>((resume) => time.timer(commitMs, resume));
        const renewed = { kind: "lease-renew", revision: 1, ttls: ids.map(ttlOf) } as const;
        return answers.shift() ?? renewed;
      },
    },
    // A leader that needs the log for every renewal.
    { renew: async () => [] },
  );
  const renew = (id: bigint) => renewals.renew(id, { deadline: time.now() + 7_000 });
  const renewLed = (id: bigint) =>
    renewals.renew(id, { deadline: time.now() + 7_000, requireLeader: true });
  return { time, sent, answers, leader, renewals, renew, renewLed };
}

const ELECTION_TIMEOUT_MS = 1_000;

/** Leases have even ids. */
function ttlOf(id: bigint): number {
  return id % 2n === 0n ? Number(id) * 10 : 0;
}

describe("renewals", () => {
  test("do not wait if none is in flight", async () => {
    const { time, sent, renew } = createFixture();

    for (const id of [2n, 4n, 6n]) await Promise.all([renew(id), time.runDeferred()]);

    expect(sent.map(({ at }) => at)).toEqual([0, 0, 0]);
  });

  test.each([
    ["until the one in flight has its result", 30, 1_030],
    ["for at most 50 ms", 500, 1_060],
  ])("gather %s", async (_how, commitMs, sentAt) => {
    const { time, sent, renew } = createFixture(commitMs);
    await time.advance(1_000);
    const all = [renew(2n)];
    await time.advance(10);
    for (const id of [4n, 5n, 4n]) all.push(renew(id));
    await time.advance(10);
    all.push(renew(6n));
    await time.advance(1_000);

    await expect(Promise.all(all)).resolves.toEqual([20, 40, 0, 40, 60]);
    expect(sent).toEqual([
      { at: 1_000, ids: [2n] },
      { at: sentAt, ids: [4n, 5n, 6n] },
    ]);
  });

  test("are at most 1,024 per operation", async () => {
    const { time, sent, renew } = createFixture();
    const all = Array.from({ length: 2_500 }, (_, at) => renew(BigInt(2 * at + 2)));
    await time.advance(50);

    const ttls = await Promise.all(all);
    expect(sent.map(({ ids }) => ids.length)).toEqual([1024, 1024, 452]);
    expect(ttls.at(-1)).toBe(50_000);
  });

  test("are repeated if only their result is lost", async () => {
    const { time, sent, answers, renew } = createFixture();
    answers.push({ kind: "answer-gone", revision: 3 });
    const one = renew(2n);
    await time.advance(50);

    await expect(one).resolves.toBe(20);
    expect(sent).toHaveLength(2);
  });

  test("are rejected above the limit, and fail when the node stops", async () => {
    const { time, renewals, renew } = createFixture();
    const all = Array.from({ length: RENEWALS_PENDING_MAX }, () => renew(2n));
    await expect(renew(2n)).rejects.toMatchObject({ code: "OVERLOADED" });

    renewals.failAll({ code: "STOPPED" } as never);

    await expect(all[0]).rejects.toMatchObject({ code: "STOPPED" });
    const settled = await Promise.allSettled(all);
    expect(settled.every(({ status }) => status === "rejected")).toBe(true);
    await time.runDeferred();
  });
});

describe("a call that requires a leader", () => {
  test("fails after three election timeouts without a leader; other calls continue to wait", async () => {
    const { time, leader, renew, renewLed } = createFixture();
    const ended: string[] = [];
    const follow = (name: string, one: Promise<number>) =>
      one.catch(({ code }: { readonly code: string }) => ended.push(`${name} ${code}`));
    // The leader is lost before the calls begin.
    leader.isKnown = false;
    void follow("led", renewLed(2n));
    void follow("not led", renew(2n));
    await time.advance(3 * ELECTION_TIMEOUT_MS - 1);
    expect(ended).toEqual([]);

    await time.advance(1);

    expect(ended).toEqual(["led NO_LEADER"]);
    expect(time.timers).toBe(0);
  });

  test("continues to wait if a leader is known again in between", async () => {
    const { time, leader, renewals, renewLed } = createFixture();
    let failure: unknown;
    renewLed(2n).catch((why: unknown) => {
      failure = why;
    });
    leader.isKnown = false;
    await time.advance(2 * ELECTION_TIMEOUT_MS);
    leader.isKnown = true;
    await time.advance(ELECTION_TIMEOUT_MS);
    leader.isKnown = false;
    await time.advance(2 * ELECTION_TIMEOUT_MS);
    expect(failure).toBeUndefined();

    renewals.failAll({ code: "STOPPED" } as never);
    expect(time.timers).toBe(0);
  });
});
