import type { ByteString } from "@holdfast/base";
import type {
  Compare,
  DeleteRangeOperation,
  LeaseOperation,
  Operation,
  QueueChange,
  RangeQuery,
  TxnBranchOperation,
  TxnOperation,
} from "@holdfast/protocol/commands";
import * as fc from "fast-check";
import { bytes, del, jobAdd, jobClaim, put, queryOf, queueChange } from "./builders.ts";

/** Few keys, so that operations overlap. With zero and high bytes, to test the order. */
export const keys: fc.Arbitrary<ByteString> = fc.constantFrom<ByteString[]>(
  "a",
  "a\0",
  "a\0\0",
  "a\0\u0001",
  "a\u0001",
  "ab",
  "a\u00ff",
  "b",
  "\0",
  "\u00ff",
  "\u00ff\u00ff",
);

const rangeEnds = fc.oneof(
  { weight: 3, arbitrary: fc.constant("") },
  { weight: 2, arbitrary: fc.constant("\0") },
  { weight: 3, arbitrary: keys },
);

/** Sizes below and above the limit of inline values, and above the limit of stored results. */
const values = fc.oneof(
  { weight: 6, arbitrary: fc.constantFrom("", "1", "2", "v\0w", "\u00ff") },
  { weight: 1, arbitrary: fc.constantFrom("i".repeat(256), "r".repeat(257)) },
  { weight: 1, arbitrary: fc.constant("g".repeat(1100)) },
);

const revisions = fc.oneof(
  { weight: 4, arbitrary: fc.constant(0) },
  { weight: 4, arbitrary: fc.integer({ min: 1, max: 30 }) },
  { weight: 1, arbitrary: fc.integer({ min: -2, max: 200 }) },
);

const bounds = fc.oneof(
  { weight: 6, arbitrary: fc.constant(0) },
  { weight: 1, arbitrary: fc.integer({ min: 1, max: 30 }) },
);

export const queries: fc.Arbitrary<RangeQuery> = fc
  .record({
    from: keys,
    to: rangeEnds,
    limit: fc.oneof(fc.constant(0), fc.integer({ min: -1, max: 5 })),
    revision: revisions,
    sortOrder: fc.constantFrom("none" as const, "ascend" as const, "descend" as const),
    sortTarget: fc.constantFrom(
      "key" as const,
      "version" as const,
      "create" as const,
      "mod" as const,
      "value" as const,
    ),
    keysOnly: fc.boolean(),
    countOnly: fc.oneof({ weight: 5, arbitrary: fc.constant(false) }, fc.boolean()),
    minModRevision: bounds,
    maxModRevision: bounds,
    minCreateRevision: bounds,
    maxCreateRevision: bounds,
  })
  .map(queryOf);

/** Ids at both ends of the range, because rows of leases sort by unsigned bytes. */
export const leaseIds: fc.Arbitrary<bigint> = fc.constantFrom(7n, 2n ** 63n - 1n, -1n);

const etcdPuts = fc
  .record({
    key: keys,
    value: values,
    lease: fc.oneof({ weight: 6, arbitrary: fc.constant(0n) }, leaseIds),
    prevKv: fc.boolean(),
    mode: fc.oneof(
      { weight: 6, arbitrary: fc.constant("plain") },
      fc.constantFrom("ignore-value", "ignore-lease", "both"),
    ),
  })
  .map(({ key, value, lease, prevKv, mode }) => {
    const ignoreValue = mode === "ignore-value" || mode === "both";
    const ignoreLease = mode === "ignore-lease" || mode === "both";
    return put(key, ignoreValue ? "" : value, {
      lease: ignoreLease ? 0n : lease,
      prevKv,
      ignoreValue,
      ignoreLease,
    });
  });

/** 64 and 65 share a lease. */
const ttlSeconds = fc.constantFrom(1, 64, 65, 9_000_000_000);
const amount = fc.constantFrom(0, 1, -3, Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER);

const puts = fc.oneof(
  { weight: 5, arbitrary: etcdPuts },
  fc
    .tuple(keys, fc.record({ ttlSeconds, amount }, { requiredKeys: [] }))
    .map(([key, options]) => put(key, "", options)),
  fc
    .tuple(keys, fc.record({ amount, bounds: fc.record({ min: amount, max: amount }) }))
    .map(([key, options]) => put(key, "", options)),
  fc.tuple(keys, values).map(([key, value]) => put(key, value, { isAppend: true })),
);

export const deletes: fc.Arbitrary<DeleteRangeOperation> = fc
  .tuple(keys, rangeEnds, fc.boolean(), fc.boolean())
  .map(([key, end, prevKv, spares]) => ({
    ...del(key, end, prevKv),
    ...(spares && { sparesClaims: true }),
  }));

const compareResults = fc.constantFrom<Compare["result"][]>(
  "equal",
  "greater",
  "less",
  "not-equal",
);

