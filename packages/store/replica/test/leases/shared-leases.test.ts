import { put } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { LeaseFixture } from "../lease-fixture.ts";

/** Returns the lease of a new key. */
function putFor(fixture: LeaseFixture, ttlSeconds: number): bigint {
  const { machine } = fixture;
  fixture.apply(put(`key ${machine.revision}`, "", { ttlSeconds }));
  return (
    [...machine.leases.all()].find(({ renewedIndex }) => renewedIndex === machine.applied.index)
      ?.id ?? 0n
  );
}

test.each([[1], [10], [128, 131]])(
  "among a stream of keys, each lives for its own %i s, and little longer",
  async (...ttls) => {
    const fixture = new LeaseFixture();
    await fixture.time.advance(100);
    const living = new Set<{ lease: bigint; at: number; ttlMs: number }>();
    const leases = new Set<bigint>();

    for (let step = 0; step < 200 || living.size > 0; step++) {
      if (step < 200) {
        const ttlSeconds = ttls[step % ttls.length] ?? 0;
        const lease = putFor(fixture, ttlSeconds);
        leases.add(lease);
        living.add({ lease, at: fixture.time.now(), ttlMs: ttlSeconds * 1000 });
      }
      await fixture.time.advance(50);
      for (const key of living) {
        if (fixture.has(key.lease)) continue;
        expect(fixture.time.now() - key.at).toBeGreaterThanOrEqual(key.ttlMs);
        expect(fixture.time.now() - key.at).toBeLessThan(1.05 * key.ttlMs + 500);
        living.delete(key);
      }
    }

    expect(leases.size).toBeLessThanOrEqual(50);
  },
);

test("a new leader closes the shared lease of its predecessor", async () => {
  const fixture = new LeaseFixture();
  await fixture.time.advance(100);
  const first = putFor(fixture, 3600);
  expect(putFor(fixture, 3600)).toBe(first);

  fixture.ledTerm = 2;
  fixture.noop(2);
  await fixture.time.advance(200);

  expect(putFor(fixture, 3600)).not.toBe(first);
});
