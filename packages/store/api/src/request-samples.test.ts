import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { frequentClients } from "./frequent-clients.ts";
import { frequentKeys } from "./frequent-keys.ts";
import { EMBEDDED_CLIENT, type RequestClient } from "./measured-request.ts";
import { RequestSamples } from "./request-samples.ts";

function createFixture() {
  const time = { now: 0 };
  const clock = { now: () => time.now, timer: () => () => undefined };
  const samples = new RequestSamples(clock, new SeededRandom(1));
  let described = 0;
  const request = (kind: "read" | "write", ...keys: readonly string[]): void =>
    samples.requested(kind, keys.length, time.now, () => {
      described++;
      return { method: "test", client: EMBEDDED_CLIENT, keyOf: (at) => keys[at] };
    });
  /** A write without a key. */
  const writeAs = (client: Partial<RequestClient>): void =>
    samples.requested("write", 1, time.now, () => ({
      method: "test",
      client: { name: "", user: "", host: "10.0.0.1", port: 1, ...client },
      keyOf: () => undefined,
    }));
  const texts = (list: "keys" | "prefixes"): readonly string[] =>
    frequentKeys(samples)[list].map(({ key }) => Buffer.from(key).toString());
  return { time, samples, request, writeAs, texts, described: () => described };
}

test("a key with a fifth of the requests comes first, with its rate, from few samples", () => {
  const { time, samples, request, texts, described } = createFixture();
  const perSecond = 5_000;

  for (let count = 0; count < 60 * perSecond; count++) {
    time.now = (count * 1000) / perSecond;
    // A repeated sequence of keys, which samples at a fixed distance would not measure correctly.
    request("read", count % 5 === 0 ? "hot/key" : `cold/${count % 997}`);
  }

  expect(texts("keys")[0]).toBe("hot/key");
  const [hot] = frequentKeys(samples).keys;
  expect(hot?.readsPerSecond).toBeGreaterThan(0.15 * perSecond);
  expect(hot?.readsPerSecond).toBeLessThan(0.25 * perSecond);
  expect(hot?.writesPerSecond).toBe(0);
  expect(described()).toBeLessThan(6_000);
});

test("each operation of a batch counts", () => {
  const { time, samples, request } = createFixture();
  const batch = Array.from({ length: 1_000 }, (_, at) => (at % 2 === 0 ? "a" : `b${at}`));

  for (time.now = 0; time.now < 60_000; time.now += 100) request("write", ...batch);

  const [hot] = frequentKeys(samples).keys;
  expect(Buffer.from(hot?.key ?? "").toString()).toBe("a");
  expect(hot?.writesPerSecond).toBeGreaterThan(4_000);
  expect(hot?.writesPerSecond).toBeLessThan(6_000);
});

test("a prefix is left out if nearly all its requests are for a longer one or a single key", () => {
  const { request, texts } = createFixture();

  for (let count = 0; count < 40; count++) {
    request("read", `shop/carts/${count}`);
    request("read", "users/root/name");
  }

  expect(texts("prefixes")).toEqual(["shop/carts/"]);
});

test("requests are forgotten after a minute", () => {
  const { time, request, texts } = createFixture();
  request("read", "old");
  time.now = 61_000;
  request("read", "new");

  expect(texts("keys")).toEqual(["new"]);
});

test("a client that becomes noisy among 100 overtakes a busy one within 5 seconds", () => {
  const { time, samples, writeAs } = createFixture();

  for (time.now = 0; time.now < 65_000; time.now += 10) {
    for (let client = 0; client < 100; client++) writeAs({ name: `c${client}` });
    for (let more = 0; more < 4; more++) writeAs({ name: "c7" });
    if (time.now >= 60_000) for (let more = 0; more < 20; more++) writeAs({ name: "c42" });
  }

  expect(frequentClients(samples)[0]?.name).toBe("c42");
  expect(frequentClients(samples)).toHaveLength(20);
});

test("a connection for each call adds up, and clients differ by name, user and host", () => {
  const { time, samples, writeAs } = createFixture();
  const others = [{ name: "a" }, { user: "a" }, { host: "a" }];

  for (time.now = 0; time.now < 20_000; time.now++) {
    for (const port of [1, 20_001, 40_001]) writeAs({ port: port + time.now });
    for (const other of others) writeAs(other);
  }

  const [first, ...rest] = frequentClients(samples);
  expect(first).toMatchObject({ name: "", user: "", host: "10.0.0.1", readsPerSecond: 0 });
  expect(first?.writesPerSecond).toBeGreaterThan(2_500);
  expect(first?.writesPerSecond).toBeLessThan(3_500);
  expect(rest).toHaveLength(others.length);
});

test("the port tells a noisy client from 99 others without names on its host", () => {
  const { time, samples, writeAs } = createFixture();

  for (time.now = 0; time.now < 20_000; time.now += 10) {
    for (let port = 1; port <= 100; port++) writeAs({ port });
    for (let more = 0; more < 10; more++) writeAs({ port: 42 });
  }

  expect(frequentClients(samples)).toMatchObject([{ connections: [{ port: 42 }, {}, {}] }]);
});

test("a small load after a flood is measured correctly", () => {
  const { time, samples, writeAs } = createFixture();
  for (time.now = 0; time.now < 3_000; time.now++)
    for (let count = 0; count < 100; count++) writeAs({ name: "flood" });

  for (; time.now < 18_000; time.now += 50) writeAs({ name: "small" });

  expect(frequentClients(samples)).toMatchObject([{ name: "small", writesPerSecond: 20 }]);
});

test("a client that changes its name with each call takes bounded memory", () => {
  const { time, samples, writeAs } = createFixture();

  for (time.now = 0; time.now < 200_000; time.now += 10) writeAs({ name: `c${time.now}` });

  expect(samples.ofLast(Number.POSITIVE_INFINITY).samples).toHaveLength(6_000);
});