export const compares: fc.Arbitrary<Compare> = fc
  .tuple(
    keys,
    rangeEnds,
    compareResults,
    fc.oneof(
      fc.record({
        target: fc.constantFrom(
          "version" as const,
          "create" as const,
          "mod" as const,
          "lease" as const,
          "count" as const,
          "integer" as const,
        ),
        operand: fc.oneof(
          fc.bigInt({ min: -1n, max: 12n }),
          fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
        ),
      }),
      fc.record({ target: fc.constant("value" as const), operand: values.map(bytes) }),
    ),
  )
  .map(([key, end, result, rest]) => ({ key: bytes(key), rangeEnd: bytes(end), result, ...rest }));

const { branchOperation } = fc.letrec<{
  branchOperation: TxnBranchOperation;
  txn: TxnOperation;
}>((tie) => ({
  branchOperation: fc.oneof(
    { maxDepth: 3, depthSize: "small" },
    { weight: 4, arbitrary: puts },
    { weight: 2, arbitrary: deletes },
    { weight: 3, arbitrary: queries.map((query) => ({ kind: "range" as const, query })) },
    { weight: 2, arbitrary: tie("txn") },
  ),
  txn: fc.record({
    kind: fc.constant("txn" as const),
    compares: fc.array(compares, { maxLength: 2 }),
    success: fc.array(tie("branchOperation"), { maxLength: 3 }),
    failure: fc.array(tie("branchOperation"), { maxLength: 3 }),
  }),
}));

export const txns: fc.Arbitrary<TxnOperation> = fc.record({
  kind: fc.constant("txn" as const),
  compares: fc.array(compares, { maxLength: 2 }),
  success: fc.array(branchOperation, { maxLength: 4 }),
  failure: fc.array(branchOperation, { maxLength: 3 }),
});

const compactions = fc
  .oneof(
    { weight: 5, arbitrary: fc.integer({ min: 0, max: 30 }) },
    fc.integer({ min: 0, max: 200 }),
  )
  .map((revision) => ({ kind: "compact" as const, revision }));

const leaseOperations: fc.Arbitrary<LeaseOperation> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant("lease-grant" as const),
      id: leaseIds,
      ttlSeconds: fc.constantFrom(1, 60, 9_000_000_000),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant("lease-revoke" as const),
      id: leaseIds,
      expiry: fc.option(fc.record({ renewedIndex: fc.nat({ max: 9 }), term: fc.nat({ max: 2 }) }), {
        nil: undefined,
      }),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("lease-renew" as const),
      ids: fc.oneof(
        { weight: 9, arbitrary: fc.array(leaseIds, { maxLength: 3 }) },
        // More than a session stores.
        leaseIds.map((id) => new Array<bigint>(200).fill(id)),
      ),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant("lease-checkpoint" as const),
      leases: fc.array(
        fc.record({
          id: leaseIds,
          renewedIndex: fc.nat({ max: 9 }),
          remainingSeconds: fc.nat({ max: 99 }),
        }),
        { maxLength: 2 },
      ),
    }),
  },
);

export const operations: fc.Arbitrary<Operation> = fc.oneof(
  { weight: 10, arbitrary: puts },
  { weight: 6, arbitrary: deletes },
  { weight: 6, arbitrary: txns },
  { weight: 1, arbitrary: compactions },
  { weight: 4, arbitrary: leaseOperations },
);

const jobMs = fc.constantFrom(0, 1, 1_000, 2 ** 33);
const jobField = fc.constantFrom("", "a", "\0", "f".repeat(255)).map(bytes);

const queueChanges: fc.Arbitrary<QueueChange> = fc.oneof(
  fc.record({
    action: fc.constant("work" as const),
    lease: leaseIds,
    slots: fc.nat({ max: 1024 }),
    attemptsMax: fc.integer({ min: 1, max: 1_000_000 }),
    backoffMs: jobMs,
    timeoutMs: jobMs.map((ms) => ms + 1),
  }),
  fc.constantFrom<QueueChange[]>({ action: "pause" }, { action: "resume" }, { action: "clear" }),
  fc.record({ action: fc.constant("release" as const), lease: leaseIds, after: fc.maxSafeNat() }),
  fc.record({ action: fc.constant("finish" as const), tokens: fc.array(fc.maxSafeNat()) }),
  fc.record({ action: fc.constant("limit" as const), runningMax: fc.maxSafeNat() }),
  fc.record({ action: fc.constantFrom("retry", "delete"), id: jobField, cursor: jobField }),
);

/** Valid operations on queues. Their tokens are random, so they suit codecs and not a state. */
export const queueOperations: fc.Arbitrary<Operation & TxnBranchOperation> = fc.oneof(
  fc
    .tuple(
      keys,
      values,
      fc.record({
        id: keys.map(bytes),
        idTtlSeconds: fc.nat({ max: 86_400 }),
        group: jobField,
        delayMs: jobMs,
        trace: jobField,
      }),
    )
    .map((fields) => jobAdd(...fields)),
  fc
    .tuple(
      keys,
      fc.maxSafeNat().map((token) => Math.max(1, token)),
      fc.constantFrom("check", "start", "finish", "fail", "reject", "return", "postpone"),
      values,
    )
    .map((fields) => jobClaim(...fields)),
  fc.tuple(keys, queueChanges).map((fields) => queueChange(...fields)),
);
