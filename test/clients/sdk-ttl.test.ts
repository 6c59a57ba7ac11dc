import { type Holdfast, open } from "holdfast";
import { afterEach, beforeEach, describe, expect, test } from "vitest";

const DAY_S = 86_400;
const MINUTE = { ttlSeconds: 60 };

let store: Awaited<ReturnType<typeof open>>;
beforeEach(async () => {
  store = await open({ callTimeoutMs: 60_000 });
});
afterEach(() => store.close());

test("a key expires on time, although another one lives eight hours longer", async () => {
  await store.put("token", "", { ttlSeconds: 30 * DAY_S });
  await store.put("other", "", { ttlSeconds: 30 * DAY_S + 8 * 3_600 });

  await store.member.advanceTime((30 * DAY_S - 60) * 1000);
  expect(await store.get("token")).toBeDefined();
  await store.member.advanceTime(60_000);

  expect(await store.get("token")).toBeUndefined();
  expect(await store.timeToLive("other")).toBeCloseTo(8 * 3_600, -2);
});

describe.for<[string, (store: Holdfast) => Promise<unknown>]>([
  ["add", (store) => store.add("calls", 1, MINUTE)],
  ["txn", (store) => store.txn({ then: [{ kind: "add", key: "calls", amount: 1, ...MINUTE }] })],
  ["a transaction", (store) => store.transaction((tx) => tx.add("calls", 1, MINUTE))],
  [
    "a transaction, after an addition without one",
    (store) =>
      store.transaction((tx) => {
        tx.add("calls", 0);
        tx.add("calls", 1, MINUTE);
      }),
  ],
  [
    "a transaction, after a put that keeps the lease",
    (store) =>
      store.transaction((tx) => {
        tx.put("calls", "5", { keepLease: true });
        tx.add("calls", 1, MINUTE);
      }),
  ],
  [
    "a transaction, before a put that keeps the lease",
    (store) =>
      store.transaction((tx) => {
        tx.add("calls", 1, MINUTE);
        tx.put("calls", "6", { keepLease: true });
      }),
  ],
])("the TTL of an addition by %s", ([, add]) => {
  test("applies to a key that has none", async () => {
    await store.add("calls", 5);

    await add(store);

    expect((await store.get("calls"))?.text()).toBe("6");
    await store.member.advanceTime(60_000);
    expect(await store.get("calls")).toBeUndefined();
  });

  test("replaces neither a TTL nor a lease", async () => {
    await using lease = await store.lease({ ttlSeconds: 600 });
    for (const lifetime of [{ ttlSeconds: 600 }, { lease: lease.id }]) {
      await store.put("calls", "5", lifetime);
      const before = await store.get("calls");

      await add(store);

      const after = await store.get("calls");
      expect([after?.text(), after?.lease]).toEqual(["6", before?.lease]);
    }
  });
});

test("the TTL of an addition applies to a key that the same transaction has put", async () => {
  await store.transaction((tx) => {
    tx.put("calls", "5");
    tx.add("calls", 1, MINUTE);
  });

  expect(await store.timeToLive("calls")).toBeCloseTo(60, -2);
});

test("the lease of a key with a TTL cannot be revoked, renewed or granted", async () => {
  await Promise.all(["a/token", "b/token"].map((key) => store.put(key, "", MINUTE)));
  const id = (await store.get("a/token"))?.lease ?? 0n;

  for (const call of [
    () => store.revokeLease(id),
    () => store.renewLease(id),
    () => store.lease({ id }),
  ])
    await expect(call()).rejects.toMatchObject({
      code: "INVALID_ARGUMENT",
      outcome: "not-applied",
    });

  expect((await store.range({ prefix: "" })).count).toBe(2);
});

test("a key that is attached to such a lease gets its deadline, and does not move it", async () => {
  await store.put("token", "", MINUTE);
  await store.member.advanceTime(30_000);

  await store.put("copy", "", { lease: (await store.get("token"))?.lease });

  expect(await store.timeToLive("copy")).toBeLessThanOrEqual(30);
  await store.member.advanceTime(30_000);
  expect((await store.range({ prefix: "" })).count).toBe(0);
});
