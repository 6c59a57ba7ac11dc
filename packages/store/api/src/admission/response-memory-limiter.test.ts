import type { Clock } from "@holdfast/base";
import { expect, test } from "vitest";
import { ResponseMemoryLimiter, type ResponseReservation } from "./response-memory-limiter.ts";

const LIMITS = { smallBytesMax: 10, reservedBytesMax: 200, waitingMax: 2, waitMs: 15, sendMs: 10 };
const BYTES_MAX = 100;

/**
 * Returns reads whose reservations and time the test controls. Two answers of 60 bytes leave no
 * room for a third.
 */
function setUp() {
  let nowMs = 0;
  const timers = new Set<{ readonly due: number; readonly fire: () => void }>();
  const clock: Clock = {
    now: () => nowMs,
    timer: (delayMs, fire) => {
      const timer = { due: nowMs + delayMs, fire };
      timers.add(timer);
      return () => void timers.delete(timer);
    },
  };
  const responses = new ResponseMemoryLimiter(clock, LIMITS);
  const kept: ResponseReservation[] = [];
  const read = (
    bytes: number,
    { timeoutMs = Infinity, signal = { aborted: false }, from = responses } = {},
  ) => {
    const receiver = { signal, keep: (one: ResponseReservation) => void kept.push(one) };
    return from.read({ timeoutMs, bytesMax: BYTES_MAX, receiver }, async (budget) => {
      budget.spendValue(bytes);
      budget.check();
      return bytes;
    });
  };
  const pass = async (ms: number): Promise<void> => {
    await new Promise(setImmediate);
    nowMs += ms;
    for (const timer of timers) if (timer.due <= nowMs && timers.delete(timer)) timer.fire();
    await new Promise(setImmediate);
  };
  const keyspace = () => ({ from: new ResponseMemoryLimiter(clock, LIMITS, responses) });
  return { keyspace, read, kept, pass, fill: () => Promise.all([read(60), read(60)]) };
}

test("a large read waits until a response is released, and a small one does not", async () => {
  const { read, kept, pass, fill } = setUp();
  await fill();

  const third = read(60);
  await pass(1);
  expect(await read(10)).toBe(10);
  expect(kept).toHaveLength(2);

  kept[0]?.release();
  expect(await third).toBe(60);
});

test("a read is rejected if too many wait, at its deadline, and after the longest wait", async () => {
  const { read, pass, fill } = setUp();
  await fill();
  const rejected: string[] = [];
  const note = (name: string) => (failure: unknown) => {
    expect(failure).toMatchObject({ code: "OVERLOADED", retryable: true });
    rejected.push(name);
  };

  read(60).catch(note("patient"));
  read(60, { timeoutMs: 5 }).catch(note("deadline"));
  read(60).catch(note("too many"));

  await pass(5);
  expect(rejected).toEqual(["too many", "deadline"]);
  await pass(10);
  expect(rejected).toEqual(["too many", "deadline", "patient"]);
});

test("slow clients lose their answers only if a read waits, and only as many as it needs", async () => {
  const { read, kept, pass, fill } = setUp();
  await fill();
  const aborted: number[] = [];
  for (const [at, one] of kept.entries()) one.sending(() => aborted.push(at));

  await pass(1_000);
  expect(aborted).toEqual([]);

  expect(await read(60)).toBe(60);
  expect(aborted).toEqual([0]);
});

test("reads that fail or are cancelled keep no reservation", async () => {
  const { read, kept, pass, fill } = setUp();
  await fill();
  const cancelled = read(60, { signal: { aborted: true } }).catch((failure) => failure.code);
  await pass(1);

  for (const one of kept) one.release();

  expect(await cancelled).toBe("ABORTED");
  await expect(read(101)).rejects.toMatchObject({ code: "ANSWER_TOO_LARGE" });
  expect(await Promise.all([read(100), read(100)])).toEqual([100, 100]);
});

test("a client that keeps receiving parts keeps its response", async () => {
  const { read, kept, pass, fill } = setUp();
  await fill();
  const aborted: number[] = [];
  for (const [at, one] of kept.entries()) one.sending(() => aborted.push(at));
  await pass(LIMITS.sendMs);

  kept[0]?.progressed();
  await read(60);

  expect(aborted).toEqual([1]);
});

test("a cancelled read does not cost a slow client its response", async () => {
  const { read, kept, pass, fill } = setUp();
  await fill();
  const aborted: number[] = [];
  for (const [at, one] of kept.entries()) one.sending(() => aborted.push(at));
  const signal = { aborted: false };
  const cancelled = read(60, { signal }).catch((failure: unknown) => failure);
  await pass(1);

  signal.aborted = true;
  await pass(LIMITS.sendMs);

  expect(aborted).toEqual([]);
  expect(await cancelled).toMatchObject({ outcome: "not-applied" });
});

test("a cancelled read gives its slot in the queue to another one", async () => {
  const { read, kept, pass, fill } = setUp();
  await fill();
  const signal = { aborted: false };
  const first = read(60);
  read(60, { signal }).catch(() => undefined);
  await pass(1);

  signal.aborted = true;
  const third = read(60);
  await pass(1);
  for (const one of kept.splice(0)) one.release();

  expect(await Promise.all([first, third])).toEqual([60, 60]);
});

test("a keyspace whose clients do not read delays only itself", async () => {
  const { keyspace, read, kept, pass } = setUp();
  const [stalled, other] = [keyspace(), keyspace()];
  await read(60, stalled);
  const waiting = read(60, stalled);
  await expect(read(60, stalled)).rejects.toMatchObject({ code: "OVERLOADED" });

  expect(await read(60, other)).toBe(60);

  const aborted: string[] = [];
  kept[1]?.sending(() => aborted.push("other"));
  kept[0]?.sending(() => aborted.push("stalled"));
  await pass(10);
  expect([await waiting, aborted]).toEqual([60, ["stalled"]]);
});
