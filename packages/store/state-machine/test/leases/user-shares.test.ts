import { SeededRandom } from "@holdfast/base";
import { claimId, type Operation } from "@holdfast/protocol/commands";
import { put } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { RESERVED_CLAIMS_MAX } from "../../src/leases/claims.ts";
import { TestStore } from "../test-store.ts";

const random = new SeededRandom(1);
let lastId = 0n;
const grant = (): Operation => ({ kind: "lease-grant", id: ++lastId, ttlSeconds: 60 });
const lock = (): Operation => ({ kind: "lease-grant", id: claimId(random), ttlSeconds: 60 });
/** Each TTL needs its own shared lease. */
const ttlPut = (at: number): Operation => put(`k${++lastId}`, "", { ttlSeconds: 1 + at });

const LEVEL_3 = { kind: "set-limits", revisionBytes: 1e6, items: 64 } as const;
const limits = (leases: number): Operation => ({
  ...LEVEL_3,
  items: 10_000,
  shares: { poolBytes: 1e6, leases, sessions: 10 },
});

function withUsers(first: Operation): TestStore {
  const store = TestStore.withSession();
  for (const user of ["root", "app", "web"]) {
    store.do({ kind: "auth", change: { action: "user-add", user, password: new Uint8Array() } });
    store.do({ kind: "auth", change: { action: "user-grant", user, role: "root" } });
  }
  store.send([first, { kind: "auth", change: { action: "enable", secret: new Uint8Array(32) } }]);
  return store;
}

function accepted(store: TestStore, user: string, count: number, make: typeof ttlPut): number {
  const results = store.send(Array.from({ length: count }, (_, at) => ({ ...make(at), user })));
  return results.filter(({ kind }) => kind !== "failed").length;
}

test.each([
  ["grants", grant],
  ["puts with a TTL", ttlPut],
])("one user's %s leave leases for the others, and the error names the user", (_, make) => {
  const store = withUsers(limits(64));

  expect(accepted(store, "app", 60, make)).toBe(56);

  expect(store.do({ ...make(61), user: "app" })).toMatchObject({
    failure: { reason: "too-many-leases", user: "app" },
  });
  expect(accepted(store, "web", 60, grant)).toBe(7);
  expect(store.do({ ...ttlPut(62), user: "root" })).toMatchObject({ kind: "put" });
});

test("a lease counts for its owner until it ends, whoever revokes it", () => {
  const store = withUsers(limits(64));
  accepted(store, "app", 56, grant);

  store.do({ kind: "lease-revoke", id: lastId, expiry: undefined, user: "root" });

  expect(accepted(store, "app", 2, grant)).toBe(1);
});

test("the others still get leases after the limit falls below what one user holds", () => {
  const store = withUsers(limits(640));
  accepted(store, "app", 500, grant);

  store.do(limits(64));

  expect(["app", "web"].map((user) => accepted(store, user, 60, grant))).toEqual([0, 7]);
});

test("logs of 0.3.0 keep their results, and their leases block nobody after the upgrade", () => {
  const store = withUsers(LEVEL_3);
  expect(accepted(store, "app", 70, grant)).toBe(64);
  expect([...store.machine.leases.all()].filter((lease) => "owner" in lease)).toEqual([]);

  store.do(limits(64));

  expect(["app", "web"].map((user) => accepted(store, user, 60, grant))).toEqual([7, 1]);
});

test("locks below the limit leave the reserve unused", () => {
  const store = TestStore.withSession();
  store.do(limits(RESERVED_CLAIMS_MAX));

  const rounds = [1, 2, 3].map(() => accepted(store, "", RESERVED_CLAIMS_MAX, lock));

  expect(rounds).toEqual([RESERVED_CLAIMS_MAX, RESERVED_CLAIMS_MAX, 0]);
});

test.each([
  ["at the lease limit", false, 56 + 896],
  ["during NOSPACE", true, 896],
])("one user cannot exhaust the lock reserve %s, even after a restart", (_, isFull, count) => {
  const store = withUsers(limits(64));
  const alarm = { member: 1n, kind: "nospace" } as const;
  if (isFull) store.do({ kind: "alarm", action: "leader-raise", alarm });

  expect(accepted(store, "app", 1_000, lock)).toBe(count);

  const locks = ["app", "root"].map((user) => ({ ...lock(), user }));
  const results = store.restarted().send(locks, { firstSequence: 2_000 });
  expect(results).toMatchObject([{ kind: "failed" }, { kind: "lease-grant" }]);
});
