import { expect, test } from "vitest";
import { Tail, UNNEEDED_BYTES_MAX } from "./tail.ts";

const MIB = 1024 * 1024;

/** Each payload is a view of its own network buffer. */
function releasedTail(count: number, payloadBytes: number) {
  const tail = new Tail(16 * MIB, 10_000);
  for (let index = 1; index <= count; index++) {
    const payload = new Uint8Array(16 * 1024).subarray(0, payloadBytes).fill(index);
    tail.push({ term: 1, index, kind: "commands", payload });
    tail.release(index);
  }
  return { tail, entries: tail.slice(tail.first, count, Number.POSITIVE_INFINITY) ?? [] };
}

test("small entries that stay in memory do not pin their network buffers", () => {
  const { tail, entries } = releasedTail(1_000, 100);

  const buffers = new Set(entries.map(({ payload }) => payload.buffer));
  expect([...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0)).toBeLessThan(
    2 * tail.bytes,
  );
  expect(entries).toHaveLength(1_000);
  for (const { index, payload } of entries)
    expect(payload).toEqual(new Uint8Array(100).fill(index));
});

test("entries are evicted early if the WAL keeps at least as many", () => {
  expect(releasedTail(1_000, 2_000).tail.bytes).toBeLessThanOrEqual(UNNEEDED_BYTES_MAX);
});
