import { expect, test } from "vitest";
import { findLeak } from "./two-worlds.ts";

const SEEDS = 150;
/** Enough to find each mutant. */
const MUTANT_SEEDS = 300;

const OPERATIONS = "packages/store/state-machine/src/operations";

/** Each mutant removes one check. etcd once lacked the first three. */
const MUTANTS = {
  "a nested transaction": {
    file: `${OPERATIONS}/txn.ts`,
    line: "for (const inner of success) needsOf(inner).access(",
    instead: 'for (const inner of success) if (inner.kind !== "txn") needsOf(inner).access(',
  },
  "the keys of a lease that a put names": {
    file: `${OPERATIONS}/put.ts`,
    line: "if (put.lease !== 0n) access.writtenLeases.push(put.lease);",
    instead: "",
  },
  "a key that another user attached to a lease later": {
    file: "packages/store/state-machine/src/leases/lease-table.ts",
    line: "this.checks.attached(to, key);",
    instead: "",
  },
  "the keys of a lease that ends": {
    file: `${OPERATIONS}/lease-revoke.ts`,
    line: "access.writtenLeases.push(id)",
    instead: "undefined",
  },
  "the previous pair of a put": {
    file: `${OPERATIONS}/put.ts`,
    line: "put.prevKv || ",
    instead: "",
  },
  "a watch": {
    file: "packages/store/api/src/watch/watch-stream.ts",
    line: "return auth.mayRead(identity.name, range)",
    instead: "return true",
  },
  "the user of a read": {
    file: "packages/store/replica/src/apply/permitted-steps.ts",
    line: "if (rejection !== undefined) throw",
    instead: "if (false) throw",
  },
} as const;

test("no sequence of requests reveals or changes a key that the user was not granted", async () => {
  for (let seed = 0; seed < SEEDS; seed++)
    expect(await findLeak(seed), `seed ${seed}`).toBe(undefined);
});

test.each(Object.entries(MUTANTS))(
  "the same test fails if the permission for %s is not checked",
  // `test/support/mutant-plugin.ts` changes the line in the modules of this import, so all of them
  // are compiled again.
  { tags: "release", timeout: 120_000 },
  async (_, mutant) => {
    const path = "./two-worlds.ts";
    const query = `mutant=${encodeURIComponent(JSON.stringify(mutant))}`;
    const worlds: typeof import("./two-worlds.ts") = await import(
      /* @vite-ignore */ `${path}?${query}`
    );

    let leak: string | undefined;
    for (let seed = 0; seed < MUTANT_SEEDS && leak === undefined; seed++)
      leak = await worlds.findLeak(seed);

    expect(leak).toBeDefined();
  },
);
