import { FIRST_GROUP, type MemberId, SeededRandom, Semaphore, silentLogger } from "@holdfast/base";
import type { Alarm, AlarmOperation } from "@holdfast/protocol/commands";
import { NO_MEMBERSHIP, type RaftStatus } from "@holdfast/raft";
import { rowLayout } from "@holdfast/state-machine";
import { describe, expect, test } from "vitest";
import { LinkedRequests } from "../test/linked-requests.ts";
import {
  CHECK_MS,
  CorruptionCheck,
  findDiverged,
  HASHES,
  INCOMPLETE_MAX,
  ROLLING_EVERY_MS,
  type StateHashes,
  UNCHANGED_EVERY_MS,
} from "./corruption-check.ts";
import type { PeerRequests } from "./peers/peer-requests.ts";

const KV_EVERY_MS = 60_000;
const ids = (count: number): MemberId[] =>
  Array.from({ length: count }, (_, at) => (at + 1) as MemberId);

/** The hashes of the members 1, 2, ... */
function answers(...hashes: readonly Partial<StateHashes>[]): ReadonlyMap<MemberId, StateHashes> {
  return new Map(
    hashes.map((one, at) => [(at + 1) as MemberId, { rolling: undefined, kv: undefined, ...one }]),
  );
}
const kv = (hash: number, compactRevision = 5) => ({ kv: { hash, compactRevision } });
const drift = (queueDrift: number) => ({ kv: { ...kv(1).kv, queueDrift } });

describe("findDiverged returns", () => {
  test.each([
    ["no member if all hashes are equal", answers(kv(1), kv(1), kv(1)), []],
    ["the one of three that differs", answers(kv(1), kv(2), kv(1)), [2]],
    ["also the first member", answers(kv(2), kv(1), kv(1)), [1]],
    [
      "a member whose rolling hash differs",
      answers({ rolling: 7 }, { rolling: 7 }, { rolling: 8 }),
      [3],
    ],
    ["a member whose queues differ", answers({ queues: 8 }, { queues: 7 }, { queues: 7 }), [1]],
    ["no member that sends no sum of queues", answers({ queues: 7 }, { queues: 7 }, {}), []],
    ["a member whose jobs on disk differ", answers(drift(0), drift(9), drift(0)), [2]],
    ["no member if all have the same drift", answers(drift(9), drift(9), drift(9)), []],
    ["member 0 if two hashes differ", answers(kv(1), kv(2)), [0]],
    ["member 0 if three hashes differ", answers(kv(1), kv(2), kv(3)), [0]],
    ["no member if the compact revisions differ", answers(kv(1), kv(1), kv(2, 6)), []],
    ["no member if only one hash is known", answers(kv(1), {}, {}), []],
  ])("%s", (_, hashes, found) => {
    expect(findDiverged(hashes, ids(3))).toEqual(found);
  });

  test("differing learners, whose hashes do not count for the majority", () => {
    expect(findDiverged(answers(kv(1), kv(1), kv(2)), ids(2))).toEqual([3]);
    expect(findDiverged(answers(kv(1), kv(2), kv(2)), ids(2))).toEqual([0]);
  });
});

/** Members whose states are only hashes. Proposals of the leader are applied everywhere at once. */
class Fixture {
  readonly #net = new LinkedRequests();
  readonly time = this.#net.time;
  readonly rolling = new Map<MemberId, number>();
  readonly queueSums = new Map<number, number>();
  readonly queues = { isUsed: false, checksum: 0 };
  readonly members = new Map<MemberId, PeerRequests>();
  readonly checks: readonly CorruptionCheck[];
  /** The hash of each member's disk, and the time that it takes. */
  readonly disks = new Map<number, { readonly hash?: number; readonly ms?: number }>();
  diskReads = 0;
  revision = 50;
  readonly failed: MemberId[] = [];
  readonly hashMutex = new Semaphore(1);
  /** No member collects garbage. */
  readonly point = { compactRevision: -1 };
  /** Alarms that a leader raised. */
  alarms: Alarm[] = [];
  /** Alarms that a client raised. */
  readonly ofClients: Alarm[] = [];
  readonly #table = {
    all: () => [...this.ofClients, ...this.alarms],
    automatic: () => this.alarms,
  };
  leader: MemberId | undefined = 1 as MemberId;
  away: MemberId | undefined;
  /** How many of the next messages are lost. */
  losses = 0;
  /** Whether the others know that `away` is disconnected. */
  isAwayKnown = true;

  constructor(count: number) {
    this.#net.carry = (arrive, to) => {
      if (this.losses-- <= 0 && to !== this.away) arrive();
    };
    this.checks = ids(count).map((id) => this.#member(id, ids(count)));
    for (const check of this.checks) check.start();
  }

  get requestedRevisions(): readonly number[] {
    return this.#net.sent.map(({ body }) => HASHES.request.parse(body).revision);
  }

  #member(self: MemberId, all: readonly MemberId[]): CorruptionCheck {
    const requests = this.#net.start(self);
    this.members.set(self, requests);
    this.rolling.set(self, 7);
    const revision = () => this.revision;
    return new CorruptionCheck({
      self,
      clock: this.time,
      random: new SeededRandom(self),
      logger: silentLogger,
      options: { hashCheckMs: KV_EVERY_MS },
      core: this.#core(all),
      presence: { isConnected: (id) => !this.isAwayKnown || id !== this.away },
      requests,
      hashMutex: this.hashMutex,
      session: {
        propose: (operation) => Promise.resolve(this.#apply(operation as AlarmOperation)),
      },
      state: {
        machine: {
          applied: { index: 100, term: 1 },
          get revision() {
            return revision();
          },
          collected: -1,
          point: this.point,
          layout: rowLayout(FIRST_GROUP),
          rollingHashAt: () => this.rolling.get(self),
          queueSumAt: () => this.queueSums.get(self),
          queues: this.queues,
          alarms: this.#table,
        },
        read: async () => {
          this.diskReads++;
          const { hash = 1, ms = 0 } = this.disks.get(self) ?? {};
          if (ms > 0) await new Promise<void>((resume) => this.time.timer(ms, resume));
          if (Number.isNaN(hash)) throw new Error("the view has expired");
          return { hash, compactRevision: -1 } as never;
        },
      },
      fail: () => this.failed.push(self),
    });
  }

  #core(all: readonly MemberId[]) {
    const leader = (): MemberId | undefined => this.leader;
    const status = () => {
      const profiles = all.map(profile);
      const membership = { ...NO_MEMBERSHIP, voters: all, profiles };
      return { membership } as unknown as RaftStatus;
    };
    return {
      get leader() {
        return leader();
      },
      status,
    };
  }

  #apply({ alarm }: AlarmOperation) {
    this.alarms.push(alarm);
    return { kind: "alarm", revision: 50, found: true } as const;
  }
}

