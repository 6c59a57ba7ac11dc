import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { KeySamples } from "./key-samples.ts";

function createFixture() {
  const time = { now: 0 };
  const clock = { now: () => time.now, timer: () => () => undefined };
  const samples = new KeySamples(clock, new SeededRandom(1));
  let described = 0;
  const request = (kind: "read" | "write", ...keys: readonly string[]): void =>
    samples.requested(kind, keys.length, () => {
      described++;
      return { method: "test", keyOf: (at) => keys[at] };
    });
  const texts = (list: "keys" | "prefixes"): readonly string[] =>
    samples.frequent()[list].map(({ key }) => Buffer.from(key).toString());
  return { time, samples, request, texts, described: () => described };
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
  const [hot] = samples.frequent().keys;
  expect(hot?.readsPerSecond).toBeGreaterThan(0.15 * perSecond);
  expect(hot?.readsPerSecond).toBeLessThan(0.25 * perSecond);
  expect(hot?.writesPerSecond).toBe(0);
  expect(described()).toBeLessThan(6_000);
});

test("each operation of a batch counts", () => {
  const { time, samples, request } = createFixture();
  const batch = Array.from({ length: 1_000 }, (_, at) => (at % 2 === 0 ? "a" : `b${at}`));

  for (time.now = 0; time.now < 60_000; time.now += 100) request("write", ...batch);

  const [hot] = samples.frequent().keys;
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
