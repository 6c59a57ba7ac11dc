import { emptyBytes, fromByteString } from "@holdfast/base";
import type { Operation } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";
import { TestStore } from "../../test/test-store.ts";
import { QueueSurvey } from "./queue-survey.ts";

const NONE = emptyBytes();

function add(queue: string, delayMs = 0): Operation {
  const job = { payload: fromByteString("1"), id: fromByteString("j"), idTtlSeconds: 0, delayMs };
  return { kind: "job-add", queue: fromByteString(queue), ...job, group: NONE, trace: NONE };
}

function change(queue: string, action: "clear" | "pause"): Operation {
  return { kind: "queue", queue: fromByteString(queue), change: { action } };
}

function storeWith(operations: readonly Operation[]): TestStore {
  const store = TestStore.withSession();
  store.timeMs = 1_000_000;
  store.send(operations);
  return store;
}

test("a small queue that does not move is chosen before large ones, and the rest is summed up", () => {
  const large = Array.from({ length: 20 }, (_, at) => `large${at}`);
  const fill = large.flatMap((name) => [add(name), add(name)]);
  const store = storeWith([...fill, add("stuck")]);
  const survey = new QueueSurvey();
  const take = (nowMs: number) => survey.take(store.machine.queues, 3, nowMs);
  expect(take(0).chosen.map(({ name }) => name)).toEqual(["large0", "large1", "large2"]);

  store.send([...large.map((name) => change(name, "clear")), ...fill]);

  const { chosen, others } = take(5_000);
  expect(chosen).toMatchObject([{ name: "stuck", waitedMs: 5_000 }, { ready: 2 }, { ready: 2 }]);
  expect(others).toMatchObject({ ready: 36, waitedMs: 0 });
});

test("the age of the other queues ignores paused ones and delayed jobs", () => {
  const store = storeWith([add("held"), change("held", "pause"), add("later", 60_000)]);
  const survey = new QueueSurvey();
  const othersAt = (nowMs: number) => survey.take(store.machine.queues, 0, nowMs).others;
  othersAt(0);
  store.send([add("new")]);
  othersAt(1_000);

  expect(othersAt(3_000)).toMatchObject({ ready: 2, delayed: 1, paused: 1, waitedMs: 2_000 });
});

test("the totals keep the jobs of a removed queue, and begin at 0 after a restart", () => {
  const store = storeWith([add("brief"), add("kept"), change("brief", "clear")]);
  const addedIn = ({ machine }: TestStore) =>
    new QueueSurvey().take(machine.queues, 1, 0).totals.added;

  expect(store.machine.queues.count).toBe(1);
  expect(addedIn(store)).toBe(2);
  expect(addedIn(store.restarted())).toBe(0);
});
