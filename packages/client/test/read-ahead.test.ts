import { expect, test } from "vitest";
import type { ListOptions } from "../src/index.ts";
import { type ClientFixture, collect, running } from "./client-fixture.ts";

const KEYS = Array.from({ length: 72 }, (_, at) => `k/${100 + at}`);
/** The first page has 32 keys, and each later one 8. */
const VALUE = "v".repeat(140_000);
const TWO_PAGES = 40;

async function fill({ client, cluster }: ClientFixture): Promise<void> {
  await Promise.all(KEYS.map((key) => client.put(key, VALUE)));
  cluster.seen.length = 0;
}

function pause({ time }: ClientFixture, ms: number): Promise<void> {
  return new Promise((resolve) => time.clock.timer(ms, resolve));
}

/** Returns a list that has yielded two pages, and has asked for the third after `before`. */
async function begun(fixture: ClientFixture, options: ListOptions = {}, before?: () => void) {
  await fill(fixture);
  const list = fixture.client.list({ prefix: "k/" }, options);
  for (let at = 0; at < 32; at++) await list.next();
  const second = list.next();
  // The node has served the second page when it shows the request.
  while (fixture.cluster.requests.length < 2) await fixture.time.eventLoop.next();
  before?.();
  await second;
  for (let at = 33; at < TWO_PAGES; at++) await list.next();
  return list;
}

const keysOf = async (list: AsyncIterable<{ readonly key: string }>) =>
  (await collect(list)).map(({ key }) => key);

test("a list reads one page ahead, but not before its caller has left the first", () =>
  running(async (fixture) => {
    await fill(fixture);
    const list = fixture.client.list({ prefix: "k/" });
    const readsAfter = async (entries: number): Promise<number> => {
      for (let at = 0; at < entries; at++) await list.next();
      await pause(fixture, 100);
      return fixture.cluster.requests.length;
    };

    expect(await readsAfter(32)).toBe(1);
    expect(await readsAfter(1)).toBe(3);
    expect(await readsAfter(7)).toBe(3);
    expect(await readsAfter(1)).toBe(4);
    expect(await keysOf(list)).toEqual(KEYS.slice(TWO_PAGES + 1));
    expect(fixture.cluster.requests).toHaveLength(6);
  }));

test("a list reads nothing beyond its limit", () =>
  running(async (fixture) => {
    await fill(fixture);

    const list = fixture.client.list({ prefix: "k/" }, { limit: TWO_PAGES, reverse: true });

    expect(await keysOf(list)).toEqual(KEYS.toReversed().slice(0, TWO_PAGES));
    await pause(fixture, 100);
    expect(fixture.cluster.requests).toHaveLength(2);
  }));

test.each([900, 3000])("an outage during a caller's pause of %i ms does not end a list", (ms) =>
  running(async (fixture) => {
    const { cluster, time } = fixture;
    const list = await begun(fixture, { timeoutMs: 1000 }, () => cluster.set({ kind: "paused" }));
    time.clock.timer(Math.max(ms, 1050), () => {
      cluster.set({ kind: "healthy" });
      cluster.breakStreams();
    });

    await pause(fixture, ms);

    expect(await keysOf(list)).toEqual(KEYS.slice(TWO_PAGES));
  }),
);

test("the timeout of a page counts from the moment at which the caller needs it", () =>
  running(async (fixture) => {
    const { cluster, time } = fixture;
    const list = await begun(fixture, { timeoutMs: 1000 }, () => cluster.set({ kind: "paused" }));
    await pause(fixture, 400);
    const askedAt = time.clock.now();

    const failure = await list.next().catch((thrown: unknown) => thrown);

    expect(failure).toMatchObject({ code: "TIMEOUT", message: expect.stringContaining("1000") });
    expect(time.clock.now() - askedAt).toBe(1000);
  }));

test("after its signal, a list yields no page that it has read ahead", () =>
  running(async (fixture) => {
    const controller = new AbortController();
    const list = await begun(fixture, { signal: controller.signal });
    await pause(fixture, 100);

    controller.abort();

    await expect(list.next()).rejects.toMatchObject({ code: "ABORTED" });
  }));

// Vitest fails on an unhandled rejection.
test("an abandoned list ignores the failure of the page that it reads ahead", () =>
  running(async (fixture) => {
    await begun(fixture, { timeoutMs: 1000 }, () => fixture.cluster.set({ kind: "paused" }));

    await pause(fixture, 2000);
    await new Promise(setImmediate);

    expect(fixture.cluster.requests.length).toBeGreaterThan(2);
  }));

test("a transaction depends on no key after the one at which it leaves a list", () =>
  running(async (fixture) => {
    await fill(fixture);
    const other = await fixture.connect();
    let runs = 0;

    await fixture.client.transaction(async (tx) => {
      runs++;
      for await (const { key } of tx.list({ prefix: "k/" })) if (key === KEYS[35]) break;
      await Promise.all([36, 45].map((at) => other.put(KEYS[at] as string, "changed")));
      tx.put("seen", "36");
    });

    expect(runs).toBe(1);
  }));

test.each([4000, 5500])("a list without a timeout outlasts an outage in a pause of %i ms", (ms) =>
  running(async (fixture) => {
    const { cluster, time } = fixture;
    const list = await begun(fixture, {}, () => cluster.set({ kind: "paused" }));
    time.clock.timer(6000, () => {
      cluster.set({ kind: "healthy" });
      cluster.breakStreams();
    });

    await pause(fixture, ms);

    expect(await keysOf(list)).toEqual(KEYS.slice(TWO_PAGES));
  }),
);

test("a page that nobody waits for does not make other calls fail fast", () =>
  running(async (fixture) => {
    const { client, cluster, time } = fixture;
    const list = await begun(fixture, {}, () => cluster.set({ kind: "paused" }));
    await list.return();
    time.clock.timer(6000, () => {
      cluster.set({ kind: "healthy" });
      cluster.breakStreams();
    });
    await pause(fixture, 4000);

    await expect(client.put("other", "1")).resolves.toBeDefined();
  }));

test("a list without a timeout fails as soon as the nodes report no quorum", () =>
  running(async (fixture) => {
    const { cluster, time } = fixture;
    const list = await begun(fixture, {}, () => cluster.set({ kind: "paused" }));
    time.clock.timer(5100, () => {
      cluster.set({ kind: "rejects-requests", code: "NO_QUORUM", retryable: true });
      cluster.breakStreams();
    });
    await pause(fixture, 4900);

    await expect(list.next()).rejects.toMatchObject({ code: "NO_QUORUM" });
  }));

test("a page that times out just before the caller needs it is read again", () =>
  running(async (fixture) => {
    const { cluster, time } = fixture;
    const list = await begun(fixture, { timeoutMs: 1000 }, () => cluster.set({ kind: "paused" }));
    time.clock.timer(1050, () => {
      cluster.set({ kind: "healthy" });
      cluster.breakStreams();
    });

    // Both reads end in the same event-loop iteration.
    const next = fixture.session
      .read("other", { timeoutMs: 1000 }, () => undefined)
      .catch(() => list.next());

    await expect(next).resolves.toMatchObject({ value: { key: KEYS[TWO_PAGES] } });
  }));
