import { eventually } from "@holdfast/testkit";
import { type Job, open, type Queue, UnrecoverableError, type WorkerOptions } from "holdfast";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { z } from "zod";

const EMPTY = { ready: 0, delayed: 0, running: 0, dead: 0 };
const QUIET = { onError: () => undefined };

let store: Awaited<ReturnType<typeof open>>;
let queue: Queue<unknown>;
beforeEach(async () => {
  store = await open({ callTimeoutMs: 60_000 });
  queue = store.queue("jobs");
});
afterEach(() => store.close());

const until = (counts: object, of: Queue<never, unknown> = queue) =>
  expect.poll(() => of.counts(), { interval: 5, timeout: 10_000 }).toEqual({ ...EMPTY, ...counts });
const addAll = (...payloads: unknown[]) => Promise.all(payloads.map((one) => queue.add(one)));
const aborted = ({ signal }: Job) =>
  new Promise((resolve) => signal.addEventListener("abort", resolve));

/** A worker whose handlers wait until the test ends them. */
function manualWorker(options: WorkerOptions = {}) {
  const runs: (PromiseWithResolvers<void> & { job: Job })[] = [];
  const worker = queue.work(
    (job) => {
      const run = { ...Promise.withResolvers<void>(), job };
      runs.push(run);
      return Promise.race([run.promise, aborted(job)]);
    },
    { ...QUIET, ...options },
  );
  const run = (at: number) => eventually(() => runs[at], { pauseMsMax: 5 });
  return {
    worker,
    run,
    started: () => runs.map(({ job }) => job.payload),
    [Symbol.asyncDispose]: () => worker.close({ timeoutMs: 0 }),
  };
}

test("jobs start in order, one at a time by default, and leave nothing behind", async () => {
  const { revision } = await store.range("any");
  await addAll(1, 2, 3);
  expect(await queue.counts()).toEqual({ ...EMPTY, ready: 3 });
  const seen: unknown[] = [];

  const worker = queue.work(async ({ payload, attempt }) => {
    seen.push([payload, attempt, (await queue.counts()).running]);
  });
  await until({});
  await worker.close();

  expect(seen).toEqual([1, 2, 3].map((payload) => [payload, 1, 1]));
  expect(await Array.fromAsync(store.queues())).toEqual([]);
  expect((await store.range("any")).revision).toBe(revision);
});

test.for([1023, 1024, 1_400_000])("payloads of %i bytes arrive whole", async (bytes) => {
  const payloads = ["a", "b", "c"].map((letter) => letter.repeat(bytes - 2));
  await addAll(...payloads);
  await using manual = manualWorker({ concurrency: 3 });

  await manual.run(2);

  expect(manual.started()).toEqual(payloads);
});

describe("in a transaction", () => {
  const Sms = z.object({ to: z.string().refine(async (to) => to !== "") });

  test("a job exists if and only if the other writes do", async () => {
    const sms = store.queue("sms", Sms);
    await store.put("credit", "1");
    const charge = (to: string) =>
      store.transaction((tx) => {
        tx.add("credit", -1, { min: 0 });
        return tx.queue(sms).add({ to });
      });

    await expect(charge("")).rejects.toMatchObject({ code: "INVALID_VALUE" });
    expect({ ...(await charge("ann")) }).toEqual({ id: expect.any(String), isNew: true });
    await expect(charge("bob")).rejects.toMatchObject({ code: "OUT_OF_BOUNDS" });

    expect(await sms.counts()).toEqual({ ...EMPTY, ready: 1 });
    expect((await store.get("credit"))?.text()).toBe("0");
  });

  test("a function that runs again adds its job once", async () => {
    let runs = 0;

    await store.transaction(async (tx) => {
      await tx.get("key");
      if (runs++ === 0) await store.unfenced((keys) => keys.put("key", ""));
      tx.queue("jobs").add(runs);
    });

    expect([runs, await queue.counts()]).toEqual([2, { ...EMPTY, ready: 1 }]);
  });

  test("an add through the outer handle is rejected", async () => {
    await expect(store.transaction(() => queue.add(1))).rejects.toMatchObject({
      code: "INVALID_ARGUMENT",
    });
    expect(await queue.counts()).toEqual(EMPTY);
  });
});

test("an id suppresses duplicates until its time after the job's end is over", async () => {
  const add = async () => (await queue.add(1, { id: "a", idTtlSeconds: 60 })).isNew;
  expect([await add(), await add()]).toEqual([true, false]);
  const worker = queue.work(() => undefined);
  await until({});
  await worker.close();

  await store.member.advanceTime(50_000);
  expect(await add()).toBe(false);
  await store.member.advanceTime(12_000);

  expect(await Array.fromAsync(store.queues())).toEqual([]);
  expect(await add()).toBe(true);
});

