import { SeededRandom } from "@holdfast/base";
import { describe, expect, test } from "vitest";
import { CLIENT_LIMITS } from "../src/core/base/client-limits.ts";
import { SessionClient } from "../src/core/connection/session-client.ts";
import { Holdfast } from "../src/core/holdfast.ts";
import { N1, type Tracked, track } from "./client-fixture.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryCluster } from "./memory-cluster.ts";

/**
 * Two clients in the same state, like processes that were restored from one memory snapshot. They
 * get there with the same random numbers, the same replies and the same calls at the same time.
 */
async function copies({ before = (client: Holdfast): unknown => client.put("before", "") } = {}) {
  const time = new ManualTime();
  const cluster = new MemoryCluster(time, [N1]);
  const { clock, eventLoop } = time;
  const nodes = { status: () => Promise.reject(new Error("status is not used in this test")) };
  const start = async (): Promise<Holdfast> => {
    const deps = { clock, eventLoop, random: new SeededRandom(1), transport: cluster };
    const session = new SessionClient(deps, { addresses: [N1], limits: CLIENT_LIMITS });
    cluster.seed = 0;
    session.start();
    await time.settle();
    const client = new Holdfast(session, nodes, { timeoutMs: 5000 });
    before(client);
    await time.settle();
    return client;
  };
  const [one, other] = [await start(), await start()];
  /** Lets a call run to its end. The clock advances only if the call needs that. */
  const finish = async <Value>(call: Promise<Value>): Promise<Tracked<Value>> => {
    const tracked = track(call);
    await time.settle();
    return tracked;
  };
  const textOf = async (key: string) => (await finish(one.get(key))).value?.text();
  return { time, cluster, one, other, finish, textOf };
}

type Copies = Awaited<ReturnType<typeof copies>>;

/** Either difference must suffice. */
const RESTORES: [name: string, stepMs: number, restore: (fixture: Copies) => Promise<void>][] = [
  [
    "reconnect, and write at the same instant",
    0,
    async ({ cluster, time }) => {
      cluster.breakStreams();
      await time.pass(1000);
    },
  ],
  ["keep their streams, and write a microsecond apart", 0.001, async () => undefined],
];

describe.for(RESTORES)("two copies of a client that %s", ([, stepMs, restore]) => {
  async function restored(options?: Parameters<typeof copies>[0]): Promise<Copies> {
    const fixture = await copies(options);
    await restore(fixture);
    const finish: Copies["finish"] = async (call) => {
      const tracked = await fixture.finish(call);
      fixture.time.clock.skip(stepMs);
      return tracked;
    };
    return { ...fixture, finish };
  }

  test("both store different writes with the same sequence number", async () => {
    const { one, other, finish, textOf } = await restored();

    const first = await finish(one.put("a", "1"));
    const second = await finish(other.put("b", "2"));

    expect(second.value?.revision).toBe((first.value?.revision ?? 0) + 1);
    expect([await textOf("a"), await textOf("b")]).toEqual(["1", "2"]);
  });

  test("both apply identical writes", async () => {
    const { one, other, finish, textOf } = await restored();

    await finish(one.add("n", 1));
    await finish(other.add("n", 1));

    expect(await textOf("n")).toBe("2");
  });

  test("both write after one has acknowledged the other's sequence numbers", async () => {
    const { one, other, finish, textOf } = await restored();
    for (let count = 0; count < 3; count++) await finish(one.add("n", 1));

    const { error } = await finish(other.add("n", 10));
    await finish(one.add("n", 1));

    expect(error).toBeUndefined();
    expect(await textOf("n")).toBe("14");
  });

  test("both write if neither had opened the session", async () => {
    const { one, other, finish, textOf } = await restored({ before: () => undefined });

    await finish(one.add("n", 1));
    await finish(other.add("n", 1));

    expect(await textOf("n")).toBe("2");
  });

  test("do not both hold one lock", async () => {
    const { time, one, other, finish } = await restored();

    // Both must find the lock free, so that both claim it.
    const first = one.tryLock("l");
    time.clock.skip(stepMs);
    const { value: locks } = await finish(Promise.all([first, other.tryLock("l")]));

    expect(locks?.filter((lock) => lock !== undefined)).toHaveLength(1);
  });

  test("get different leases", async () => {
    const { one, other, finish } = await restored();

    const first = await finish(one.lease());
    const second = await finish(other.lease());

    expect(second.error).toBeUndefined();
    expect(second.value?.id).not.toBe(first.value?.id);
  });
});

test("a copy writes after the other has ended their session", async () => {
  const { cluster, one, other, finish } = await copies();
  await finish(one.close());
  cluster.machine.expireSessions();

  const { error } = await finish(other.put("k", "v"));

  expect(error).toBeUndefined();
  expect(cluster.machine.versionOf("k")).toBe(1);
});

test("a copy that leaves the shared session does not end it", async () => {
  const { time, cluster, one, other, finish } = await copies();
  await finish(one.put("a", ""));
  await time.pass(1);

  await finish(other.put("b", ""));

  expect(cluster.machine.versionOf("b")).toBe(1);
  expect(cluster.seen.map(({ frame }) => frame.kind)).not.toContain("end");
});

test("a copy applies each of several batches once, if only some conflict and all replies are lost", async () => {
  const { time, cluster, one, other, finish, textOf } = await copies();
  await finish(one.add("n", 1));
  await time.pass(1);
  cluster.set({ kind: "silent" });
  const calls = [await finish(other.add("n", 10)), await finish(other.add("n", 100))];

  cluster.set({ kind: "healthy" });
  cluster.breakStreams();
  await time.pass(1000);

  expect(calls.map(({ value }) => value !== undefined)).toEqual([true, true]);
  expect(await textOf("n")).toBe("111");
});

test("a write that was in flight in the snapshot is applied once, and both copies get its result", async () => {
  const { time, cluster, one, other, finish, textOf } = await copies();
  cluster.set({ kind: "silent" });
  const calls = [await finish(one.add("n", 1)), await finish(other.add("n", 1))];

  cluster.set({ kind: "healthy" });
  cluster.breakStreams();
  await time.pass(1000);

  expect(calls[0]?.value).toBeDefined();
  expect(calls[1]).toEqual(calls[0]);
  expect(await textOf("n")).toBe("1");
});

test("a retry whose result the other copy has discarded is unknown, and the next write succeeds", async () => {
  const { time, cluster, one, other, finish, textOf } = await copies();
  await finish(one.add("n", 1));
  cluster.set({ kind: "silent" });
  const retried = await finish(other.add("n", 1));
  cluster.set({ kind: "healthy" });
  await finish(one.put("acknowledges", ""));

  cluster.breakStreams();
  await time.pass(1000);
  await finish(other.put("next", "v"));

  expect(retried.error).toMatchObject({ code: "SESSION_EXPIRED", outcome: "unknown" });
  expect([await textOf("n"), await textOf("next")]).toEqual(["1", "v"]);
});