function profile(id: MemberId) {
  const address = `n${id}:1`;
  const storeId = "0".repeat(32) as never;
  return { id, name: `n${id}`, storeId, peerAddress: address, clientAddress: address };
}

test.each([
  { compactRevision: -1, waiting: 0 },
  { compactRevision: 40, waiting: 3 },
])(
  "only hashes that must skip garbage wait for that of another keyspace: %o",
  async ({ compactRevision, waiting }) => {
    const { time, point, hashMutex } = new Fixture(3);
    point.compactRevision = compactRevision;
    void hashMutex.run(() => new Promise(() => undefined));

    await time.advance(KV_EVERY_MS + CHECK_MS);

    expect(hashMutex.waiting).toBe(waiting);
  },
);

describe("the leader", () => {
  test("requests the rolling hash often, and the hash of the disk rarely", async () => {
    const fixture = new Fixture(3);

    await fixture.time.advance(KV_EVERY_MS + CHECK_MS);

    const { requestedRevisions, alarms } = fixture;
    const perMember = requestedRevisions.length / 2;
    expect(perMember).toBeGreaterThanOrEqual(KV_EVERY_MS / (ROLLING_EVERY_MS + CHECK_MS));
    expect(requestedRevisions.filter((revision) => revision === 50)).toHaveLength(2);
    expect(alarms).toEqual([]);
  });

  test.for<[string, (fixture: Fixture) => unknown]>([
    ["a write", (fixture) => fixture.revision++],
    ["a change of a job", ({ queues }) => queues.checksum++],
    ["the restart of a member", ({ checks }) => checks[0]?.peerConnected()],
    ["a day", ({ time }) => time.stall(UNCHANGED_EVERY_MS)],
  ])("requests the hash of the disk again only after %s", async ([, change]) => {
    const fixture = new Fixture(2);
    const hashes = () => fixture.requestedRevisions.filter((revision) => revision > 0).length;
    await fixture.time.advance(3 * KV_EVERY_MS);
    expect(hashes()).toBe(1);

    change(fixture);
    await fixture.time.advance(3 * KV_EVERY_MS);

    expect(hashes()).toBe(2);
  });

  test("tells a member after two comparisons that it differs; the member stops serving and raises no alarm", async () => {
    const fixture = new Fixture(3);
    fixture.rolling.set(3 as MemberId, 8);

    await fixture.time.advance(ROLLING_EVERY_MS + 3 * CHECK_MS);

    expect(fixture.alarms).toEqual([]);
    expect(fixture.failed).toEqual([3]);
    expect(fixture.requestedRevisions).toHaveLength(4);
  });

  test("stops a member for its hashes, but not for an alarm that a client has raised", async () => {
    const fixture = new Fixture(3);
    fixture.ofClients.push({ member: 3n, kind: "corrupt" });
    await fixture.time.advance(ROLLING_EVERY_MS);
    expect(fixture.failed).toEqual([]);
    fixture.rolling.set(3 as MemberId, 8);

    await fixture.time.advance(ROLLING_EVERY_MS + 3 * CHECK_MS);

    expect(fixture.alarms).toEqual([]);
    expect(fixture.failed).toEqual([3]);
  });

  test("stops a member whose queues differ after the same entries", async () => {
    const fixture = new Fixture(3);
    fixture.queueSums.set(1, 5).set(2, 6).set(3, 5);

    await fixture.time.advance(ROLLING_EVERY_MS + 3 * CHECK_MS);

    expect(fixture).toMatchObject({ failed: [2], alarms: [] });
  });

  test("stops serving if it differs itself", async () => {
    const fixture = new Fixture(3);
    fixture.rolling.set(1 as MemberId, 8);

    await fixture.time.advance(ROLLING_EVERY_MS + 3 * CHECK_MS);

    expect(fixture.alarms).toEqual([]);
    expect(fixture.failed).toEqual([1]);
  });

  test("names no member while one of three is disconnected", async () => {
    const fixture = new Fixture(3);
    fixture.away = 3 as MemberId;
    fixture.rolling.set(2 as MemberId, 8);

    await fixture.time.advance(ROLLING_EVERY_MS + 3 * CHECK_MS);

    expect(fixture.alarms).toEqual([{ member: 0n, kind: "corrupt" }]);
    expect(fixture.failed).toEqual([]);
  });

  test("does not wait for a member that was disconnected after the request", async () => {
    const fixture = new Fixture(3);
    await fixture.time.advance(ROLLING_EVERY_MS - CHECK_MS);
    fixture.rolling.set(2 as MemberId, 8);
    fixture.away = 3 as MemberId;
    fixture.isAwayKnown = false;
    const connected = fixture.members.get(1 as MemberId);

    for (let look = 0; look < 5; look++) {
      await fixture.time.advance(CHECK_MS);
      connected?.disconnected(3 as MemberId);
    }

    expect(fixture.alarms).toEqual([{ member: 0n, kind: "corrupt" }]);
  });

  test.each([1, 2, 3])("repeats the request if %i messages are lost", async (losses) => {
    const fixture = new Fixture(3);
    fixture.rolling.set(3 as MemberId, 8);
    await fixture.time.advance(ROLLING_EVERY_MS - CHECK_MS);
    fixture.losses = losses;

    await fixture.time.advance(5 * CHECK_MS);

    expect(fixture.failed).toEqual([3]);
  });

  test("raises one alarm if no majority agrees, and none if the difference disappears", async () => {
    const fixture = new Fixture(3);
    fixture.rolling.set(2 as MemberId, 8);
    fixture.rolling.set(3 as MemberId, 9);
    await fixture.time.advance(ROLLING_EVERY_MS * 6);
    expect(fixture.alarms).toEqual([{ member: 0n, kind: "corrupt" }]);

    const passing = new Fixture(3);
    let requests = 0;
    passing.rolling.get = (id) => (id === 3 && ++requests === 1 ? 8 : 7);
    await passing.time.advance(ROLLING_EVERY_MS * 6);
    expect(requests).toBeGreaterThan(2);
    expect(passing.alarms).toEqual([]);
  });
});

