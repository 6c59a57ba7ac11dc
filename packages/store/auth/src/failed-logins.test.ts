import type { Clock } from "@holdfast/base";
import { expect, test } from "vitest";
import { FailedLogins } from "./failed-logins.ts";

const ADDRESS = "10.0.0.1";
const CALLER = { address: ADDRESS, signal: undefined };
/** Time does not pass. */
const STOPPED: Clock = { now: () => 0, timer: () => () => undefined };

/** Begins logins, and returns the names of those that do not wait. */
function begin(logins: FailedLogins, users: readonly string[]): string[] {
  const begun: string[] = [];
  for (const user of users) void logins.begin(user, CALLER).then(() => begun.push(user));
  return begun;
}

/** Resolves when all logins that may continue have done so. */
function settled(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

test("each success lets ten further logins of the user continue", async () => {
  const logins = new FailedLogins(STOPPED);
  const begun = begin(logins, Array<string>(50).fill("alice"));
  const others = begin(logins, Array<string>(11).fill("bob"));
  await settled();
  expect([begun.length, others.length]).toEqual([10, 10]);

  logins.succeeded("alice", ADDRESS);
  await settled();
  expect(begun).toHaveLength(20);

  begin(logins, ["alice"]);
  logins.succeeded("alice", ADDRESS);
  await settled();
  expect([begun.length, others.length]).toEqual([30, 10]);
});

test("a success lets a login continue that waits because of the other users of its address", async () => {
  const logins = new FailedLogins(STOPPED);
  const users = Array.from({ length: 103 }, (_, at) => `user-${at}`);
  const begun = begin(logins, users);
  await settled();
  expect(begun).toHaveLength(100);

  logins.succeeded("user-0", ADDRESS);
  logins.succeeded("user-1", ADDRESS);
  await settled();

  expect(begun.slice(100)).toEqual(["user-100", "user-101"]);
});
