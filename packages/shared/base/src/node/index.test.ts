import { setImmediate as immediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { SystemClock, SystemEventLoop, SystemRandom } from "./index.ts";

const clock = new SystemClock();

test("time never decreases, and a timer never fires early", async () => {
  for (let part = 0; part < 50; part++) {
    // Node counts in whole milliseconds, so a timer that starts at the end of one could fire early.
    const setAt = Math.ceil(clock.now()) + part / 50;
    while (clock.now() < setAt);
    const due = clock.now() + 3;
    const fired = await new Promise<number>((resolve) => {
      clock.timer(3, () => resolve(clock.now()));
    });

    expect(fired).toBeGreaterThanOrEqual(due);
  }
});

test("a delay above the limit of setTimeout is split, and the timer fires once at its end", async () => {
  let now = 0;
  const set: { readonly look: () => void; readonly delayMs: number }[] = [];
  class RecordingClock extends SystemClock {
    override now = () => now;
    override setTimeout = (look: () => void, delayMs: number) =>
      set.push({ look, delayMs }) as never;
  }
  let fired = 0;
  new RecordingClock().timer(2 ** 32, () => fired++);
  for (const { look, delayMs } of set) {
    now += delayMs;
    look();
  }
  await immediate();

  // `setTimeout` would fire a longer delay after 1 ms.
  expect(set.map(({ delayMs }) => delayMs)).toEqual([2 ** 31 - 1, 2 ** 31 - 1, 2]);
  expect(fired).toBe(1);
});

test("input that has arrived is handled before a due timer", async () => {
  const order: string[] = [];
  const fired = new Promise<void>((resolve) => {
    clock.timer(1, () => {
      order.push("timer");
      resolve();
    });
  });
  const blockedUntil = clock.now() + 10;
  while (clock.now() < blockedUntil);
  setImmediate(() => order.push("input"));

  await fired;

  expect(order).toEqual(["input", "timer"]);
});

test("a cancelled timer does not fire, even if it is due", async () => {
  let fired = false;
  const cancel = clock.timer(0, () => {
    fired = true;
  });
  const sibling = new Promise<void>((resolve) => {
    setTimeout(() => {
      cancel();
      resolve();
    }, 1);
  });
  // Both are due in the same event-loop iteration.
  for (const since = performance.now(); performance.now() - since < 5;);

  await sibling;
  await immediate();
  await immediate();

  expect(fired).toBe(false);
});

test("a deferred task runs after all microtasks", async () => {
  const order: string[] = [];
  const eventLoop = new SystemEventLoop();
  eventLoop.defer(() => order.push("deferred"));
  process.nextTick(() => order.push("tick"));
  await Promise.resolve().then(() => order.push("promise"));

  await eventLoop.next();

  expect(order.at(-1)).toBe("deferred");
});

test("random numbers cover all 32 bits and differ between generators", () => {
  const random = new SystemRandom();
  const drawn = Array.from({ length: 2000 }, () => random.uint32());

  expect(new Set(drawn).size).toBeGreaterThan(1990);
  expect(drawn.reduce((all, number) => (all | number) >>> 0, 0)).toBe(0xffff_ffff);
  expect(new SystemRandom().uint32()).not.toBe(new SystemRandom().uint32());
});
