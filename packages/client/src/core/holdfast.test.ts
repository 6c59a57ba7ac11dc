import { describe, expect, test } from "vitest";
import { connected, connectedWithSession, track } from "../../test/client-fixture.ts";
import { same } from "./calls/call.ts";
import type { Holdfast } from "./holdfast.ts";

const LARGE = 1n << 63n;
/** Larger than any number of the protocol. */
const TOO_LARGE = 1n << 80n;

describe("an invalid call is rejected by the client, and the other calls in its iteration succeed", () => {
  const asked: readonly (readonly [string, (client: Holdfast) => Promise<unknown>])[] = [
    ...[Number.NaN, Number.POSITIVE_INFINITY, 1.5, 0, -1, 9_000_000_001, 2 ** 60].map(
      (ttlSeconds) =>
        [`a lease of ${ttlSeconds} s`, (client: Holdfast) => client.lease({ ttlSeconds })] as const,
    ),
    ["a lock of NaN s", (client) => client.lock("m", { ttlSeconds: Number.NaN })],
    ["a campaign of half a second", (client) => client.campaign("m", "me", { ttlSeconds: 0.5 })],
    ["revoking a lease above 64 bits", (client) => client.revokeLease(LARGE)],
    ["renewing a lease below 64 bits", (client) => client.renewLease(-LARGE - 1n)],
    ["a put with a lease above 64 bits", (client) => client.put("k", "v", { lease: LARGE })],
    ["a number instead of a lease id", (client) => client.revokeLease(7 as never)],
    [
      "a put with a lease above 64 bits in a transaction",
      (client) => client.txn({ then: [{ kind: "put", key: "k", value: "v", lease: LARGE }] }),
    ],
    [
      "a comparison with a lease above 64 bits",
      (client) => client.txn({ compare: [{ key: "k", lease: LARGE }], then: [] }),
    ],
    ...[5, null, undefined, true, {}, [1], new ArrayBuffer(1), Uint16Array.of(1)].flatMap(
      (none) => {
        const named = `${Object.prototype.toString.call(none)} as`;
        return [
          [`${named} a value`, (client: Holdfast) => client.put("k", none as never)] as const,
          [`${named} a key`, (client: Holdfast) => client.get(none as never)] as const,
          [`${named} a range`, (client: Holdfast) => client.delete(none as never)] as const,
          [
            `${named} a prefix`,
            (client: Holdfast) => client.range({ prefix: none as never }),
          ] as const,
          [`${named} a lock's name`, (client: Holdfast) => client.lock(none as never)] as const,
        ];
      },
    ),
  ];
  test.each(asked)("%s", async (_, ask) => {
    const { time, client } = await connectedWithSession();
    const before = track(client.put("before", "v"));
    const rejected = track(ask(client));
    const behind = track(client.put("behind", "v"));

    await time.settle();

    expect(rejected.error).toMatchObject({ code: "INVALID_ARGUMENT", outcome: "not-applied" });
    expect(before.value).toMatchObject({ kind: "put" });
    expect(behind.value).toMatchObject({ kind: "put" });
  });

  test("the lowest and highest valid numbers are accepted", async () => {
    const { time, client } = await connectedWithSession();
    const leases = [1, 9_000_000_000].map((ttlSeconds) => track(client.lease({ ttlSeconds })));
    const known = track(client.revokeLease(-LARGE));

    await time.settle();

    expect(leases.map(({ value }) => value?.ttlSeconds)).toEqual([1, 9_000_000_000]);
    expect(known.error).toMatchObject({ code: "LEASE_NOT_FOUND" });
    for (const { value } of leases) value?.abandon();
  });
});

test("an operation that cannot be encoded fails alone", async () => {
  const { time, session } = await connected();
  const put = (lease: bigint) =>
    track(
      session.write(
        {
          kind: "put",
          key: Uint8Array.of(1),
          value: Uint8Array.of(1),
          lease,
          prevKv: false,
          ignoreValue: false,
          ignoreLease: false,
        },
        { timeoutMs: 5000 },
        same,
      ),
    );
  const all = [put(0n), put(TOO_LARGE), put(0n), put(-TOO_LARGE), put(0n)];

  await time.settle();

  expect(all.map(({ value, error }) => error?.code ?? value?.kind)).toEqual([
    "put",
    "INVALID_ARGUMENT",
    "put",
    "INVALID_ARGUMENT",
    "put",
  ]);
});

test("a string is returned as it was written, including a byte order mark", async () => {
  const { time, client } = await connectedWithSession();
  const put = track(client.put("\uFEFFk", '\uFEFF{"a":1}'));
  await time.settle();
  const got = track(client.get("\uFEFFk"));
  await time.settle();

  expect(put.error).toBeUndefined();
  expect(got.value?.key).toBe("\uFEFFk");
  expect(got.value?.text()).toBe('\uFEFF{"a":1}');
  expect(got.value?.json()).toEqual({ a: 1 });
});
