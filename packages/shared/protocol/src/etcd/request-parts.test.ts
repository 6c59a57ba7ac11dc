import type { MethodDefinition } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { CLIENT_DEFINITION } from "../generated/definitions.ts";
import { checkParts, MessageForms, type PartsVerdict } from "./request-parts.ts";

const FORMS = new MessageForms(CLIENT_DEFINITION);
const TXN = FORMS.fieldsOf("TxnRequest", "etcdserverpb");
const kv = CLIENT_DEFINITION["etcdserverpb.KV"] as unknown as Readonly<
  Record<string, MethodDefinition<object, object>>
>;
const key = Buffer.from("key");
const range = { request_range: { key } };

function encoded(txn: object): Uint8Array {
  return (kv["Txn"] as MethodDefinition<object, object>).requestSerialize(txn);
}

function txnParts(bytes: Uint8Array, messagesMax: number): PartsVerdict {
  return checkParts(bytes, TXN, { messagesMax, fieldsMax: 10_000 });
}

function repeated(count: number, ...bytes: readonly number[]): Uint8Array {
  return Uint8Array.from(
    { length: count * bytes.length },
    (_, at) => bytes[at % bytes.length] ?? 0,
  );
}

test.each([
  ["nothing", {}, 0],
  ["comparisons", { compare: [{ key }, { key }] }, 2],
  ["an operation and its message", { success: [range] }, 2],
  ["both branches", { success: [range], failure: [range, range] }, 6],
  [
    "a nested transaction",
    { failure: [{ request_txn: { compare: [{ key }], success: [range] } }, range] },
    7,
  ],
])("counts the messages of %s", (_, txn, parts) => {
  const bytes = encoded(txn);

  expect(txnParts(bytes, parts)).toBe("few");
  if (parts > 0) expect(txnParts(bytes, parts - 1)).toBe("too-many");
});

test.each([
  ["empty comparisons", repeated(5, 0x0a, 0)],
  ["empty operations", repeated(5, 0x12, 0)],
  ["an operation with a repeated field", Uint8Array.of(0x12, 8, ...repeated(4, 0x0a, 0))],
  [
    "comparisons after unknown fields",
    Uint8Array.of(0x48, 0xff, 1, 0x4d, 1, 2, 3, 4, ...repeated(5, 0x0a, 0)),
  ],
  ["comparisons before truncated bytes", Uint8Array.of(...repeated(5, 0x0a, 0), 0x0a, 0x7f)],
])("counts %s", (_, bytes) => {
  expect(txnParts(bytes, 4)).toBe("too-many");
});

test.each([
  ["a comparison beyond the end", [0x0a, 0xff, 0xff, 0xff, 0xff, 0x7f]],
  ["a number without end", new Array<number>(1_000).fill(0xff)],
  ["a group", [0x4b, 0x4c]],
  ["a field of another type", [0x08, 1]],
  ["a flag of six bytes", [0x12, 10, 0x12, 8, 0x20, 0x80, 0x80, 0x80, 0x80, 0x80, 0x00, 0]],
  ["an operation that ends inside a number", [0x12, 1, 0x65, 1, 2, 3, 4]],
])("does not read %s", (_, bytes) => {
  expect(txnParts(Uint8Array.from(bytes), 100)).toBe("unreadable");
});

test.each([
  [149, "few"],
  [151, "too-many"],
])("%i nested transactions are %s", (levels, expected) => {
  let bytes: number[] = [];
  for (let level = 0; level < levels; level++) {
    bytes = [0x22, ...length(bytes), ...bytes];
    bytes = [0x12, ...length(bytes), ...bytes];
  }

  expect(txnParts(Uint8Array.from(bytes), 1_000)).toBe(expected);
});

function length(bytes: readonly number[]): readonly number[] {
  return bytes.length < 128 ? [bytes.length] : [(bytes.length & 127) | 128, bytes.length >> 7];
}

test.each([
  ["repeated keys", "RangeRequest", repeated(6, 0x0a, 0)],
  ["repeated watch requests", "WatchRequest", repeated(6, 0x0a, 0)],
  ["separate filters", "WatchCreateRequest", repeated(6, 0x28, 1)],
  ["packed filters", "WatchCreateRequest", Uint8Array.of(0x2a, 6, ...repeated(6, 1))],
  ["unknown fields", "LeaseLeasesRequest", repeated(6, 0x28, 1)],
  ["addresses", "MemberAddRequest", repeated(6, 0x0a, 0)],
])("each of %s counts as a field", (_, name, bytes) => {
  const fields = FORMS.fieldsOf(name, "etcdserverpb");
  const parts = (fieldsMax: number) => checkParts(bytes, fields, { messagesMax: 100, fieldsMax });

  expect(parts(5)).toBe("too-many");
  expect(parts(7)).toBe("few");
});

test("finds messages from their package, and names missing ones", () => {
  expect(FORMS.fieldsOf("mvccpb.KeyValue", "etcdserverpb").get(1)).toBe("bytes");
  expect(TXN.get(2)).toBe(TXN.get(3));
  expect(() => FORMS.fieldsOf("Nothing", "etcdserverpb")).toThrow("Nothing");
});
