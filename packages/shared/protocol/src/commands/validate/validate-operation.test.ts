import {
  type CommandBatch,
  decodeBatch,
  encodeBatch,
  DEFAULT_OPERATION_LIMITS as LIMITS,
  type Operation,
  type RangeQuery,
  type TxnOperation,
  validateBatch,
  validateOperation,
  validateQuery,
} from "@holdfast/protocol/commands";
import { bytes, compareNumber, del, put, queryOf, range, txn } from "@holdfast/protocol/samples";
import { describe, expect, test } from "vitest";

const NO_KEY = "etcdserver: key is not provided";
const TOO_MANY = "etcdserver: too many operations in txn request";
const DUPLICATE = "etcdserver: duplicate key given in txn request";

function nested(levels: number, inner: TxnOperation): TxnOperation {
  let made = inner;
  for (let level = 0; level < levels; level++) made = txn([], [made]);
  return made;
}

function many<Item>(count: number, make: (at: number) => Item): Item[] {
  return Array.from({ length: count }, (_, at) => make(at));
}

const rejected: readonly (readonly [string, Operation, string])[] = [
  ["a put without a key", put(""), NO_KEY],
  ["a deletion without a key", del("", "\0"), NO_KEY],
  ["a range without a key", txn([], [range({ from: "" })]), NO_KEY],
  ["a put without a key in the other branch", txn([], [], [put("")]), NO_KEY],
  ["a compare without a key", txn([compareNumber("", "mod", "equal", 0n)], []), NO_KEY],
  [
    "a value with ignoreValue",
    put("a", "v", { ignoreValue: true }),
    "etcdserver: value is provided",
  ],
  [
    "a lease with ignoreLease",
    put("a", "v", { ignoreLease: true, lease: 1n }),
    "etcdserver: lease is provided",
  ],
  [
    "129 operations",
    txn(
      [],
      many(129, (at) => put(`k${at}`)),
    ),
    TOO_MANY,
  ],
  [
    "129 compares",
    txn(
      many(129, () => compareNumber("a", "mod", "equal", 0n)),
      [],
    ),
    TOO_MANY,
  ],
  [
    "100 operations, and 29 more in a nested transaction",
    txn(
      [],
      [
        ...many(99, (at) => put(`k${at}`)),
        txn(
          [],
          many(29, (at) => put(`n${at}`)),
        ),
      ],
    ),
    TOO_MANY,
  ],
  ["129 levels, the last with a put", nested(128, txn([], [put("a")])), TOO_MANY],
  ["one key put twice", txn([], [put("a"), put("a")]), DUPLICATE],
  ["one key put twice in the other branch", txn([], [], [put("a"), put("a")]), DUPLICATE],
  ["a nested put of the same key", txn([], [put("a"), txn([], [put("a")])]), DUPLICATE],
  [
    "a key put by two nested transactions",
    txn([], [txn([], [put("a")]), txn([], [], [put("a")])]),
    DUPLICATE,
  ],
  ["a key put and deleted", txn([], [put("a"), del("a")]), DUPLICATE],
  ["a key put inside a deleted range", txn([], [del("a", "c"), put("b")]), DUPLICATE],
  [
    "a deletion and a nested put of one key",
    txn([], [del("a", "c"), txn([], [put("b")])]),
    DUPLICATE,
  ],
  [
    "a key put with a nested deletion",
    txn([], [txn([], [], [del("a", "c")]), put("b")]),
    DUPLICATE,
  ],
  [
    "a key put inside the second of two overlapping deletions",
    txn([], [del("a", "c"), del("b", "d"), del("x"), put("c")]),
    DUPLICATE,
  ],
  ["a request above 1.5 MiB", put("a", "v".repeat(1_572_864)), "etcdserver: request is too large"],
];

const accepted: readonly (readonly [string, Operation])[] = [
  ["an empty value", put("a", "")],
  [
    "128 of each",
    txn(
      many(128, () => compareNumber("a", "mod", "equal", 0n)),
      many(128, (at) => put(`k${at}`)),
    ),
  ],
  ["129 levels, the last with nothing", nested(128, txn([], []))],
  ["the same key in either branch", txn([], [put("a")], [put("a")])],
  ["the same key in either branch of a nested one", txn([], [txn([], [put("a")], [put("a")])])],
  [
    "a put in one branch of a nested transaction and a deletion in the other",
    txn([], [txn([], [put("a")], [del("a", "c")])]),
  ],
  ["overlapping deletions", txn([], [del("a", "c"), del("b", "d"), del("b")])],
  ["a put at the end of a deleted range", txn([], [del("a", "c"), put("c")])],
  ["a put after an open-ended deletion, as in etcd", txn([], [del("a", "\0"), put("b")])],
  [
    "a nested put before a later deletion, as in etcd",
    txn([], [txn([], [put("a")]), txn([], [del("a")])]),
  ],
  ["a range that includes a put key", txn([], [put("a"), range({ from: "\0", to: "\0" })])],
];