test("a delayed job does not start early, and does not hold up its group meanwhile", async () => {
  await using manual = manualWorker();
  await queue.add("later", { group: "g", delayMs: 60_000 });
  await queue.add("now", { group: "g" });
  (await manual.run(0)).resolve();
  await until({ delayed: 1 });

  await store.member.advanceTime(50_000);
  expect(await queue.counts()).toEqual({ ...EMPTY, delayed: 1 });
  await store.member.advanceTime(10_000);

  await manual.run(1);
  expect(manual.started()).toEqual(["now", "later"]);
});

test("a group keeps its order through a retry, and holds up no other", async () => {
  await using manual = manualWorker({ concurrency: 8, backoffMs: 60_000 });
  for (const job of ["a1", "a2", "b1", "b2"]) await queue.add(job, { group: job[0] });
  (await manual.run(0)).reject(new Error("later"));
  (await manual.run(1)).resolve();
  (await manual.run(2)).resolve();
  await until({ ready: 1, delayed: 1 });

  await store.member.advanceTime(91_000);
  (await manual.run(3)).resolve();
  await manual.run(4);

  expect(manual.started()).toEqual(["a1", "b1", "b2", "a1", "a2"]);
  expect((await manual.run(3)).job.attempt).toBe(2);
});

test("the queue's concurrency applies to all workers together, and a pause stops them", async () => {
  await queue.setConcurrency(3);
  await using first = manualWorker({ concurrency: 2 });
  await using _second = manualWorker({ concurrency: 2 });
  await addAll(1, 2, 3, 4, 5);
  await until({ ready: 2, running: 3 });

  await queue.pause();
  (await first.run(0)).resolve();
  await until({ ready: 2, running: 2 });
  await queue.setConcurrency(Number.POSITIVE_INFINITY);
  await queue.resume();

  await until({ running: 4 });
});

test("a worker prefetches short jobs, and gives them back in order when one is slow", async () => {
  const [seen, slow] = [[] as unknown[], Promise.withResolvers<void>()];
  const slots = async () => (await queue.status()).slots;
  const handle = ({ payload, attempt }: Job) => {
    if (payload !== "short") seen.push([payload, attempt]);
    return payload === "slow" ? slow.promise : undefined;
  };
  await using _worker = queue.work(handle);
  await eventually(async () => {
    await addAll(...Array(100).fill("short"));
    await until({});
    return (await slots()) > 1;
  });

  await addAll("slow", 1, 2, 3);
  await until({ ready: 3, running: 1 });
  expect(await slots()).toBe(1);
  slow.resolve();

  await until({});
  expect(seen).toEqual(["slow", 1, 2, 3].map((payload) => [payload, 1]));
});

test("a job does not time out while it waits for handlers that compute", async () => {
  await addAll(...Array(16).keys());
  let runs = 0;

  await using _worker = queue.work(
    () => {
      runs++;
      for (const end = performance.now() + 100; performance.now() < end;);
    },
    { ...QUIET, concurrency: 16, timeoutMs: 1000, attemptsMax: 1 },
  );

  await until({});
  expect(runs).toBe(16);
});

test("the event loop runs between handlers that compute for long", async () => {
  const events: string[] = [];
  await addAll(1, 2, 3);

  await using _worker = queue.work(
    () => {
      events.push("job");
      setImmediate(() => events.push("loop"));
      for (const endsAt = performance.now() + 20; performance.now() < endsAt;);
    },
    { concurrency: 3 },
  );

  await until({});
  expect(events.join()).not.toContain("job,job,job");
});

