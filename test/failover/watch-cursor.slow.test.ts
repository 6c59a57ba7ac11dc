import type { Change, Namespace } from "@holdfast/client";
import { eventually, startCluster } from "@holdfast/testkit";
import * as fc from "fast-check";
import { expect, test } from "vitest";

const KEYS = ["a", "b", "c", "d", "e", "f"];
/** Each transaction puts some keys in any order, or deletes all. */
const TRANSACTIONS = fc.array(
  fc.oneof(
    { arbitrary: fc.shuffledSubarray(KEYS, { minLength: 1 }), weight: 3 },
    fc.constant("delete" as const),
  ),
  { minLength: 4, maxLength: 10, size: "max" },
);

/** Returns the changes that the transactions have caused. */
async function write(
  store: Namespace,
  transactions: readonly (string[] | "delete")[],
): Promise<string[]> {
  const changes: string[] = [];
  for (const keys of transactions) {
    if (keys === "delete") {
      const { previous, revision } = await store.delete({ all: true }, { previous: true });
      changes.push(...previous.map(({ key }) => `${revision} delete ${key}`));
      continue;
    }
    const { revision } = await store.txn({
      then: keys.map((key) => ({ kind: "put", key, value: "" })),
    });
    changes.push(...keys.map((key) => `${revision} put ${key}`));
  }
  return changes;
}

/** Opens a new watch after each of `stops` changes, until the key `z`. */
async function read(
  store: Namespace,
  start: string | undefined,
  stops: Iterator<number>,
): Promise<Change[]> {
  const seen: Change[] = [];
  while (seen.at(-1)?.key !== "z") {
    let left = stops.next().value;
    for await (const change of store.watch(
      { prefix: "" },
      { after: seen.at(-1)?.cursor ?? start },
    )) {
      seen.push(change);
      if (--left === 0 || change.key === "z") break;
    }
  }
  return seen;
}

test("a watch that stops after any change and resumes from its cursor sees each change once, while leaders are killed", async () => {
  await using cluster = await startCluster();
  await using client = await cluster.connect({ callTimeoutMs: 60_000 });
  let runs = 0;

  await fc.assert(
    fc.property(
      TRANSACTIONS,
      TRANSACTIONS,
      fc.iterator(fc.integer({ min: 1, max: 4 }), { minLength: Infinity }),
      async (before, after, stops) => {
        const store = client.namespace(`${++runs}/`);
        await using first = store.watch({ prefix: "" });
        await first.startRevision;
        const reading = read(store, first.cursor, stops);
        const leader = await cluster.leader();

        const written = await write(store, before);
        await leader.kill();
        written.push(...(await write(store, [...after, ["z"]])));

        const seen = await reading;
        await leader.start();
        // The next run kills another node, and then needs this one for a quorum.
        await eventually(async () => (await fetch(`http://${leader.client}/health`)).ok);
        expect(seen.map(({ revision, kind, key }) => `${revision} ${kind} ${key}`)).toEqual(
          written,
        );
      },
    ),
    { numRuns: 5, endOnFailure: true },
  );
});
