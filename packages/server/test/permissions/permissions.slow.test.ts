import { expect, test } from "vitest";
import { findLeak } from "./two-worlds.ts";

const SEEDS = 150;
/** Enough to find each mutant. */
const MUTANT_SEEDS = 300;

const ACCESS = "packages/state-machine/src/auth/access.ts";

/** Each mutant removes one check. etcd once lacked the first three. */
const MUTANTS = {
  "a nested transaction": {
    file: ACCESS,
    line: "for (const inner of operation.success) addOperation(inner, access);",
    instead:
      'for (const inner of operation.success) if (inner.kind !== "txn") addOperation(inner, access);',
  },
  "the keys of a lease that a put names": {
    file: ACCESS,
    line: "if (operation.lease !== 0n) access.writtenLeases.push(operation.lease);",
    instead: "",
  },
  "a key that another user attached to a lease later": {
    file: "packages/state-machine/src/leases/lease-table.ts",
    line: "this.checks.attached(to, key);",
    instead: "",
  },
  "the keys of a lease that ends": {
    file: ACCESS,
    line: "access.writtenLeases.push(operation.id);",
    instead: "",
  },
  "the previous pair of a put": {
    file: ACCESS,
    line: "operation.prevKv || ",
    instead: "",
  },
  "a watch": {
    file: "packages/service/src/watch/watch-stream.ts",
    line: "return auth.mayRead(identity.name, range)",
    instead: "return true",
  },
  "the user of a read": {
    file: "packages/replica/src/apply/permitted-steps.ts",
    line: "if (refusal !== undefined) throw",
    instead: "if (false) throw",
  },
} as const;

test("no sequence of requests reveals or changes a key that the user was not granted", async () => {
  for (let seed = 0; seed < SEEDS; seed++)
    expect(await findLeak(seed), `seed ${seed}`).toBe(undefined);
});

test.each(Object.entries(MUTANTS))(
  "the same test fails if the permission for %s is not checked",
  // `test/support/mutant-plugin.ts` changes the line in the modules of this import, so all of them are compiled again.
  { timeout: 120_000 },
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