describe("a dead job", () => {
  test("keeps its payload and error after its last attempt, until it is retried", async () => {
    const attempts: number[] = [];
    await using _worker = queue.work(
      ({ attempt }) => {
        if (attempts.push(attempt) <= 3) throw new Error("no carrier");
      },
      { ...QUIET, attemptsMax: 3, backoffMs: 1 },
    );
    const { id } = await queue.add({ to: "ann" });
    await until({ dead: 1 });

    expect(await Array.fromAsync(queue.dead())).toMatchObject([
      { id, payload: { to: "ann" }, attempts: 3, error: expect.stringContaining("no carrier") },
    ]);
    expect([await queue.retryDead("other"), await queue.retryDead(id)]).toEqual([0, 1]);
    await until({});
    expect(attempts).toEqual([1, 2, 3, 1]);
  });

  test("results at once from an invalid payload or an UnrecoverableError", async () => {
    await queue.add("text", { id: "1" });
    await queue.add(7, { id: "2" });

    await using _worker = store.queue("jobs", z.number()).work(() => {
      throw new UnrecoverableError("never");
    }, QUIET);

    await until({ dead: 2 });
    expect(await Array.fromAsync(queue.dead())).toMatchObject([
      { attempts: 1, error: expect.stringContaining("expected number") },
      { attempts: 1, error: expect.stringContaining("never") },
    ]);
  });

  test("results from a handler that hangs, which loses its slot and its writes", async () => {
    const late = Promise.withResolvers<unknown>();
    await addAll("hangs", "next");

    await using _worker = queue.work(
      async (job) => {
        if (job.payload === "next") return;
        await aborted(job);
        late.resolve(store.put("late", "").catch((error) => error));
        await Promise.withResolvers().promise;
      },
      { ...QUIET, attemptsMax: 1, timeoutMs: 200 },
    );

    await until({ dead: 1 });
    expect(await late.promise).toMatchObject({ code: "LEASE_LOST" });
    expect(await Array.fromAsync(queue.dead())).toMatchObject([
      { payload: "hangs", error: expect.stringContaining("timed out after 200 ms") },
    ]);
  });

  test("is listed, retried and deleted on any page", async () => {
    await addAll(...Array.from({ length: 600 }, (_, at) => at));
    const fail = () => Promise.reject(new UnrecoverableError());
    await using _worker = queue.work(fail, { ...QUIET, concurrency: 200 });
    await until({ dead: 600 });

    expect(new Set(await Array.fromAsync(queue.dead(), ({ payload }) => payload)).size).toBe(600);
    await queue.pause();
    expect(await queue.retryDead({ all: true })).toBe(600);
    await queue.resume();
    await until({ dead: 600 });
    expect(await queue.deleteDead({ all: true })).toBe(600);
    await until({});
  });
});

test("clear deletes the ready, grouped and delayed jobs, and frees their ids", async () => {
  const options = (at: number) => ({ id: `${at}`, group: `${at % 7}`, delayMs: (at % 2) * 60_000 });
  await Promise.all(Array.from({ length: 700 }, (_, at) => queue.add(at, options(at))));

  expect(await queue.clear()).toBe(700);

  expect(await Array.fromAsync(store.queues())).toEqual([]);
});

describe("finish", () => {
  test("commits its writes and jobs with the job's end", async () => {
    await queue.add(1);
    const after = Promise.withResolvers();

    await using _worker = queue.work(async (job) => {
      await job.finish((tx) => {
        tx.add("done", 1);
        tx.queue("next").add(2);
      });
      await store.put("afterwards", "");
      after.resolve([await queue.counts(), await job.finish().catch(({ code }) => code)]);
      throw new Error("too late to matter");
    }, QUIET);

    expect(await after.promise).toEqual([EMPTY, "INVALID_ARGUMENT"]);
    expect((await store.get("done"))?.text()).toBe("1");
    expect(await store.queue("next").counts()).toEqual({ ...EMPTY, ready: 1 });
  });

  test("fails the attempt if it is rejected, even without an await", async () => {
    await queue.add(1);

    await using _worker = queue.work(
      (job) => void job.finish((tx) => tx.add("stock", -1, { min: 0 })),
      { ...QUIET, attemptsMax: 1 },
    );

    await until({ dead: 1 });
  });

  test("fails the attempt if it was rejected before the handler returns, unless it is repeated", async () => {
    await addAll("gives up", "repeats");

    await using _worker = queue.work(
      async (job) => {
        await job.finish((tx) => tx.add("stock", -1, { min: 0 })).catch(() => undefined);
        if (job.payload === "repeats") await job.finish();
      },
      { ...QUIET, attemptsMax: 1 },
    );

    await until({ dead: 1 });
    expect(await Array.fromAsync(queue.dead())).toMatchObject([{ payload: "gives up" }]);
  });

  test.for<[string, (job: Job, write: Promise<unknown>) => unknown]>([
    ["beside it", (job, write) => Promise.all([job.finish(), write])],
    ["that the handler does not await", () => undefined],
  ])("does not reject a write %s", async ([, handle]) => {
    const writes: Promise<unknown>[] = [];
    await addAll(...Array(20).keys());

    await using _worker = queue.work((job) => {
      const key = `done/${job.payload}`;
      const write = Promise.all([
        store.transaction(async (tx) => tx.put(key, (await tx.get(key))?.text() ?? "")),
        store.queue("next").add(key),
      ]);
      writes.push(write);
      return handle(job, write);
    });

    await until({});
    await Promise.all(writes);
    expect((await store.range({ prefix: "done/" })).count).toBe(20);
    expect(await store.queue("next").counts()).toEqual({ ...EMPTY, ready: 20 });
  });

  test("leaves no job waiting for a handler that goes on afterwards", async () => {
    const tail = Promise.withResolvers<void>();
    const seen: unknown[] = [];
    await addAll(1, 2);

    await using _worker = queue.work(async (job) => {
      seen.push([job.payload, job.attempt]);
      await job.finish();
      await tail.promise;
    });

    await eventually(async () => seen.length === 1 && (await queue.status()).slots === 0);
    expect(await queue.counts()).toEqual({ ...EMPTY, ready: 1 });
    tail.resolve();
    await until({});
    expect(seen).toEqual([
      [1, 1],
      [2, 1],
    ]);
  });

  test.for<[string, (job: Job) => Promise<unknown>]>([
    ["finish", (job) => job.finish((tx) => tx.put("stale", ""))],
    ["a put", () => store.put("stale", "")],
    ["a transaction", () => store.transaction((tx) => tx.put("stale", ""))],
    ["an add", () => queue.add("stale")],
    ["a put inside a lock", () => store.withLock("lock", () => store.put("stale", ""))],
  ])("%s of a claim that the cluster has ended is rejected", async ([, write]) => {
    const outcome = Promise.withResolvers();
    await queue.add(1);

    await using _worker = queue.work(
      async (job) => {
        // Only the cluster's clock advances, so this process believes in its claim.
        await store.member.advanceTime(3_600_000);
        outcome.resolve([await write(job).catch(({ code }) => code), job.signal.aborted]);
      },
      { ...QUIET, attemptsMax: 1 },
    );

    expect(await outcome.promise).toEqual(["LEASE_LOST", true]);
    expect(await store.get("stale")).toBeUndefined();
    await until({ dead: 1 });
  });
});