describe("a client's operation", () => {
  test.each(rejected)("%s is rejected", (_, operation, message) => {
    expect(validateOperation(operation, LIMITS)).toMatchObject({
      kind: "rejection",
      code: "INVALID_ARGUMENT",
      message,
    });
  });

  test.each(accepted)("%s is accepted", (_, operation) => {
    expect(validateOperation(operation, LIMITS)).toBeUndefined();
  });

  test("cannot expire sessions", () => {
    const rejection = validateOperation({ kind: "session-expire", sessions: [] }, LIMITS);

    expect(rejection?.reason).toBe("session-operation");
  });

  test("is nested no deeper than a member decodes it, whatever the limit of operations", () => {
    const limits = { ...LIMITS, txnOperationsMax: 8192 };
    const deepest = nested(128, txn([], [put("a")]));
    const operations = [{ ...deepest, user: "ann" }];
    const batch = { session: new Uint8Array(16), firstSequence: 2, ackedBelow: 1, operations };

    expect(validateOperation(deepest, limits)).toBeUndefined();
    expect(decodeBatch(encodeBatch(batch)).operations).toHaveLength(1);
    expect(validateOperation(nested(1, deepest), limits)?.message).toBe(TOO_MANY);
  });

  test("with 79,000 nested operations is checked quickly", () => {
    const level = (depth: number, prefix: string): TxnOperation =>
      txn(
        [],
        many(depth === 0 ? 44 : 42, (at) =>
          depth === 0
            ? del(`${prefix}/${at}/a`, `${prefix}/${at}/b`)
            : level(depth - 1, `${prefix}/${at}`),
        ),
      );

    expect(validateOperation(level(2, ""), { ...LIMITS, requestBytesMax: 1e9 })).toBeUndefined();
  });
});

describe("a query", () => {
  test("needs a key", () => {
    expect(validateQuery(queryOf({ from: "" }))?.message).toBe(NO_KEY);
    expect(validateQuery(queryOf({ from: "a" }))).toBeUndefined();
  });

  test("needs a valid sort order", () => {
    const query = { ...queryOf({ from: "a" }), sortOrder: "sideways" } as unknown as RangeQuery;

    expect(validateQuery(query)?.message).toBe("etcdserver: invalid sort option");
  });
});

describe("a client's batch", () => {
  const batch: CommandBatch = {
    session: new Uint8Array(16),
    firstSequence: 5,
    ackedBelow: 5,
    operations: [put("a")],
  };

  test.each<readonly [string, Partial<CommandBatch>, string, number | undefined]>([
    ["without operations", { operations: [] }, "batch-size", undefined],
    ["of 1,025 operations", { operations: many(1025, () => put("a")) }, "batch-size", undefined],
    ["with a short session id", { session: bytes("short") }, "session-id", undefined],
    ["above its window", { firstSequence: 5 + 8192 }, "sequence-beyond-window", undefined],
    ["with one bad operation", { operations: [put("a"), put("")] }, "key-not-provided", 1],
    [
      "that opens a session and has other operations",
      { operations: [put("a"), { kind: "session-open" }] },
      "session-operation",
      undefined,
    ],
    [
      "with more than 1.5 MiB",
      { operations: many(2, () => put("a", "v".repeat(800_000))) },
      "request-too-large",
      undefined,
    ],
  ])("%s is rejected", (_, change, reason, operation) => {
    expect(validateBatch({ ...batch, ...change }, LIMITS)).toMatchObject({ reason, operation });
  });

  test("with 1,024 operations at the end of its window is accepted", () => {
    const operations = many(1024, () => put("a"));

    const rejection = validateBatch(
      { ...batch, firstSequence: 5 + 8192 - 1024, operations },
      LIMITS,
    );

    expect(rejection).toBeUndefined();
  });

  test("that only opens its session is accepted", () => {
    expect(
      validateBatch({ ...batch, operations: [{ kind: "session-open" }] }, LIMITS),
    ).toBeUndefined();
  });
});
