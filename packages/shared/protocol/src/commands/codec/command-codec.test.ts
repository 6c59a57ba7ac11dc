import {
  type CommandBatch,
  decodeBatch,
  encodeBatch,
  MalformedCommandError,
  NESTING_MAX,
  type TxnOperation,
} from "@holdfast/protocol/commands";
import {
  BATCHES,
  operations,
  plain,
  put,
  queueOperations,
  RESULTS,
  sessionId,
  txn,
} from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { FORMATS } from "../command.ts";

const batches: fc.Arbitrary<CommandBatch> = fc.record({
  session: fc.uint8Array({ minLength: 16, maxLength: 16 }),
  firstSequence: fc.maxSafeNat().map((sequence) => Math.max(0, sequence - 10)),
  ackedBelow: fc.maxSafeNat(),
  operations: fc.array(fc.oneof(operations, operations, queueOperations), { maxLength: 5 }),
});

test("decodes what it encoded", async () => {
  await fc.assert(
    fc.property(batches, (batch) => {
      expect(plain(decodeBatch(encodeBatch(batch)))).toEqual(plain(batch));
    }),
    { numRuns: 200 },
  );
});

test("each operation and its result have a sample with pinned bytes", () => {
  const kinds = new Set(Object.keys(FORMATS).filter((kind) => kind !== "range"));
  const pinned = Object.values(BATCHES).flatMap((batch) => batch.operations);
  const results = Object.values(RESULTS).flat();

  expect(new Set(pinned.map(({ kind }) => kind))).toEqual(kinds);
  expect(new Set(results.map(({ kind }) => kind))).toEqual(kinds.add("failed").add("answer-gone"));
});

test("keeps all 64 bits of leases and operands", async () => {
  await fc.assert(
    fc.property(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), (lease) => {
      const batch = { ...emptyBatch(), operations: [put("k", "v", { lease })] };

      expect(plain(decodeBatch(encodeBatch(batch)))).toEqual(plain(batch));
    }),
  );
});

test("decodes any bytes or throws a MalformedCommandError", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
      rejectedOrDecoded(Uint8Array.of(1, ...bytes));
      rejectedOrDecoded(bytes);
    }),
    { numRuns: 1000 },
  );
});

test("decodes a batch with changed, missing or extra bytes or throws a MalformedCommandError", async () => {
  await fc.assert(
    fc.property(
      batches,
      fc.array(fc.tuple(fc.nat(), fc.nat({ max: 255 })), { maxLength: 4 }),
      fc.nat(),
      (batch, changes, cut) => {
        const bytes = encodeBatch(batch);
        for (const [at, value] of changes) bytes[at % bytes.length] = value;
        rejectedOrDecoded(bytes);
        rejectedOrDecoded(bytes.subarray(0, cut % bytes.length));
        rejectedOrDecoded(Uint8Array.of(...bytes, 0));
      },
    ),
    { numRuns: 500 },
  );
});

test.each([
  ["no bytes", []],
  ["an unknown version", [10, 0x90]],
  ["a number instead of an array", [1, 0x05]],
  ["a map", [1, 0x91, 0x80]],
  ["a string", [1, 0x91, 0xa1, 0x61]],
  ["a float", [1, 0x91, 0xcb, 0, 0, 0, 0, 0, 0, 0, 0]],
  ["an extension", [1, 0x91, 0xd4, 0x72, 0x40]],
  ["nil", [1, 0x91, 0xc0]],
  ["an array header with 4 billion elements", [1, 0xdd, 0xff, 0xff, 0xff, 0xff]],
  ["a length of 4 billion bytes", [1, 0x91, 0xc6, 0xff, 0xff, 0xff, 0xff]],
  ["bytes after the end", [1, 0x90, 0x90]],
  ["100,000 nested arrays", [1, ...new Array<number>(100_000).fill(0x91), 0x90]],
])("rejects %s", (_, bytes) => {
  expect(() => decodeBatch(Uint8Array.from(bytes))).toThrow(MalformedCommandError);
});

test("reports an unknown version differently from corruption", () => {
  const bytes = encodeBatch(emptyBatch());
  bytes[0] = 7;

  expect(complaintOf(bytes)?.unknownVersion).toBe(7);
  expect(complaintOf(bytes.subarray(0, 0))?.unknownVersion).toBeUndefined();
});

test("an error names the position", () => {
  const bytes = encodeBatch({ ...emptyBatch(), operations: [put("a"), put("b")] });
  bytes[bytes.length - 6] = 0x7f;

  expect(complaintOf(bytes)?.message).toMatchInlineSnapshot(
    `"operation 1: kind: a batch has no operation 127"`,
  );
});

test("a transaction may nest as deep as its operations allow", () => {
  let nested: TxnOperation = txn([], []);
  for (let depth = 0; depth < 128; depth++) nested = txn([], [nested]);
  const batch = { ...emptyBatch(), operations: [nested] };

  expect(decodeBatch(encodeBatch(batch)).operations).toHaveLength(1);
  for (let depth = 0; depth < NESTING_MAX; depth++) nested = txn([], [nested]);
  const bytes = encodeBatch({ ...emptyBatch(), operations: [nested] });
  expect(complaintOf(bytes)?.message).toMatchInlineSnapshot(
    `"at byte 564: nested deeper than 272 arrays"`,
  );
});

test("rejects a batch whose sequence numbers exceed 2^53", () => {
  const bytes = encodeBatch({
    ...emptyBatch(),
    firstSequence: Number.MAX_SAFE_INTEGER,
    operations: [put("a")],
  });

  expect(complaintOf(bytes)?.message).toContain("2^53");
});

function emptyBatch(): CommandBatch {
  return { session: sessionId(1), firstSequence: 0, ackedBelow: 0, operations: [] };
}

function complaintOf(bytes: Uint8Array): MalformedCommandError | undefined {
  try {
    decodeBatch(bytes);
    return undefined;
  } catch (error) {
    if (error instanceof MalformedCommandError) return error;
    throw error;
  }
}

function rejectedOrDecoded(bytes: Uint8Array): void {
  const complaint = complaintOf(bytes);
  if (complaint === undefined) expect(decodeBatch(bytes).session).toHaveLength(16);
  else expect(complaint.message).not.toBe("");
}
