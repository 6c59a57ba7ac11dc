import {
  BATCH_ARRAYS_MAX,
  DEFAULT_OPERATION_LIMITS,
  decodeBatch,
  encodeBatch,
  type Operation,
  type TxnBranchOperation,
  type TxnOperation,
  validateBatch,
} from "@holdfast/protocol/commands";
import { put, txn } from "@holdfast/protocol/samples";
import { describe, expect, test } from "vitest";
import { drive } from "../memory-rows.ts";
import { TestStore } from "../test-store.ts";

const INNER = 127;
const SESSION = new Uint8Array(16).fill(7);

describe("the largest batch of the smallest operations", () => {
  const nothing: TxnOperation = { kind: "txn", compares: [], success: [], failure: [] };

  test("has 8,192 operations", () => {
    const most = txns(64, () => nothing);

    expect(rejectionOf(most)).toBeUndefined();
    expect(rejectionOf([...most, nothing])).toBe("request-too-large");
  });

  test("has as many arrays as the decoder accepts from clients", () => {
    const bytes = encoded(txns(64, () => nothing));
    const over = encoded([...txns(64, () => nothing), nothing]);

    expect(decodeBatch(bytes, { arraysMax: BATCH_ARRAYS_MAX }).operations).toHaveLength(64);
    expect(() =>
      decodeBatch(over, { arraysMax: BATCH_ARRAYS_MAX }),
    ).toThrowErrorMatchingInlineSnapshot(
      `[MalformedCommandError: at byte 41118: more than 32773 arrays]`,
    );
    expect(decodeBatch(over).operations).toHaveLength(65);
  });

  test("is applied in slices of about five hundred writes", () => {
    const store = TestStore.withSession();
    const operations = txns(62, (at) => put(`k${at}`, ""));
    expect(rejectionOf(operations)).toBeUndefined();
    const payload = encodeBatch({
      session: store.session,
      firstSequence: 1,
      ackedBelow: 0,
      operations,
    });
    let rows = store.rows.own.size;
    let most = 0;

    drive(store.machine.apply({ index: 2, term: 1, payload }), store.rows.own, () => {
      most = Math.max(most, store.rows.own.size - rows);
      rows = store.rows.own.size;
    });

    expect(store.rows.own.size).toBeGreaterThan(62 * INNER);
    // One row for each put, and sometimes a block.
    expect(most).toBeLessThan(550);
  });
});

function txns(count: number, inner: (at: number) => TxnBranchOperation): readonly Operation[] {
  return Array.from({ length: count }, (_, outer) =>
    txn(
      [],
      Array.from({ length: INNER }, (_, at) => inner(outer * INNER + at)),
    ),
  );
}

function batchOf(operations: readonly Operation[]) {
  return { session: SESSION, firstSequence: 1, ackedBelow: 1, operations };
}

function encoded(operations: readonly Operation[]): Uint8Array {
  return encodeBatch(batchOf(operations));
}

function rejectionOf(operations: readonly Operation[]): string | undefined {
  return validateBatch(batchOf(operations), DEFAULT_OPERATION_LIMITS)?.reason;
}
