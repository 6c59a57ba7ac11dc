import type { Clock } from "@holdfast/base";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { TimeSlicer, YieldingTimeSlicer } from "./time-slicer.ts";

test("all waiting tasks share one slice per iteration, in the order of their requests", async () => {
  const { time, slices, work } = createFixture();
  const log: string[] = [];
  const run = async (name: string): Promise<void> => {
    await slices.next();
    log.push(`${name}@${time.iterations}`);
    work(2);
  };
  for (const name of ["a", "b", "c", "d", "e", "f", "g"]) void run(name);

  await time.runDeferred();

  expect(log).toEqual(["a@1", "b@1", "c@1", "d@2", "e@2", "f@2", "g@3"]);
  expect(slices.waitingCount).toBe(0);
});

test("a slice begins with the first check of an iteration", async () => {
  const { time, slices, work } = createFixture();

  work(100);
  expect(slices.shouldYield()).toBe(false);
  work(4);
  expect(slices.shouldYield()).toBe(false);
  work(1);
  expect(slices.shouldYield()).toBe(true);
  await time.runDeferred();
  expect(slices.shouldYield()).toBe(false);
});

test("replicas with waiting work divide the slice equally, and the last one gets all of it", async () => {
  const time = new ManualTime();
  const busy = new Set<TimeSlicer>();
  // Node.js runs all microtasks between two immediates, and `ManualTime` does not.
  const eventLoop = {
    defer: setImmediate,
    next: () => new Promise<void>((go) => setImmediate(go)),
  };
  let log = "";
  const run = async (name: string, steps: number): Promise<void> => {
    const slices = new TimeSlicer(time, eventLoop, 4, busy);
    for (let left = steps; left > 0; log += " ") {
      await slices.next();
      for (; left > 0 && !slices.shouldYield(); left--) {
        log += name;
        time.stall(1);
      }
    }
  };

  await Promise.all([run("a", 12), run("b", 4)]);

  expect(log).toBe("aa bb aa bb aaaa aaaa ");
});

test("idle slices do not use the event loop", async () => {
  const { time, slices } = createFixture();

  expect(slices.shouldYield()).toBe(false);
  await time.runDeferred();
  const { iterations } = time;
  await time.runDeferred();

  expect(time.iterations).toBe(iterations);
});

test.for([
  { otherWorkMs: 0, sliceMs: 0.5 },
  { otherWorkMs: 8, sliceMs: 2 },
  { otherWorkMs: 100, sliceMs: 5 },
])(
  "after $otherWorkMs ms of other work, a long read gets $sliceMs ms",
  async ({ otherWorkMs, sliceMs }) => {
    const { time, slices, work } = createFixture(YieldingTimeSlicer);
    let workedMs = 0;
    void slices.next().then(() => {
      for (; !slices.shouldYield(); workedMs += 0.25) work(0.25);
    });

    work(otherWorkMs);
    await time.runDeferred();

    expect(workedMs).toBe(sliceMs);
  },
);

function createFixture(Kind = TimeSlicer) {
  const time = new ManualTime();
  let now = 0;
  const clock: Clock = { now: () => now, timer: time.timer.bind(time) };
  const slices = new Kind(clock, time, 5);
  return {
    time,
    slices,
    work: (ms: number) => {
      now += ms;
    },
  };
}
