import { encodeBatch, type Operation, type OperationResult } from "@holdfast/protocol/commands";
import { compareNumber, del, plain, put, sessionId, txn } from "@holdfast/protocol/samples";
import { describe, expect, test } from "vitest";
import { drive, type SortedRows } from "../memory-rows.ts";
import { TestStore } from "../test-store.ts";

const PART = 3;
const KEYS = Array.from({ length: 12 }, (_, at) => `k${String(at).padStart(2, "0")}`);
const present = compareNumber("k09", "version", "greater", 0n);

/** Deletions, puts and a compaction. Parts end after `OPERATIONS[1]`, `[4]` and `[6]`. */
const OPERATIONS: readonly Operation[] = [
  put("new", "1", { prevKv: true }),
  del("k00", "k04", true),
  del("missing"),
  { kind: "compact", revision: 5 },
  txn([present], [put("new", "2"), del("k04", "k08")], [put("never")]),
  put("new", "3", { prevKv: true }),
  del("k08", "\0", true),
  put("last", "4"),
  put("x", "", { ignoreValue: true }),
];

interface Applied {
  readonly store: TestStore;
  readonly results: readonly OperationResult[];
  /** The published state at each part's end. */
  readonly parts: readonly SortedRows[];
}

function filled(): TestStore {
  const store = TestStore.withSession({ partDeletions: PART });
  store.send(KEYS.map((key) => put(key, `value of ${key}`)));
  return store;
}

function applied(
  store: TestStore,
  operations: readonly Operation[] = OPERATIONS,
  { session = store.session, firstSequence = 1000 } = {},
): Applied {
  const batch = { session, firstSequence, ackedBelow: 0, operations };
  const index = store.machine.applied.index + 1;
  const entry = { index, term: 1, payload: encodeBatch(batch) };
  const parts: SortedRows[] = [];
  const results = drive(store.machine.apply(entry), store.rows.own, (need) => {
    if (need.kind !== "commit") return;
    expect(need.appliedIndex).toBe(index - 1);
    parts.push(store.rows.published.copy());
  });
  return { store, results, parts };
}

function rowsOf(store: TestStore): readonly string[] {
  const rows = store.rows.published.scan({ from: "", to: "\xff\xff", limit: 10_000 });
  return rows.map(({ key, value }) => `${key}=${Buffer.from(value).toString("hex")}`);
}

describe("an entry that copies stored values", () => {
  const keys = Array.from({ length: 9 }, (_, at) => `large${at}`);
  const copy = (key: string) => put(key, "", { ignoreValue: true });
  const TOO_MANY = { kind: "failed", failure: { reason: "too-many-copies" } };

  /** Two of these values fill a part, and eight a revision. */
  function withLargeValues(count: number): TestStore {
    const store = TestStore.withSession();
    const value = new Uint8Array(8 * 1024 * 1024);
    for (const key of keys.slice(0, count)) store.do({ ...put(key), value });
    return store;
  }

  test("becomes durable in the same parts, also after a restart", () => {
    const store = withLargeValues(1);
    store.do(copy("large0"));
    // A batch of puts reads its keys in groups. The count must continue across them.
    const others = Array.from({ length: 70 }, () => put("small"));
    const operations = Array.from({ length: 5 }, () => [copy("large0"), ...others]).flat();

    const whole = applied(store, operations);
    expect(whole.parts.length).toBe(2);
    const again = applied(new TestStore(whole.parts[0]), operations);

    expect(again.parts.length).toBe(1);
    expect(plain(again.results)).toEqual(plain(whole.results));
  });

  test("rejects a transaction that copies more than 64 MiB, and changes nothing", () => {
    const store = withLargeValues(9);
    const { revision } = store.machine;
    const most = txn([], keys.slice(1).map(copy), []);

    expect(store.do(txn([], [copy("large0"), most], []))).toMatchObject({ ...TOO_MANY, revision });
    expect(store.do(most)).toMatchObject({ kind: "txn", revision: revision + 1 });
  });

  test("rejects further copies if it cannot have parts", () => {
    const one = copy("large0");
    const operations = [
      put("early"),
      { kind: "session-open" } as const,
      one,
      one,
      one,
      txn([], [one], []),
    ];

    const { results } = applied(withLargeValues(1), operations, { session: sessionId(2) });

    expect(results.slice(3)).toMatchObject([{ kind: "put" }, TOO_MANY, TOO_MANY]);
  });
});

describe("an entry with many deletions", () => {
  test("becomes durable in parts, each after a whole operation", () => {
    expect(applied(filled()).parts).toHaveLength(3);
  });

  test("has the same result if it is applied again after a restart from any part", () => {
    const whole = applied(filled());

    for (const part of whole.parts) {
      const again = applied(new TestStore(part, { partDeletions: PART }));

      expect(plain(again.results)).toEqual(plain(whole.results));
      expect(again.store.machine.applied).toEqual(whole.store.machine.applied);
      expect(again.store.machine.revision).toBe(whole.store.machine.revision);
      expect(again.store.machine.compactRevision).toBe(whole.store.machine.compactRevision);
      expect(again.store.machine.rollingHash).toBe(whole.store.machine.rollingHash);
      expect(rowsOf(again.store)).toEqual(rowsOf(whole.store));
    }
  });

  test("has no parts if an operation comes before the opening of its session", () => {
    const session = sessionId(2);
    const operations = [put("too early"), { kind: "session-open" } as const, del("k", "l")];
    const first = applied(filled(), [...operations, put("in time")], { session });

    expect(first.parts).toHaveLength(0);
    expect(first.results).toMatchObject([
      { failure: { reason: "session-expired" } },
      { kind: "session-open" },
      { deleted: KEYS.length },
      { kind: "put" },
    ]);
  });

  test("has parts if it opens its session first", () => {
    const session = sessionId(2);
    const operations = [{ kind: "session-open" } as const, del("k", "l"), put("new")];
    const whole = applied(filled(), operations, { session });

    const [part] = whole.parts;
    if (part === undefined) throw new Error("the entry has no parts");
    const again = applied(new TestStore(part, { partDeletions: PART }), operations, { session });

    // The result of the opening is not stored, so it has the current revision.
    expect(plain(again.results.slice(1))).toEqual(plain(whole.results.slice(1)));
    expect(rowsOf(again.store)).toEqual(rowsOf(whole.store));
  });

  test("does not count deletions of earlier entries", () => {
    const store = filled();
    store.send([del("k00", "k02")]);

    const few = applied(store, [del("k02", "k04"), put("a")], { firstSequence: 1000 });
    const many = applied(store, [del("k04", "k07"), put("b")], { firstSequence: 2000 });

    expect(few.parts).toHaveLength(0);
    expect(many.parts).toHaveLength(1);
  });
});
