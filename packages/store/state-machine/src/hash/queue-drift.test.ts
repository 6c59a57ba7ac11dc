import type { Operation } from "@holdfast/protocol/commands";
import { bytes } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { answerOf } from "../../test/memory-rows.ts";
import { TestStore } from "../../test/test-store.ts";
import { hashStateSteps } from "./hash-kv.ts";
import { queueDrift } from "./queue-drift.ts";

const [NONE, LARGE] = [bytes(""), "x".repeat(100_000)];

function add(queue: string, payload = "small"): Operation {
  const plain = { id: bytes("id"), idTtlSeconds: 0, group: NONE, delayMs: 0, trace: NONE };
  return { kind: "job-add", queue: bytes(queue), payload: bytes(payload), ...plain };
}

/** Has several pages of jobs, and of large payloads. */
function filled(): TestStore {
  const store = TestStore.withSession();
  store.timeMs = 1_000;
  for (const queue of ["a", "b"])
    store.send(
      Array.from({ length: 800 }, (_, at) => add(queue, at % 100 === 0 ? LARGE : "small")),
    );
  return store;
}

/** Calls `meanwhile` when a page has been read, but not summed. */
function driftOf(store: TestStore, meanwhile?: () => void): Promise<number> {
  return queueDrift(store.machine.layout, (page) => {
    const steps = page(store.machine.point);
    for (let step = steps.next(); ;) {
      if (step.done) return step.value;
      const rows = answerOf(step.value, store.rows.published);
      meanwhile?.();
      step = steps.next(rows);
    }
  });
}

test("jobs may change before, in and behind each page, and views may expire", async () => {
  const store = filled();
  let pages = 0;

  const drift = await driftOf(store, () => {
    if (++pages === 2) store.do({ kind: "queue", queue: bytes("b"), change: { action: "clear" } });
    store.send([add("a", LARGE), add("b"), add(`new ${pages}`)]);
    if (pages === 3) throw Object.assign(new Error("expired"), { code: "VIEW_EXPIRED" });
  });

  expect(drift).toBe(0);
  expect(pages).toBeGreaterThan(5);
  expect(store.machine.point.queueRows.observers.size).toBe(0);
});

test.for(["queue", "job", "payload"] as const)(
  "a wrong or missing %s row is found",
  async (kind) => {
    const store = filled().restarted();
    const { published } = store.rows;
    const { layout } = store.machine;
    const [row] = published.scan({
      from: layout[`${kind}Prefix`],
      to: layout[`${kind}End`],
      limit: 1,
    });
    if (row === undefined) throw new Error(`there is no ${kind} row`);
    expect(await driftOf(store)).toBe(0);

    published.put(row.key, row.value.with(0, 0xff));
    expect(await driftOf(store)).not.toBe(0);
    published.delete(row.key);
    expect(await driftOf(store)).not.toBe(0);
  },
);

test("a payload changes the sum at its index and the hash of the state, but not that of the keys", () => {
  const [one, other] = ["a", "b"].map((payload) => {
    const store = TestStore.withSession();
    store.do(add("queue", payload));
    const { machine, rows } = store;
    const { hash } = rows.read(hashStateSteps(machine.point, machine.layout));
    return { before: machine.queueSumAt(1), sum: machine.queueSumAt(2), hash, kv: store.hashKv() };
  });

  expect(one).toMatchObject({ before: 0, kv: other?.kv });
  expect(one?.sum).not.toBe(other?.sum);
  expect(one?.hash).not.toBe(other?.hash);
});
