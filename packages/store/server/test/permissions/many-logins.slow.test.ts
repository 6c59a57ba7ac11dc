import { status } from "@grpc/grpc-js";
import { ReplicaCalls } from "@holdfast/api";
import { Authenticator, hashPassword } from "@holdfast/auth";
import { type Clock, Semaphore } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { expect, onTestFinished, test } from "vitest";
import { ManualClock } from "../manual-clock.ts";
import { SecuredNode } from "./auth-fixture.ts";

/** More than the hashes that may wait. */
const MANY = 80;

/** Returns a function that logs in from an address. The end of the test cancels the logins. */
async function openNode(clock: Clock = new SystemClock()) {
  const { replica } = (await SecuredNode.open()).edge;
  const authenticator = new Authenticator(replica, new ReplicaCalls({ clock, replica }), clock);
  const callers = new AbortController();
  onTestFinished(() => callers.abort());
  const logIn = (name: string, address: string, password = name, signal = callers.signal) =>
    authenticator.logIn(
      { name, password },
      {
        timeoutMs: Number.POSITIVE_INFINITY,
        requireLeader: false,
        caller: { client: `${address}:1`, priority: "normal", signal, interrupt: signal },
      },
    );
  return { logIn, callers };
}

test("many logins from one address do not delay one from another address", async () => {
  const { logIn } = await openNode();
  let ended = 0;
  const others = Array.from({ length: MANY }, async (_, at) => {
    await logIn(`nobody-${at}`, "10.0.0.1");
    ended++;
  });
  void Promise.allSettled(others);

  expect(await logIn("READ", "10.0.0.2")).toEqual(expect.any(String));

  expect(ended).toBeLessThan(5);
});

test("the node neither remembers nor delays logins with names that no user can have", async () => {
  const { logIn } = await openNode();

  for (let attempt = 0; attempt < 30; attempt++) {
    expect(await logIn("x".repeat(129), "10.0.0.1")).toMatchObject({
      details: expect.stringContaining("authentication failed, invalid user ID"),
    });
  }
});

test("the node computes no hashes for callers that have left", async () => {
  const { logIn, callers } = await openNode();
  const users = Array.from({ length: 30 }, (_, at) => `nobody-${at}`);
  const ended = Promise.allSettled(users.map((user) => logIn(user, "10.0.0.1")));
  await logIn("READ", "10.0.0.2");

  callers.abort();

  const rejected = (await ended).filter(({ status }) => status === "rejected");
  expect(rejected.length).toBeGreaterThan(25);
});

test("a new password does not wait for the logins", async () => {
  const { logIn } = await openNode();
  const others = Array.from({ length: MANY }, (_, at) => logIn("nobody", `10.0.0.${at}`));
  void Promise.allSettled(others);
  await expect(Promise.race(others)).rejects.toMatchObject({ code: "OVERLOADED" });

  expect(await hashPassword("new", new Semaphore(1))).toBeInstanceOf(Uint8Array);
});

test("cancelled logins and a client with an outdated password do not delay the right password", async () => {
  // No time passes, so a delayed login would never end.
  const { logIn } = await openNode(new ManualClock());
  for (let attempt = 0; attempt < 30; attempt++) {
    await expect(logIn("READ", "10.0.0.1", "READ", AbortSignal.abort())).rejects.toThrow();
  }
  const outdated = Array.from({ length: 30 }, () => logIn("READ", "10.0.0.1", "old"));

  expect(await logIn("READ", "10.0.0.1")).toEqual(expect.any(String));
  expect(await Promise.race(outdated)).toMatchObject({ code: status.INVALID_ARGUMENT });
});

test("a throttled login gets a throttling error, even with a cached correct password", async () => {
  // Pauses end, but the limit of guesses recovers only when the test says so.
  let now = 0;
  const system = new SystemClock();
  const { logIn } = await openNode({ now: () => now, timer: (ms, fire) => system.timer(ms, fire) });
  await logIn("READ", "10.0.0.1");

  const guesses = Array.from({ length: MANY }, (_, at) => logIn("READ", "10.0.0.1", `${at}`));
  const last = await logIn("READ", "10.0.0.1");
  await Promise.all(guesses);

  expect(last).toMatchObject({ code: status.UNAVAILABLE });
  expect(last).toMatchInlineSnapshot(`
    {
      "code": 14,
      "details": "holdfast: login throttled after too many wrong passwords from this address",
    }
  `);
  now += 500;
  expect(await logIn("READ", "10.0.0.1")).toEqual(expect.any(String));
});

test("a thousand concurrent logins with the right password succeed", async () => {
  const { logIn } = await openNode();

  const tokens = await Promise.all(Array.from({ length: 1_000 }, () => logIn("READ", "10.0.0.1")));

  expect(tokens.filter((token) => typeof token !== "string")).toEqual([]);
});
