import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { CLIENT_DEFINITION } from "../generated/definitions.ts";
import type { TxnRequest__Output } from "../generated/etcdserverpb/TxnRequest.ts";
import { txnRequestSteps } from "./txn-request-steps.ts";

const { requestSerialize, requestDeserialize } = (
  CLIENT_DEFINITION["etcdserverpb.KV"] as ServiceDefinition
)["Txn"] as MethodDefinition<object, TxnRequest__Output> as unknown as {
  requestSerialize(request: object): Buffer;
  requestDeserialize(bytes: Buffer): TxnRequest__Output;
};

const keys = Array.from({ length: 500 }, (_, at) => Buffer.from(`key${at}`));
const compare = keys.map((key) => ({ key, target: "MOD", mod_revision: 7 }));
const puts = keys.map((key) => ({ request_put: { key } }));
const long = { request_put: { key: keys[0], value: Buffer.alloc(2_000, 1) } };
const flat = { compare, success: puts, failure: [...puts, long, ...puts] };
const UNKNOWN_FIELD = Buffer.of(0x48, 1);

test.each([
  ["a flat transaction", requestSerialize(flat)],
  [
    "nested transactions",
    requestSerialize({
      failure: [long, { request_txn: { success: [{ request_txn: flat }] } }, {}],
    }),
  ],
  ["an operation with two kinds", requestSerialize({ success: [{ ...long, request_txn: flat }] })],
  [
    "fields in any order",
    Buffer.concat([requestSerialize(flat), UNKNOWN_FIELD, requestSerialize(flat)]),
  ],
])("decodes %s in steps, with the same result as in one", (_, bytes) => {
  const steps = txnRequestSteps(bytes, requestDeserialize);
  let count = 0;
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) count++;

  expect(step.value).toEqual(requestDeserialize(bytes));
  expect(count).toBeGreaterThan(20);
});
