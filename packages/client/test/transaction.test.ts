import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Entry, KeySelector, Namespace, Transaction } from "../src/index.ts";
import { collect, running, texts } from "./client-fixture.ts";

const times = <Result>(length: number, call: (at: number) => Promise<Result>) =>
  Promise.all(Array.from({ length }, (_, at) => call(at)));

async function increment(tx: Transaction): Promise<number> {
  const next = ((await tx.get("n"))?.json<number>() ?? 0) + 1;
  tx.put("n", `${next}`);
  return next;
}

test.each([1, 3])(
  "100 callers with %i transactions on one key need at most two attempts for each",
  (rounds) =>
    running(async ({ client }) => {
      await times(100, async () => {
        for (let round = 0; round < rounds; round++)
          await client.transaction(increment, { attemptsMax: 2 });
      });

      expect((await client.get("n"))?.json()).toBe(100 * rounds);
    }),
);

const ALL = { prefix: "k/" };
const replace = (store: Namespace) => store.delete("k/2").then(() => store.put("k/3", ""));
test.each<
  [string, number, (tx: Transaction) => Promise<unknown>, (store: Namespace) => Promise<unknown>]
>([
  ["a changed key", 2, (tx) => tx.get("k/2"), (store) => store.put("k/2", "")],
  ["a deleted key", 2, (tx) => tx.get("k/2"), (store) => store.delete("k/2")],
  ["a created key", 2, (tx) => tx.get("k/3"), (store) => store.put("k/3", "")],
  ["a phantom", 2, (tx) => tx.range(ALL), (store) => store.put("k/9", "")],
  [
    "a phantom in an empty range",
    2,
    (tx) => tx.range({ from: "x" }),
    (store) => store.put("y", ""),
  ],
  ["a deletion in a range", 2, (tx) => tx.range(ALL), (store) => store.delete("k/4")],
  ["a deletion and a phantom", 2, (tx) => tx.range(ALL), replace],
  [
    "a key before the limit",
    2,
    (tx) => tx.range(ALL, { limit: 1 }),
    (store) => store.put("k/1", ""),
  ],
  [
    "a key after the limit",
    1,
    (tx) => tx.range(ALL, { limit: 1 }),
    (store) => store.put("k/3", ""),
  ],
  [
    "a key that a reverse list has passed",
    2,
    (tx) => tx.list(ALL, { reverse: true }).next(),
    (store) => store.delete("k/4"),
  ],
  ["a key that it has not reached", 1, (tx) => tx.list(ALL, { reverse: true }).next(), replace],
  [
    "a key that was only added to",
    1,
    async (tx) => tx.add("k/2", 1),
    (store) => store.add("k/2", 1),
  ],
])("after %s, attempt %i commits", (_, expected, read, disturb) =>
  running(async ({ client }) => {
    await Promise.all([client.put("k/2", "2"), client.put("k/4", "4")]);
    let attempts = 0;

    await client.transaction(async (tx) => {
      await read(tx);
      if (++attempts === 1) await disturb(client);
      tx.put("out", `${attempts}`);
    });

    expect((await client.get("out"))?.json()).toBe(expected);
  }),
);

test("reads see one revision, and a compaction of it restarts the function", () =>
  running(async ({ client }) => {
    const seen: unknown[] = [];

    await client.transaction(async (tx) => {
      await tx.get("a");
      const { revision } = await client.add("b", 1);
      if (seen.length === 0) await client.compact(revision);
      seen.push(
        await tx.get("b").then(
          (entry) => entry?.text(),
          ({ code }) => code,
        ),
      );
    });

    expect(seen).toEqual(["COMPACTED", "1"]);
  }));

