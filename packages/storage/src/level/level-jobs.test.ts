import { expect, test } from "vitest";
import { LevelJobs } from "./level-jobs.ts";

test("engines share the thread pool, and one's queue does not delay another", async () => {
  const jobs = new LevelJobs(2);
  const [busy, quiet] = [jobs.createGate(), jobs.createGate()];
  const started: string[] = [];
  let [running, most] = [0, 0];
  const job = (name: string) => async () => {
    started.push(name);
    most = Math.max(most, ++running);
    await new Promise(setImmediate);
    running--;
  };

  await Promise.all([
    ...Array.from({ length: 20 }, () => busy.run(job("busy"))),
    quiet.run(job("quiet")),
  ]);

  expect(most).toBe(2);
  expect(started.indexOf("quiet")).toBe(2);
});

test("an engine whose jobs hang leaves a thread to the others", async () => {
  const jobs = new LevelJobs(2);
  const stalled = jobs.createGate(1);
  for (let at = 0; at < 2; at++) void stalled.run(() => new Promise(() => undefined));

  expect(await jobs.createGate(1).run(async () => "done")).toBe("done");
});
