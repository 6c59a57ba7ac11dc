import { below, type LogFields, type MemberId, SeededRandom, silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import { z } from "zod";
import { LinkedRequests } from "../../test/linked-requests.ts";
import { NoLeaderError } from "../replica-errors.ts";
import { PENDING_REQUESTS_MAX, SERVED_REQUESTS_MAX } from "./peer-requests.ts";
import { COUNT, type PeerRequest } from "./request-declaration.ts";

const [A, B, C] = [1, 2, 3] as [MemberId, MemberId, MemberId];
const DOUBLE: PeerRequest<number, number> = { name: "double", request: COUNT, response: COUNT };
const REPEATED = { ...DOUBLE, repeatMs: 100 };
const never = () => new Promise<number>(() => undefined);
const caught = (failure: unknown) => failure;

function createFixture(
  handler: (value: number) => number | Promise<number> = (value) => 2 * value,
) {
  const net = new LinkedRequests();
  const logged: string[] = [];
  const log = ({ code }: LogFields) => void logged.push(String(code));
  const [a, b] = [net.start(A), net.start(B, { ...silentLogger, warn: log, error: log })];
  b.handle(DOUBLE, handler);
  const ask = (value = 1, type = DOUBLE) => a.request(B, type, value, 1_000).catch(caught);
  return { net, time: net.time, a, b, ask, logged };
}

test("a member gets the response of another member or of itself, and keeps no timer", async () => {
  const { net, time, b, ask } = createFixture();

  expect(await Promise.all([ask(1), ask(2), b.request(B, DOUBLE, 3, 1_000)])).toEqual([2, 4, 6]);
  expect(net.sent).toHaveLength(2);
  expect(time.timers).toBe(0);
});

test("a late response to an earlier process does not match a new request", async () => {
  const { net, time, ask } = createFixture();
  net.carry = (arrive) => time.timer(100, arrive);
  void ask(1);
  await time.advance(150);

  expect(await time.until(net.start(A).request(B, DOUBLE, 5, 1_000))).toBe(10);
});

test("each request gets its own response although messages are lost, late and doubled, and senders restart", async () => {
  const { net, time } = createFixture();
  const random = new SeededRandom(1);
  net.carry = (arrive) => {
    for (let copies = below(random, 3); copies > 0; copies--)
      time.timer(below(random, 400), arrive);
  };
  for (let value = 0; value < 100; value += 2) {
    const sender = net.start(A);
    const both = [value, value + 1].map((one) => sender.request(B, REPEATED, one, 60_000));

    expect(await time.until(Promise.all(both))).toEqual([2 * value, 2 * value + 2]);
  }
});

test("only the member that got a request can respond to it", async () => {
  const { net, time, a, ask } = createFixture(never);
  const result = ask();

  a.received({ kind: "response", from: C, id: net.sent[0]?.id ?? "", body: 7, failure: undefined });
  a.disconnected(C);

  expect(await time.until(result)).toMatchObject({ code: "REQUEST_TIMED_OUT", outcome: "unknown" });
});

test.each([
  { type: DOUBLE, copies: 1 },
  { type: REPEATED, copies: 10 },
])("a slow handler runs once for $copies copies of a request", async ({ type, copies }) => {
  let runs = 0;
  const { net, time, ask } = createFixture(() => {
    runs++;
    return never();
  });

  await time.until(ask(1, type));

  expect([net.sent.length, runs, time.now(), time.timers]).toEqual([copies, 1, 1_000, 0]);
});

test("a broken connection and a stop leave the outcome unknown; a stopped node sends no request", async () => {
  const { time, a, ask } = createFixture(never);
  const broken = ask();
  a.disconnected(B);
  expect(await broken).toMatchObject({ code: "OUTCOME_UNKNOWN" });

  const stopped = ask();
  a.stop();

  expect(await stopped).toMatchObject({ code: "OUTCOME_UNKNOWN" });
  expect(await ask()).toMatchObject({ code: "STOPPED", outcome: "not-applied" });
  expect(time.timers).toBe(0);
});

test("a request on the side connection outlasts a disconnect", async () => {
  const { net, time, a, ask } = createFixture();
  net.carry = () => undefined;
  const result = ask(1, { ...REPEATED, usesSideConnection: true });

  a.disconnected(B);
  net.carry = (arrive) => arrive();

  expect(await time.until(result)).toBe(2);
});

test("the sender gets the error of a handler, and the receiver logs an unexpected one", async () => {
  const { ask, logged } = createFixture((value) => {
    throw value === 1 ? new NoLeaderError("none") : new TypeError("a bug");
  });

  expect(await ask(1)).toMatchObject({
    code: "NO_LEADER",
    message: "none",
    outcome: "not-applied",
    retryable: true,
  });
  expect(await ask(2)).toMatchObject({ outcome: "unknown" });
  expect(logged).toEqual(["peer-request-failed-unexpectedly"]);
});

test("an unknown type, an invalid request and an invalid response fail at once", async () => {
  const { ask, logged } = createFixture(() => 0.5);
  const rejected = { code: "NOT_SERVED", outcome: "not-applied" };

  expect(await ask(1, { ...DOUBLE, name: "newer" })).toMatchObject(rejected);
  expect([await ask(-1), await ask(-2)]).toMatchObject([rejected, rejected]);
  expect(await ask(1)).toMatchObject({ outcome: "unknown" });
  expect(logged).toHaveLength(1);
});

test("a listener gets only valid notifications, without unknown fields", () => {
  const { a, b } = createFixture();
  const type = { name: "count", request: z.object({ count: COUNT }) };
  const heard: unknown[] = [];
  b.listen(type, (body, from) => heard.push(body, from));

  for (const body of [{ count: -1 }, { count: 1, newer: true }]) a.notify(B, type, body);

  expect(heard).toEqual([{ count: 1 }, A]);
});

test("sender and receiver limit the requests of each type", async () => {
  const { net, b, ask } = createFixture(never);
  const other = { ...DOUBLE, name: "other", pendingMax: 1 };
  b.handle(other, (value) => value);
  const overloaded = { code: "OVERLOADED", outcome: "not-applied" };
  for (let count = 0; count < SERVED_REQUESTS_MAX; count++) void ask();

  expect(await ask()).toMatchObject(overloaded);
  expect(net.sent).toHaveLength(PENDING_REQUESTS_MAX);
  await expect(net.start(C).request(B, DOUBLE, 1, 1_000)).rejects.toMatchObject(overloaded);
  expect(await Promise.all([ask(1, other), ask(2, other)])).toMatchObject([1, overloaded]);
  expect(await ask(3, other)).toBe(3);
});

test("two types cannot have the same name", () => {
  expect(() => createFixture().b.handle(REPEATED, never)).toThrow("double");
});
