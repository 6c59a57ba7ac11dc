import { eventually, type Subprocess, temporaryDirectory } from "@holdfast/testkit";
import { type JobCounts, open, type Queue } from "holdfast";
import { expect, test } from "vitest";
import { runProgram, startProgram } from "../embedded/run-program.ts";
import { NO_JOBS, untilCounts } from "../support/job-counts.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

const CALLS = { callTimeoutMs: 60_000 };
const QUIET = { onError: () => undefined };
const NEIGHBOURS = 100;
const STARTS_MAX = 10;

// The members check their jobs all the time. A false finding would log an error.
const cluster = sharedCluster({ limits: { hashCheckMs: 1_000 } });

const CONNECT = `import { connect } from "holdfast";
  const store = await connect(process.argv[1].split(","));`;
const startApplication = (code: string): Subprocess =>
  startProgram(CONNECT + code, cluster().endpoints.join());

test("kill -9 of the leader under load loses no job, and repeats no finish", async () => {
  await using store = await cluster().connect(CALLS);
  const queue = store.queue<number>("load");
  let [added, finished, isOver] = [0, 0, false];
  await using _worker = queue.work(
    async (job) => {
      await job.finish((tx) => void tx.add(`load/${job.payload}`, 1));
      finished++;
    },
    { concurrency: 32, backoffMs: 10, ...QUIET },
  );
  const producers = Array.from({ length: 16 }, async () => {
    while (!isOver) await queue.add(added++, { group: `g${added % 50}` });
  });
  await eventually(() => finished > 300, { within: 30_000 });

  await (await cluster().leader()).kill();
  const before = finished;
  await eventually(() => finished > before + 300, { within: 30_000 });
  isOver = true;
  await Promise.all(producers);

  await untilCounts(queue, {});
  const sums = await Array.fromAsync(store.list({ prefix: "load/" }), (entry) => entry.text());
  expect(sums).toEqual(Array.from({ length: added }, () => "1"));
  await repair(cluster());
}, 120_000);

test("the jobs of a killed and of a paused worker return, and the paused one cannot finish", async () => {
  await using store = await cluster().connect(CALLS);
  const [ofKilled, ofPaused] = [store.queue("killed"), store.queue("paused")];
  await Promise.all([ofKilled.add(1), ofPaused.add(1)]);
  const worker = (queue: string): string => `
    store.queue("${queue}").work(async (job) => {
      const resumed = new Promise((resume) => process.once("SIGCONT", resume));
      console.log("started");
      await resumed;
      console.log(await job.finish((tx) => tx.put("by/${queue}", "first")).catch(({ code }) => code));
    }, { ttlSeconds: 2, onError() {} });`;
  await using killed = startApplication(worker("killed"));
  await using paused = startApplication(worker("paused"));
  await Promise.all([killed, paused].map((one) => one.prints(/started/)));

  await killed.kill();
  paused.signal("SIGSTOP");

  for (const queue of [ofKilled, ofPaused]) {
    await using _next = queue.work((job) =>
      job.finish((tx) => tx.put(`by/${queue.name}`, `attempt ${job.attempt}`)),
    );
    await untilCounts(queue, {});
  }
  paused.signal("SIGCONT");
  await paused.prints(/LEASE_LOST/);
  const { entries } = await store.range({ prefix: "by/" });
  expect(entries.map((entry) => entry.text())).toEqual(["attempt 2", "attempt 2"]);
}, 120_000);

/** Exits when only dead jobs are left. Jobs wait for a write, so that they overlap the crash. */
const CRASHING_WORKER = `
  const queue = store.queue("crash");
  queue.work(async (job) => {
    await store.put("started", job.id);
    if (job.id === "poison") process.kill(process.pid, "SIGKILL");
    await job.finish((tx) => void tx.add("crash/finished", 1));
  }, { concurrency: 32, attemptsMax: 2, ttlSeconds: 2 });
  setInterval(async () => {
    const { ready, delayed, running } = await queue.counts();
    if (ready + delayed + running === 0) process.exit(0);
  }, 50);`;

function addPoison(queue: Queue<unknown>): Promise<unknown> {
  const ids = Array.from({ length: NEIGHBOURS }, (_, at) => `job ${at}`).toSpliced(5, 0, "poison");
  return Promise.all(ids.map((id) => queue.add(null, { id })));
}

