import { checkLinearizable, type Operation } from "@holdfast/checker";
import { expect, test } from "vitest";
import { type Transaction, transactionModel, type Values } from "./transaction-model.ts";

type Recorded = Operation<Transaction, boolean>;

const EVER = [0, 100] as const;

function committed(
  found: Values,
  puts: Values,
  [called, returned]: readonly [number, number] = EVER,
): Recorded {
  return { client: "c", input: { found, puts }, output: true, called, returned };
}

function unknown(found: Values, puts: Values): Recorded {
  return { client: "u", input: { found, puts }, called: 0 };
}

test.each<readonly [string, readonly Recorded[]]>([
  ["a read of a write", [committed({ x: "" }, { x: "1" }), committed({ x: "1" }, {})]],
  ["an unknown write that is read", [unknown({}, { x: "1" }), committed({ x: "1" }, {})]],
  ["an unknown write that is never read", [unknown({}, { x: "1" }), committed({ x: "" }, {})]],
  [
    "a conflict",
    [
      committed({ x: "" }, { x: "1" }),
      { ...committed({ x: "" }, { x: "2" }), output: false },
      committed({ x: "1" }, {}),
    ],
  ],
])("%s is strictly serializable", (_what, history) => {
  expect(checkLinearizable(transactionModel, history).kind).toBe("legal");
});

test.each<readonly [string, readonly Recorded[]]>([
  ["a lost update", [committed({ x: "" }, { x: "1" }), committed({ x: "" }, { x: "2" })]],
  ["a value that nobody wrote", [committed({ x: "1" }, {})]],
  ["a stale read", [committed({}, { x: "1" }, [0, 1]), committed({ x: "" }, {}, [2, 3])]],
  [
    "a half-read transaction",
    [committed({}, { x: "1", y: "1" }), committed({ x: "1", y: "" }, {})],
  ],
  [
    "write skew",
    [committed({ x: "", y: "" }, { x: "1" }), committed({ x: "", y: "" }, { y: "2" })],
  ],
  [
    "two writes that readers see in different orders",
    [
      committed({}, { x: "1" }),
      committed({}, { y: "1" }),
      committed({ x: "1", y: "" }, {}),
      committed({ x: "", y: "1" }, {}),
    ],
  ],
])("%s is not strictly serializable", (_what, history) => {
  expect(checkLinearizable(transactionModel, history).kind).toBe("illegal");
});
