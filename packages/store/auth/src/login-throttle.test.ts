import { type Clock, type LogFields, silentLogger } from "@holdfast/base";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { type Login, type LoginOutcome, LoginThrottle } from "./login-throttle.ts";

const HASH_MS = 50;
const clock: Clock = {
  now: () => Date.now(),
  timer: (ms, fire) => {
    const timer = setTimeout(fire, ms);
    return () => clearTimeout(timer);
  },
};

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function openThrottle() {
  const warnings: LogFields[] = [];
  const checked: string[] = [];
  const warn = (fields: LogFields): void => void warnings.push(fields);
  const throttle = new LoginThrottle(clock, { ...silentLogger, warn });
  const logIn = (password: string, rest: Partial<Login> = {}): Promise<LoginOutcome | "failed"> =>
    throttle
      .check({
        user: "alice",
        address: "10.0.0.1",
        fingerprint: password,
        signal: undefined,
        isRemembered: () => undefined,
        isRight: async () => {
          checked.push(password);
          if (password === "right") return true;
          return new Promise((resolve) => setTimeout(resolve, HASH_MS, false));
        },
        ...rest,
      })
      .catch(() => "failed");
  return { logIn, checked, warnings };
}

/** Calls `each` twenty times a second. */
async function repeat(seconds: number, each: (at: number) => unknown): Promise<void> {
  for (let at = 0; at < 20 * seconds; at++) {
    void each(at);
    await vi.advanceTimersByTimeAsync(50);
  }
}

async function settled<Result>(result: Promise<Result>): Promise<Result> {
  await vi.runAllTimersAsync();
  return result;
}

test("concurrent guesses for a user are limited to two per second, even between right logins", async () => {
  const { logIn, checked, warnings } = openThrottle();

  await repeat(70, (at) => [logIn("right"), logIn(`${at}`)]);

  expect(checked.filter((password) => password !== "right").length).toBeLessThanOrEqual(
    10 + 2 * 70,
  );
  expect(warnings).toEqual(Array(2).fill({ user: "alice", address: "10.0.0.1" }));
});

test("guesses for many users are limited to five per second", async () => {
  const { logIn, checked } = openThrottle();

  await repeat(20, (at) => logIn("guess", { user: `${at}` }));

  expect(checked.length).toBeLessThanOrEqual(100 + 5 * 20);
});

test("guesses are limited if their callers leave, or if their hashes are rejected", async () => {
  const { logIn, checked } = openThrottle();

  await repeat(10, (at) => {
    const caller = new AbortController();
    const isRight = async () => {
      checked.push(`${at}`);
      caller.abort();
      throw new Error("overloaded");
    };
    return logIn(`${at}`, { signal: caller.signal, isRight });
  });

  expect(checked.length).toBeLessThanOrEqual(10 + 2 * 10);
});

test("guesses throttle neither other users nor other addresses, and nobody once they have ended", async () => {
  const { logIn } = openThrottle();
  const others: Promise<string>[] = [];
  await repeat(30, (at) => {
    others.push(logIn("right", { user: "bob" }), logIn("right", { address: "10.0.0.2" }));
    return logIn(`${at}`);
  });
  await vi.runAllTimersAsync();

  expect(new Set(await Promise.all(others))).toEqual(new Set(["right"]));
  expect(await settled(logIn("right"))).toBe("right");
});

test("an outdated password is checked once, and throttles nobody", async () => {
  const { logIn, checked, warnings } = openThrottle();

  await repeat(20, () => logIn("old"));

  expect(await logIn("right")).toBe("right");
  expect([checked, warnings]).toEqual([["old", "right"], []]);
});

test("a flood of logins from one address leaves room for other addresses", async () => {
  const { logIn } = openThrottle();

  const flood = Promise.all(Array.from({ length: 2_100 }, () => logIn("right")));
  const other = logIn("right", { address: "10.0.0.2" });

  expect((await settled(flood)).filter((outcome) => outcome === "failed")).toHaveLength(100);
  expect(await other).toBe("right");
});

test("a remembered password does not wait for the hashes of its address", async () => {
  const { logIn } = openThrottle();
  for (let at = 0; at < 90; at++) void logIn("wrong", { user: `user ${at}` });

  expect(await logIn("right", { isRemembered: () => true })).toBe("right");
});

test("guesses against a remembered password count at once, even if their callers leave", async () => {
  const { logIn } = openThrottle();
  const hash = { isRemembered: () => false, isRight: () => new Promise<boolean>(() => undefined) };
  for (let at = 0; at < 10; at++) void logIn(`${at}`, hash);
  let outcome: string | undefined;
  void logIn("right", { isRemembered: () => true }).then((one) => (outcome = one));

  await vi.advanceTimersByTimeAsync(400);
  expect(outcome).toBeUndefined();
  await vi.advanceTimersByTimeAsync(100);
  expect(outcome).toBe("right");
});