async function restartUntilDone(start: () => Subprocess): Promise<void> {
  for (let starts = 0; starts < STARTS_MAX; starts++) {
    await using program = start();
    if ((await program.exited) === 0) return;
    expect(program.endedBy, program.stderr).toBe("SIGKILL");
  }
  throw new Error(`the worker still crashes after ${STARTS_MAX} starts`);
}

async function expectOnlyPoisonDead(
  store: Pick<Awaited<ReturnType<typeof open>>, "queue" | "get">,
) {
  const dead = await Array.fromAsync(store.queue("crash").dead());
  expect(dead).toMatchObject([{ id: "poison", error: expect.stringContaining("crashed") }]);
  expect((await store.get("crash/finished"))?.text()).toBe(`${NEIGHBOURS}`);
}

test.concurrent("a job that crashes its worker ends dead, and no neighbour does", async () => {
  await using store = await cluster().connect(CALLS);
  await addPoison(store.queue("crash"));

  await restartUntilDone(() => startApplication(CRASHING_WORKER));

  await expectOnlyPoisonDead(store);
}, 120_000);

test.concurrent("the same holds if the job also crashes the embedded store", async () => {
  await using directory = await temporaryDirectory();
  {
    await using first = await open({ data: directory.path, ...CALLS });
    await addPoison(first.queue("crash"));
  }
  const opening = `import { open } from "holdfast"; const store = await open({ data: process.argv[1] });`;

  await restartUntilDone(() => startProgram(opening + CRASHING_WORKER, directory.path));

  await using store = await open({ data: directory.path, ...CALLS });
  await expectOnlyPoisonDead(store);
}, 120_000);

test("a trace continues from add to the handler and its calls", async () => {
  const output = await runProgram(
    `${CONNECT}
    const { context, trace } = await import("@opentelemetry/api");
    const { AsyncLocalStorageContextManager } = await import("@opentelemetry/context-async-hooks");
    const sdk = await import("@opentelemetry/sdk-trace");
    const exporter = new sdk.InMemorySpanExporter();
    trace.setGlobalTracerProvider(new sdk.TracerProvider({ spanProcessors: [new sdk.SimpleSpanProcessor({ exporter })] }));
    context.setGlobalContextManager(new AsyncLocalStorageContextManager());
    const { promise, resolve } = Promise.withResolvers();
    const worker = store.queue("traced").work(() => store.get("any").then(resolve));
    await trace.getTracer("test").startActiveSpan("order", (order) => store.queue("traced").add(1).then(() => order.end()));
    await promise;
    await worker.close();
    await store.close();
    const spans = exporter.getFinishedSpans();
    const path = (span) => span ? [...path(spans.find((one) => one.spanContext().spanId === span.parentSpanContext?.spanId)), span.name] : [];
    console.log(path(spans.find(({ name }) => name === "get")).join(" > "));`,
    cluster().endpoints.join(),
  );

  expect(output).toBe("order > process traced > get\n");
});

test("closing a client stops its handlers, returns their jobs without an attempt, and lets the process end", async () => {
  await using store = await cluster().connect(CALLS);
  const queue = store.queue("closed");
  await queue.add(1);

  const output = await runProgram(
    `${CONNECT}
    const { promise, resolve } = Promise.withResolvers();
    store.queue("closed").work(({ signal }) => {
      resolve(signal);
      return new Promise((end) => signal.addEventListener("abort", end));
    }, { ttlSeconds: 600 });
    const signal = await promise;
    await store.close();
    console.log(signal.reason.code);`,
    cluster().endpoints.join(),
  );

  expect(output).toBe("CLOSED\n");
  expect(await queue.counts()).toEqual({ ...NO_JOBS, ready: 1 } satisfies JobCounts);
  const attempt = Promise.withResolvers<number>();
  await using _worker = queue.work((job) => attempt.resolve(job.attempt));
  expect(await attempt.promise).toBe(1);
});

test("a node stops promptly while workers wait on it, and they continue on another", async () => {
  await using store = await cluster().connect(CALLS);
  const queue = store.queue("idle");
  const errors: unknown[] = [];
  await using _worker = queue.work(() => undefined, { onError: (error) => errors.push(error) });
  await eventually(async () => (await queue.status()).workers === 1);
  // The SDK prefers the leader.
  const leader = await cluster().leader();
  const since = performance.now();

  expect(await leader.stop()).toMatchObject({ code: 0 });

  // A wait for jobs takes 10 s.
  expect(performance.now() - since).toBeLessThan(7_000);
  await queue.add(1);
  await untilCounts(queue, {});
  expect(errors).toEqual([]);
}, 60_000);
