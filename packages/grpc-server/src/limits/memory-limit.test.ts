import { expect, test } from "vitest";
import { MemoryLimit } from "./memory-limit.ts";

test("evicts the account that holds the most, and not the one that exceeds the limit", () => {
  const limit = new MemoryLimit(100);
  const evicted: string[] = [];
  const open = (name: string) => limit.open(() => evicted.push(name));
  const closed = open("closed");
  closed.set(100);
  closed.close();
  closed.set(100);

  open("small").set(30);
  open("large").set(70);
  expect(evicted).toEqual([]);

  open("latest").set(1);
  expect(evicted).toEqual(["large"]);
});