describe("close", () => {
  test("lets a running job finish, and starts no other", async () => {
    await addAll(1, 2);
    const manual = manualWorker();
    const run = await manual.run(0);

    const closing = manual.worker.close();
    run.resolve();
    await closing;

    expect([manual.started(), run.job.signal.aborted]).toEqual([[1], false]);
    expect(await queue.status()).toMatchObject({ ...EMPTY, ready: 1, workers: 0 });
  });

  test("returns a job that outlasts it, first in line and without an attempt", async () => {
    await addAll(1, 2);
    const first = manualWorker();
    const { job } = await first.run(0);

    await first.worker.close({ timeoutMs: 10 });

    await using second = manualWorker();
    expect(job.signal.reason).toMatchObject({ code: "CLOSED" });
    expect((await second.run(0)).job).toMatchObject({ payload: 1, attempt: 1 });
  });

  test("ends with the shortest timeout of all its calls", async () => {
    await queue.add(1);
    const manual = manualWorker();
    await manual.run(0);

    await Promise.all([
      manual.worker.close({ timeoutMs: 3_600_000 }),
      manual.worker.close({ timeoutMs: 0 }),
    ]);

    await until({ ready: 1 });
  });

  test("does not wait for the handler that calls it", async () => {
    await addAll(1, 2);

    const worker: ReturnType<Queue["work"]> = queue.work(() => worker.close());

    await until({ ready: 1 });
    await worker.close();
    expect((await queue.status()).totals.finished).toBe(1);
  });
});

test("a namespace has its own queues", async () => {
  const tenant = store.namespace("t/");
  await tenant.transaction((tx) => tx.queue("jobs").add(1));
  await queue.add(2);
  const names = (of: typeof tenant) => Array.fromAsync(of.queues(), ({ name }) => name);

  expect([await names(store), await names(tenant)]).toEqual([["jobs", "t/jobs"], ["jobs"]]);
  await using _worker = tenant
    .queue("jobs")
    .work((job) => job.finish((tx) => tx.put("seen", `${job.payload}`)));
  await until({}, store.queue("t/jobs"));
  expect((await store.get("t/seen"))?.text()).toBe("1");
});

test.for<[string, () => unknown]>([
  ["an empty name", () => store.queue("")],
  ["a long name", () => store.namespace("t/").queue("n".repeat(254))],
  ["an empty id", () => queue.add(1, { id: "" })],
  ["a long group", () => queue.add(1, { group: "é".repeat(128) })],
  ["a negative delay", () => queue.add(1, { delayMs: -1 })],
  ["BullMQ's delay", () => queue.add(1, { delay: 1 } as never)],
  ["no concurrency", () => queue.work(() => undefined, { concurrency: 0 })],
  ["a missing id", () => queue.deleteDead(undefined as never)],
])("%s is rejected", async ([, call]) => {
  await expect(Promise.try(call)).rejects.toMatchObject({ code: "INVALID_ARGUMENT" });
});
