import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { CLIENT_DEFINITION } from "./index.ts";
import { Reflection } from "./reflection.ts";

const [FILE, SYMBOL, EXTENSION, EXTENSION_NUMBERS] = [3, 4, 5, 6];

test.each([
  [FILE, "etcd/rpc.proto", "RangeRequest"],
  [SYMBOL, "etcdserverpb.KV.Range", "etcd/rpc.proto"],
  [SYMBOL, "mvccpb.KeyValue.lease", "etcd/kv.proto"],
  [SYMBOL, "mvccpb.Event.EventType", "etcd/kv.proto"],
  [SYMBOL, "mvccpb.Event.PUT", "etcd/kv.proto"],
  [EXTENSION_NUMBERS, "mvccpb.Event", "\x2a\x0e\x0a\x0cmvccpb.Event"],
])("field %d with %j gets a response with %j", (field, name, expected) => {
  expect(answerTo(field, name)).toContain(expected);
});

test.each([
  [FILE, "other.proto", status.NOT_FOUND],
  [SYMBOL, "etcdserverpb.KV.Other", status.NOT_FOUND],
  [EXTENSION, "", status.NOT_FOUND],
  [EXTENSION_NUMBERS, "Other", status.NOT_FOUND],
  [9, "", status.UNIMPLEMENTED],
])("field %d with %j gets an error", (field, name, code) => {
  // Field 7 is the error response, and begins with its code.
  expect(answerTo(field, name)).toMatch(new RegExp(`:[^]\x08${String.fromCharCode(code)}`));
});

function answerTo(field: number, name: string): string {
  const request = Buffer.concat([Buffer.of(8 * field + 2, name.length), Buffer.from(name)]);
  return new Reflection(CLIENT_DEFINITION).answer(request).toString("latin1");
}
