import { expect, test } from "vitest";
import { CLIENT_DEFINITION } from "../generated/definitions.ts";
import { type JsonMessage, jsonMessage, jsonMethods, registryOf } from "./json-messages.ts";

const REGISTRY = registryOf(CLIENT_DEFINITION);

/** Converts JSON to a message and back. */
function roundTrip(name: string, json: object): unknown {
  const described = REGISTRY.getMessage(name);
  if (described === undefined) throw new Error(`there is no ${name}`);
  const message = jsonMessage(described);
  return JSON.parse([...message.piecesOf(bytesOf(message, json))].join(""));
}

test("accepts field names in camel case and as in the .proto file, and returns the latter", () => {
  const camel = {
    compare: [{ key: "YQ==", target: "CREATE", createRevision: 5, result: "NOT_EQUAL" }],
    success: [{ requestPut: { key: "YQ==", value: "Yg==", prevKv: true } }],
    failure: [{ requestDeleteRange: { key: "YQ==", rangeEnd: "eg==" } }],
  };
  const ofFile = {
    compare: [{ key: "YQ==", target: "CREATE", create_revision: "5", result: "NOT_EQUAL" }],
    success: [{ request_put: { key: "YQ==", value: "Yg==", prev_kv: true } }],
    failure: [{ request_delete_range: { key: "YQ==", range_end: "eg==" } }],
  };

  expect(roundTrip("etcdserverpb.TxnRequest", camel)).toEqual(ofFile);
  expect(roundTrip("etcdserverpb.TxnRequest", ofFile)).toEqual(ofFile);
});

test.each([
  [
    "names in capitals",
    "etcdserverpb.LeaseGrantRequest",
    { TTL: "60", ID: 7 },
    { TTL: "60", ID: "7" },
  ],
  ["an enum by number", "etcdserverpb.RangeRequest", { sort_order: 2 }, { sort_order: "DESCEND" }],
  [
    "fields with their defaults",
    "etcdserverpb.RangeRequest",
    { limit: "0", keys_only: false, key: "" },
    {},
  ],
  ["an unknown enum value", "etcdserverpb.RangeRequest", { sort_order: "UPWARDS" }, {}],
  ["unknown fields", "etcdserverpb.RangeRequest", { bogus: [{}], limit: 1 }, { limit: "1" }],
  [
    "bytes without padding, as in URLs",
    "etcdserverpb.RangeRequest",
    { key: "-_8" },
    { key: "+/8=" },
  ],
  [
    "a type of another package",
    "v3electionpb.ProclaimRequest",
    { leader: { rev: "3", lease: 9 }, value: "YQ==" },
    { leader: { rev: "3", lease: "9" }, value: "YQ==" },
  ],
  [
    "a number above 2^53",
    "etcdserverpb.LeaseRevokeRequest",
    { ID: "9223372036854775807" },
    { ID: "9223372036854775807" },
  ],
])("converts %s", (_what, name, json, expected) => {
  expect(roundTrip(name, json)).toEqual(expected);
});

test.each([
  ["key", { key: 1 }],
  ["key", { key: "%" }],
  ["limit", { limit: "x" }],
  ["limit", { limit: 1.5 }],
  ["limit", { limit: "99999999999999999999" }],
  ["serializable", { serializable: "yes" }],
])("names the invalid field: %s", (field, json) => {
  expect(() => roundTrip("etcdserverpb.RangeRequest", json)).toThrow(field);
});

test("finds methods by path, also in packages that use messages of others", () => {
  const methods = jsonMethods(REGISTRY);

  const leader = methods.get("/v3electionpb.Election/Leader");

  const bytes =
    leader && bytesOf(leader.response, { header: { revision: 3 }, kv: { key: "YQ==" } });
  const pieces = leader?.response.piecesOf(bytes ?? new Uint8Array(0)) ?? [];
  expect(JSON.parse([...pieces].join(""))).toEqual({
    header: { revision: "3" },
    kv: { key: "YQ==" },
  });
  expect(methods.get("/etcdserverpb.Watch/Watch")).toBeDefined();
  expect(methods.get("/etcdserverpb.KV/None")).toBeUndefined();
});

function bytesOf(message: JsonMessage, json: unknown): Uint8Array {
  const steps = message.encode(json as never, Number.POSITIVE_INFINITY);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value as Uint8Array;
  }
}
