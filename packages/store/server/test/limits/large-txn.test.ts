import { expect, test } from "vitest";
import { bytes, openEdge } from "../open-edge.ts";

/**
 * All values together are encoded in more than one iteration. The client accepts responses of 4
 * MiB.
 */
const VALUE = Buffer.alloc(355_000, "x");
const VALUES = 3;
const ALL = { key: bytes("G"), range_end: bytes("H") };
const ONE = { key: bytes("G0") };

test("a transaction with large responses at several depths returns the same as single requests", async () => {
  const { kv } = await openEdge();
  for (let at = 0; at < VALUES; at++) await kv("Put", { key: bytes(`G${at}`), value: VALUE });
  const range = await kv("Range", ALL);
  const one = await kv("Range", ONE);

  const txn = await kv("Txn", {
    success: [
      { request_range: ONE },
      { request_range: ALL },
      { request_txn: { success: [{ request_range: ALL }, { request_range: ONE }] } },
      { request_delete_range: { ...ALL, prev_kv: true } },
    ],
  });

  const [first, second, third, fourth] = txn.responses;
  const [inner, last] = third.response_txn.responses;
  expect(txn.succeeded).toBe(true);
  expect(txn.responses).toHaveLength(4);
  expect(third.response_txn).toMatchObject({ succeeded: true, header: {} });
  for (const { response_range } of [second, inner]) {
    expect(response_range.count).toBe(String(VALUES));
    expect(response_range.header.revision).toBe(range.header.revision);
    expect(isSame(response_range.kvs, range.kvs)).toBe(true);
  }
  for (const { response_range } of [first, last]) {
    expect(isSame(response_range.kvs, one.kvs)).toBe(true);
  }
  expect(fourth.response_delete_range.deleted).toBe(String(VALUES));
  expect(isSame(fourth.response_delete_range.prev_kvs, range.kvs)).toBe(true);
});

interface Pair {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly mod_revision: string;
}

function isSame(found: readonly Pair[], expected: readonly Pair[]): boolean {
  return (
    found.length === expected.length &&
    found.every(({ key, value, mod_revision }, at) => {
      const other = expected[at];
      return (
        other?.key.equals(key) && other.value.equals(value) && other.mod_revision === mod_revision
      );
    })
  );
}
