import { once } from "node:events";
import { PassThrough } from "node:stream";
import { BytePool } from "@holdfast/base";
import { expect, onTestFinished, test, vi } from "vitest";
import { ConnectionBudget } from "./connection-budget.ts";
import { TransferBudget } from "./transfer-budget.ts";

const MIB = 1024 * 1024;

function server() {
  const shared = {
    anonymous: new BytePool(5 * MIB),
    users: new BytePool(100 * MIB),
    turns: new TransferBudget(MIB),
  };
  return () => {
    const socket = new PassThrough();
    return { socket, budget: ConnectionBudget.of(socket, () => true, shared) };
  };
}

test("anonymous connections displace the largest of them, but no user", () => {
  const accept = server();
  const [user, large, small] = [accept(), accept(), accept()];
  user.budget.hold(4 * MIB);
  user.budget.logIn();

  large.budget.hold(3.5 * MIB);
  small.budget.hold(2 * MIB);

  expect([user, large, small].map(({ socket }) => socket.destroyed)).toEqual([false, true, false]);
});

test("an anonymous connection is full above its limit, and closed above twice as much", () => {
  const socket = new PassThrough();
  const budget = ConnectionBudget.of(socket, () => true);

  const states = [4 * MIB, 1, 4 * MIB].map((bytes) => {
    budget.hold(bytes);
    return { isFull: budget.isFull, isClosed: socket.destroyed };
  });

  expect(states).toEqual([
    { isFull: false, isClosed: false },
    { isFull: true, isClosed: false },
    { isFull: true, isClosed: true },
  ]);
});

test("a closed connection frees its part of a shared limit", async () => {
  const { socket, budget } = server()();
  const limit = new BytePool(100);
  const evict = vi.fn();
  budget.open(limit.open(evict)).resize(80);

  await once(socket.destroy(), "close");
  limit.open(evict).resize(80);

  expect(evict).not.toHaveBeenCalled();
});

test("after much work a user waits for one iteration, and an anonymous connection for its ration", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const accept = server();
  const budgets = { anonymous: accept().budget, user: accept().budget };
  budgets.user.logIn();
  const resumed: string[] = [];

  for (const [name, budget] of Object.entries(budgets)) {
    budget.work(4 * MIB);
    expect(budget.mustWait).toBe(true);
    budget.wait(() => resumed.push(name));
  }

  vi.advanceTimersByTime(7_900);
  expect(resumed).toEqual(["user"]);
  vi.advanceTimersByTime(200);
  expect(resumed).toEqual(["user", "anonymous"]);
});
