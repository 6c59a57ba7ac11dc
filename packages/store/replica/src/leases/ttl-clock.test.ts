import { expect, test } from "vitest";
import type { MemberReport } from "../peers/member-reports.ts";
import { TtlClock, type TtlClockDeps } from "./ttl-clock.ts";

test("the leader's clock loses no time while it is being read", () => {
  let timeMs = 0;
  // Unlike in the simulator, time passes within a call.
  const now = () => ++timeMs;
  const wallMs = () => 1_000_000 + now();
  const clock = new TtlClock({
    clock: { now },
    core: { isLeader: true, term: 1 },
    state: { machine: { applied: { term: 1 }, deadlines: {} } },
    clusterClock: { earliest: wallMs, latest: wallMs },
  } as unknown as TtlClockDeps);

  for (let read = 0; read < 10_000; read++) clock.ofLeader();

  expect(clock.ofLeader()).toMatchObject({ timeMs: expect.closeTo(wallMs(), -2), offsetMs: 0 });
});

const NOW_MS = 1_800_000_000_000;
const MONTH_MS = 30 * 86_400_000;

/** Starts the clock of a leader of term 4 that has heard from the leader of an earlier term. */
function startedAfter(ttlTime: object, logged: object, wallMs: number) {
  const clock = new TtlClock({
    clock: { now: () => 0 },
    core: { isLeader: true, term: 4 },
    state: { machine: { applied: { term: 4 }, deadlines: { clock: logged } } },
    clusterClock: { earliest: () => wallMs, latest: () => wallMs },
  } as unknown as TtlClockDeps);
  clock.received({ ttlTime, askedAt: 0, receivedAt: 0 } as MemberReport);
  return clock.ofLeader();
}

test("a new leader does not jump ahead to a clock that a later leader has set back", () => {
  const report = { term: 1, timeMs: NOW_MS, offsetMs: 0 };
  const logged = { timeMs: NOW_MS - MONTH_MS, offsetMs: -MONTH_MS };

  expect(startedAfter(report, logged, NOW_MS)).toMatchObject(logged);
});

test("a new leader continues its predecessor's clock after a jump that is not logged yet", () => {
  const report = { term: 3, timeMs: NOW_MS, offsetMs: MONTH_MS };
  const logged = { timeMs: NOW_MS - 50_000, offsetMs: 0 };

  expect(startedAfter(report, logged, NOW_MS - MONTH_MS)).toMatchObject({ timeMs: NOW_MS });
});