describe("with disks that take minutes to hash", () => {
  const HASH_MS = 300_000;

  function slowFixture(hashOfThird: number): Fixture {
    const fixture = new Fixture(3);
    fixture.disks.set(1, { ms: HASH_MS / 2 });
    fixture.disks.set(2, { ms: HASH_MS });
    fixture.disks.set(3, { ms: HASH_MS / 3, hash: hashOfThird });
    return fixture;
  }

  test("the leader finds the member that differs", async () => {
    const fixture = slowFixture(2);

    await fixture.time.advance(KV_EVERY_MS + 2.1 * HASH_MS);

    expect(fixture).toMatchObject({ failed: [3], alarms: [] });
  });

  test("the rolling hashes are still compared meanwhile", async () => {
    const fixture = slowFixture(1);
    await fixture.time.advance(KV_EVERY_MS + CHECK_MS);
    fixture.rolling.set(2 as MemberId, 8);

    await fixture.time.advance(4 * ROLLING_EVERY_MS);

    expect(new Set(fixture.failed)).toEqual(new Set([2]));
  });

  test("all members learn when the check was complete, and their disks rest", async () => {
    const fixture = slowFixture(1);
    await fixture.time.advance(KV_EVERY_MS + HASH_MS / 2);
    expect(fixture.checks[0]?.status().completeAgoMs).toBeUndefined();
    fixture.revision++;

    await fixture.time.advance(1.5 * HASH_MS);

    for (const check of fixture.checks)
      expect(check.status().completeAgoMs).toBeCloseTo(HASH_MS, -4);
    expect(fixture.diskReads).toBe(3);
  });
});

test("the check is overdue if a member never has a hash, as with 0.6.0 and a large store", async () => {
  const fixture = new Fixture(3);
  fixture.disks.set(3, { hash: Number.NaN });
  await fixture.time.advance((INCOMPLETE_MAX + 0.5) * KV_EVERY_MS);
  expect(fixture.checks[0]?.status()).toEqual({ completeAgoMs: undefined, isOverdue: true });

  fixture.disks.clear();
  await fixture.time.advance(KV_EVERY_MS);

  expect(fixture.checks[0]?.status()).toEqual({
    completeAgoMs: expect.any(Number),
    isOverdue: false,
  });
});
