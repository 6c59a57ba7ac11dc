import { HoldfastError, type Outcome } from "@holdfast/base";
import { expect, test } from "vitest";
import { HistoryRecorder } from "./history-recorder.ts";

class CallFailure extends HoldfastError {
  readonly code = "UNAVAILABLE";
  override readonly retryable = true;
  readonly outcome: Outcome;

  constructor(outcome: Outcome) {
    super("the call failed");
    this.outcome = outcome;
  }
}

const put = { client: "a", input: { kind: "put", key: "k", value: "1" } } as const;
const get = { client: "b", input: { kind: "get", key: "k" } } as const;

/** A recorder whose clock advances with each reading. */
function begin(operationsMax?: number): HistoryRecorder {
  let moment = 0;
  return new HistoryRecorder({ now: () => moment++, operationsMax });
}

async function recordFailure(asked: typeof put | typeof get, failure: unknown) {
  const recorder = begin();
  const call = () => Promise.reject(failure);
  await expect(recorder.record(asked, call, () => ({}))).rejects.toBe(failure);
  return recorder;
}

test("records a result with the times of call and return", async () => {
  const recorder = begin();

  const response = await recorder.record(
    put,
    async () => 7,
    (revision) => ({ revision }),
  );

  const [operation] = recorder.history;
  expect(response).toBe(7);
  expect(operation).toEqual({ ...put, output: { revision: 7 }, called: 0, returned: 1 });
  expect(recorder.answered).toBe(1);
});

test.each<readonly [Outcome, number, boolean]>([
  ["not-applied", 0, false],
  ["unknown", 1, false],
  ["applied", 1, true],
])(
  "a failed write with the outcome %s leaves %i operations",
  async (outcome, count, hasReturned) => {
    const { history, answered } = await recordFailure(put, new CallFailure(outcome));

    expect(history).toHaveLength(count);
    expect(history.every(({ returned }) => (returned !== undefined) === hasReturned)).toBe(true);
    expect(answered).toBe(0);
  },
);

test("a write stays open if its failure has no outcome", async () => {
  const { history } = await recordFailure(put, new Error("socket hang up"));

  expect(history).toMatchObject([put]);
  expect(history[0]?.returned).toBeUndefined();
});

test("a failed read is not in the history", async () => {
  const { history, rejected } = await recordFailure(get, new CallFailure("unknown"));

  expect(history).toEqual([]);
  expect(rejected).toBe(1);
});

test("a running operation has an unknown outcome and ends only once", () => {
  const recorder = begin();
  const operation = recorder.begin(put);

  const before = recorder.history;
  operation.answered({ revision: 2 });
  operation.answered({ revision: 3 });
  operation.failed(new Error("late"));

  expect(before).toMatchObject([put]);
  expect(before[0]?.returned).toBeUndefined();
  expect(recorder.history).toMatchObject([{ output: { revision: 2 } }]);
  expect(recorder.answered).toBe(1);
});

test("a full history rejects the next call before it is made", async () => {
  const recorder = begin(1);
  recorder.begin(put);
  let calls = 0;

  const next = recorder.record(
    put,
    async () => calls++,
    () => ({}),
  );

  await expect(next).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: the history is full: it has 1 operations; make fewer calls or raise operationsMax]`,
  );
  expect(calls).toBe(0);
});
