import { fromByteString } from "@holdfast/base";
import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";
import { put } from "../../test/proposal-fixture.ts";
import { isUrgentBatch } from "./urgent-operations.ts";

const LEASES = { find: (id: bigint) => (id === 0x2an ? { keys: 1 } : undefined) };
const RENEW = { kind: "lease-renew", ids: [1n] } as const;
const REVOKE = { kind: "lease-revoke", id: 1n, expiry: undefined } as const;
const SCAN = { ...remove("a", "z"), target: "mod", result: "equal", operand: 0n } as const;

function remove(key: string, end = "") {
  const range = { key: fromByteString(key), rangeEnd: fromByteString(end) };
  return { kind: "delete-range", ...range, prevKv: false } as const;
}

test.each<[string, boolean, Operation[]]>([
  ["a keep-alive", true, [RENEW]],
  ["a revocation", true, [{ ...REVOKE, id: 0x2an }]],
  ["revoking an unknown lease", false, [REVOKE]],
  ["a keep-alive beside a late revocation", true, [RENEW, REVOKE]],
  [
    "an unlock that scans a range",
    false,
    [{ kind: "txn", compares: [SCAN], success: [remove("e/2a")], failure: [] }],
  ],
  ["an unlock", true, [remove("lock/2a")]],
  ["a resignation", true, [{ kind: "txn", compares: [], success: [remove("e/2a")], failure: [] }]],
  ["a deletion that names no lease", false, [remove("item/2b")]],
  ["a range deletion", false, [remove("lock/2a", "m")]],
  ["a keep-alive beside a put", false, [RENEW, put("k")]],
])("%s is urgent: %s", (_, expected, operations) => {
  const header = { session: new Uint8Array(16), firstSequence: 2, ackedBelow: 1 };

  expect(isUrgentBatch(encodeBatch({ ...header, operations }), LEASES)).toBe(expected);
});
