import {
  pointQuery,
  type TxnBranchOperation,
  type TxnOperation,
} from "@holdfast/protocol/commands";
import { accessOf } from "@holdfast/state-machine";
import { expect, test } from "vitest";
import { firstKey } from "./measured-request.ts";

const rangeEnd = new Uint8Array(0);
const read: TxnBranchOperation = { kind: "range", query: pointQuery(Buffer.from("read")) };
const write: TxnBranchOperation = {
  kind: "delete-range",
  key: Buffer.from("written"),
  rangeEnd,
  prevKv: true,
};
const compares = [
  { key: Buffer.from("compared"), rangeEnd, result: "equal", target: "mod", operand: 0n },
] as const;

function txn(parts: Partial<TxnOperation>): TxnOperation {
  return { kind: "txn", compares: [], success: [], failure: [], ...parts };
}

test.each([
  txn({}),
  txn({ compares, success: [read] }),
  txn({ success: [txn({})], failure: [read, txn({ compares })] }),
  txn({ compares, success: [read], failure: [txn({ failure: [write] })] }),
])("the first key of transaction %# is the first that it writes, or else reads", (operation) => {
  const { writes, reads } = accessOf(operation);

  expect(firstKey(operation)).toBe((writes[0] ?? reads[0])?.from);
});