test("calls in a transaction have the same results and effects as outside", () => {
  const key = fc.constantFrom("a", "a\0", "ab", "b", "c");
  const keys = fc.oneof<fc.Arbitrary<KeySelector>[]>(
    key,
    key.map((prefix) => ({ prefix })),
    key.map((from) => ({ from })),
  );
  const kind = fc.constantFrom("put", "add", "delete", "get", "list");
  const calls = fc.array(fc.record({ kind, key, keys, limit: fc.nat(3), reverse: fc.boolean() }));
  return fc.assert(
    fc.property(calls, calls, (before, during) =>
      running(async ({ client }) => {
        const play = async (store: Namespace | Transaction, some: typeof before) => {
          const seen: (Entry | undefined)[] = [];
          for (const { kind, key, keys, ...options } of some) {
            await {
              put: () => store.put(key, `${options.limit}`),
              add: () => store.add(key, options.limit),
              delete: () => store.delete(keys),
              get: async () => seen.push(await store.get(key)),
              list: async () => seen.push(...(await collect(store.list(keys, options)))),
            }[kind]();
          }
          return seen.map((entry) => [entry?.key, entry?.text()]);
        };
        const [inside, outside] = [client.namespace("in/"), client.namespace("out/")];
        await Promise.all([play(inside, before), play(outside, before)]);

        const seen = await inside.transaction((tx) => play(tx, during), { attemptsMax: 1 });

        expect(seen).toEqual(await play(outside, during));
        expect(await texts(inside)).toEqual(await texts(outside));
      }),
    ),
  );
});

test("a function that throws writes nothing, and cannot write later", () =>
  running(async ({ client }) => {
    let kept: Transaction | undefined;
    const failing = client.transaction((tx) => {
      kept = tx;
      tx.put("a", "1");
      throw new Error("own error");
    });

    await expect(failing).rejects.toThrow("own error");
    expect(() => kept?.put("b", "2")).toThrowErrorMatchingInlineSnapshot(
      `[RequestError: the transaction has already completed; its function must await all calls before returning]`,
    );
    expect(await texts(client)).toEqual([]);
  }));

test.each([
  ["CONFLICT", { attemptsMax: 3 }],
  ["TIMEOUT", { timeoutMs: 50 }],
  ["ABORTED", { signal: AbortSignal.abort() }],
])(
  "endless conflicts end with %s, also those with a transaction inside the function",
  (code, options) =>
    running(async ({ client }) => {
      const failing = client.transaction(async (tx) => {
        await tx.get("n");
        await client.transaction(increment);
        tx.put("out", "");
      }, options);

      await expect(failing).rejects.toMatchObject({ code, outcome: "not-applied" });
      expect(await client.get("out")).toBeUndefined();
    }),
);

test("a commit without a response has an unknown outcome, and is not retried", () =>
  running(async ({ client, cluster }) => {
    const failing = client.transaction(async (tx) => {
      await increment(tx);
      cluster.set({ kind: "silent" });
    });

    await expect(failing).rejects.toMatchObject({ code: "TIMEOUT", outcome: "unknown" });
    expect(cluster.machine.versionOf("n")).toBe(1);
  }));

test("a commit whose result is too large for the session succeeds once after a lost response", () =>
  running(async ({ client, cluster, time }) => {
    cluster.set({ kind: "silent" });
    time.clock.timer(100, () => cluster.set({ kind: "healthy" }));

    await client.transaction((tx) => {
      for (let at = 0; at < 100; at++) tx.add(`n${at}`, 1);
    });

    expect(cluster.machine.versionOf("n0")).toBe(1);
  }));

test("a read of its own write shows the lease that the key keeps", () =>
  running(async ({ client }) => {
    for (const key of ["added", "kept"]) await client.put(key, "1", { ttlSeconds: 60 });
    const leasesIn = (reader: Pick<Transaction, "get">) =>
      Promise.all(["added", "kept"].map(async (key) => (await reader.get(key))?.lease));

    const seen = await client.transaction((tx) => {
      tx.add("added", 1);
      tx.put("kept", "2", { keepLease: true });
      return leasesIn(tx);
    });

    expect(seen).not.toContain(0n);
    expect(seen).toEqual(await leasesIn(client));
  }));
