import { expect, test } from "vitest";
import { BytePool } from "./byte-pool.ts";

test("evicts the reservation that holds the most, and not the one that exceeds the limit", () => {
  const pool = new BytePool(100);
  const evicted: string[] = [];
  const open = (name: string) => pool.open(() => evicted.push(name));
  const closed = open("closed");
  closed.resize(100);
  closed.release();
  closed.resize(100);

  open("small").resize(30);
  open("large").resize(70);
  expect(evicted).toEqual([]);

  open("latest").resize(1);
  expect(evicted).toEqual(["large"]);
});

test("a small reservation does not pass a waiter, and follows at once when that one gives up", () => {
  const pool = new BytePool(100);
  const granted: number[] = [];
  const wait = (bytes: number) => pool.wait({}, { bytes, granted: () => granted.push(bytes) });
  pool.tryReserve(60);
  const cancel = wait(50);
  wait(10);
  expect([pool.tryReserve(1), granted]).toEqual([undefined, []]);

  cancel();

  expect(granted).toEqual([10]);
});

test("owners take turns, also if each waiter releases its grant at once", () => {
  const pool = new BytePool(1);
  const first = pool.tryReserve(1);
  const owners = { flood: {}, other: {} };
  const order: string[] = [];
  for (const name of [...Array<"flood">(20_000).fill("flood"), "other" as const]) {
    pool.wait(owners[name], {
      bytes: 1,
      granted: (grant) => {
        order.push(name);
        grant.release();
      },
    });
  }

  first?.release();

  expect([order.indexOf("other"), order.length]).toEqual([1, 20_001]);
});
