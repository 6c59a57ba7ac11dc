import { toByteString } from "@holdfast/base";
import { bytes, jobAdd, jobClaim, put, queueChange, txn } from "@holdfast/protocol/samples";
import { describe, expect, test } from "vitest";
import { restoredRow } from "../../src/index.ts";
import { SortedRows } from "../memory-rows.ts";
import { TestStore } from "../test-store.ts";
import { claimsOf, deadOf, summaryOf } from "./queue-reads.ts";

const TERMS = {
  action: "work",
  slots: 4,
  attemptsMax: 3,
  backoffMs: 0,
  timeoutMs: 60_000,
} as const;
const TOO_MANY = { failure: { reason: "too-many-queues" } };

function storeWith(...payloads: readonly string[]): TestStore {
  const store = TestStore.withSession();
  store.timeMs = 1_000;
  for (const payload of payloads) store.do(jobAdd("q", payload));
  return store;
}

function startWorker(store: TestStore, lease: bigint, attemptsMax: number = TERMS.attemptsMax) {
  store.do({ kind: "lease-grant", id: lease, ttlSeconds: 10 });
  const expiry = { renewedIndex: store.machine.applied.index, term: 1 };
  store.do(queueChange("q", { ...TERMS, lease, attemptsMax }));
  const claims = () => claimsOf(store, "q", lease).jobs;
  return {
    jobs: () =>
      claims().map(
        (job) => `${toByteString(job.payload)} ${job.attempt}${job.isSuspect ? "?" : ""}`,
      ),
    act: (action: "start" | "finish") => store.do(jobClaim("q", claims()[0]?.token ?? 1, action)),
    crash(expiresInMs = 10_000) {
      store.timeMs = (store.timeMs ?? 0) + expiresInMs;
      store.do({ kind: "lease-revoke", id: lease, expiry });
    },
  };
}

describe("a job that crashes its workers", () => {
  test("runs alone after two crashes, and dies without its neighbour", () => {
    const store = storeWith("poison", "sound");
    startWorker(store, 1n).crash();
    const second = startWorker(store, 2n);
    expect(second.jobs()).toEqual(["poison 2", "sound 2"]);
    second.crash();

    const third = startWorker(store, 3n);
    expect(third.jobs()).toEqual(["poison 3?"]);
    third.act("start");
    third.crash();

    expect(deadOf(store, "q")).toMatchObject([{ payload: bytes("poison"), attempt: 3 }]);
    expect(startWorker(store, 4n).jobs()).toEqual(["sound 3?"]);
  });

  test("gets a run alone even if it has only one attempt", () => {
    const store = storeWith("job");

    for (const lease of [1n, 2n]) startWorker(store, lease, 1).crash();

    expect(startWorker(store, 3n, 1).jobs()).toEqual(["job 3?"]);
  });

  test("is not assumed after one crash, however many dead workers a job passes through", () => {
    const store = storeWith("job");
    const workers = [1n, 2n].map((lease) => startWorker(store, lease, 2));

    workers[0]?.crash();
    workers[1]?.crash(3_000);

    expect(startWorker(store, 3n, 2).jobs()).toEqual(["job 2"]);
  });

  test("loses no attempt with a worker that has not started it", () => {
    const store = storeWith("job");

    for (const lease of [1n, 2n, 3n, 4n]) startWorker(store, lease).crash();

    expect(startWorker(store, 5n).jobs()).toEqual(["job 3?"]);
  });

  test("waits for the other jobs of its worker, which gets no new ones", () => {
    const store = storeWith("suspect");
    startWorker(store, 3n).crash();
    const crashing = startWorker(store, 1n, 2);
    const busy = startWorker(store, 2n, 2);
    store.do(jobAdd("q", "earlier"));
    crashing.crash();
    store.do(jobAdd("q", "later"));

    expect(busy.jobs()).toEqual(["earlier 1"]);
    busy.act("finish");
    expect(busy.jobs()).toEqual(["suspect 3?"]);
    busy.act("finish");
    expect(busy.jobs()).toEqual(["later 1"]);
  });
});

test("a restore removes the workers, and counts no attempt", () => {
  const source = storeWith("job");
  startWorker(source, 1n);
  const rows = new SortedRows();
  for (const row of source.rows.published.all()) {
    const restored = restoredRow(row, source.machine.layout, { bumpRevision: 1000 });
    if (restored !== undefined) rows.put(restored.key, restored.value);
  }

  const store = new TestStore(rows);
  expect(store.machine.nextDueMs).toBe(0);
  store.timeMs = 2_000;
  store.do({ kind: "session-open" });

  expect(summaryOf(store, "q")).toMatchObject({ ready: 1, running: 0, workers: 0 });
  expect(startWorker(store, 2n).jobs()).toEqual(["job 1"]);
  expect(store.restarted().machine.nextDueMs).toBeGreaterThan(2_000);
});

test("only a state that has had a queue is in a format that version 0.6.0 rejects", () => {
  const formatOf = ({ rows, machine }: TestStore) =>
    rows.published.get(machine.layout.metaKey)?.[1];

  expect([formatOf(storeWith()), formatOf(storeWith("job"))]).toEqual([1, 2]);
});

describe("the limit of queues", () => {
  function fullStore(): TestStore {
    const store = storeWith("job");
    store.do({ kind: "set-limits", revisionBytes: 2 ** 30, items: 2 });
    store.do(jobAdd("other", "job"));
    return store;
  }

  test("rejects new queues and workers, but no job of an existing queue", () => {
    const store = fullStore();
    store.do({ kind: "lease-grant", id: 1n, ttlSeconds: 10 });

    expect(store.do(jobAdd("new", "job"))).toMatchObject(TOO_MANY);
    expect(store.do(queueChange("new", { action: "pause" }))).toMatchObject(TOO_MANY);
    expect(store.do(queueChange("q", { ...TERMS, lease: 1n }))).toMatchObject(TOO_MANY);
    expect(store.do(jobAdd("q", "job"))).toMatchObject({ isNew: true });
  });

  test("rejects a whole transaction", () => {
    const store = fullStore();

    const result = store.do(txn([], [put("key"), jobAdd("q", "job"), jobAdd("new", "job")]));

    expect(result).toMatchObject({ ...TOO_MANY, revision: 1 });
    expect(summaryOf(store, "q")).toMatchObject({ ready: 1 });
  });

  test("does not count an emptied queue", () => {
    const store = fullStore();

    store.do(queueChange("other", { action: "clear" }));

    expect(store.do(jobAdd("new", "job"))).toMatchObject({ isNew: true });
  });
});

test("a new job does not overtake more due jobs than one step makes ready", () => {
  const store = storeWith();
  const payloads = Array.from({ length: 100 }, (_, at) => `${at}`);
  store.send(payloads.map((payload) => jobAdd("q", payload, { delayMs: 100 })));
  store.timeMs = 2_000;

  store.do(jobAdd("q", "new"));
  store.do({ kind: "expire-due", ids: [] });
  store.do({ kind: "lease-grant", id: 1n, ttlSeconds: 10 });
  store.do(queueChange("q", { ...TERMS, lease: 1n, slots: 200 }));

  const claimed = claimsOf(store, "q", 1n).jobs.map(({ payload }) => toByteString(payload));
  expect(claimed).toEqual([...payloads, "new"]);
});
