import { del, put } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { TestStore } from "../../test/test-store.ts";

const KEYS = 20;

/** Deletes pairs of 10 kB one by one in one entry, which returns the deleted pairs. */
function deleted(options: { readonly entryResultsBytesMax?: number }) {
  const store = TestStore.withSession(options);
  const keys = Array.from({ length: KEYS }, (_, n) => `k${n}`);
  store.send(keys.map((key) => put(key, "v".repeat(10_000))));

  const answers = store.send([
    ...keys.map((key) => del(key, "", true)),
    put("small"),
    del("small", "", true),
  ]);

  return { answers, rows: store.rows.published.all() };
}

test("returns results until they exceed the limit of an entry", () => {
  const { answers, rows } = deleted({ entryResultsBytesMax: 50_300 });

  const told = answers.filter(({ kind }) => kind === "delete-range");
  expect(told).toHaveLength(5 + 1);
  expect(answers.slice(5, KEYS)).toEqual(
    Array.from({ length: 15 }, (_, n) => ({ kind: "answer-gone", revision: 27 + n })),
  );
  // Results that a session stores are always returned.
  expect(answers.at(-1)).toMatchObject({ kind: "delete-range", prevKvs: [{ version: 1 }] });
  expect(rows).toEqual(deleted({}).rows);
});

test("this many results are far below the default limit", () => {
  expect(deleted({}).answers.map(({ kind }) => kind)).not.toContain("answer-gone");
});
