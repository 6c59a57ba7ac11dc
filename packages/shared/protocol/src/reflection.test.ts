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
  [FILE, "other.proto", "not found"],
  [SYMBOL, "etcdserverpb.KV.Other", "not found"],
  [EXTENSION, "", "not found"],
  [EXTENSION_NUMBERS, "Other", "not found"],
  [9, "", "unsupported reflection request"],
])("field %d with %j gets a response with %j", (field, name, expected) => {
  const request = Buffer.concat([Buffer.of(8 * field + 2, name.length), Buffer.from(name)]);

  expect(new Reflection(CLIENT_DEFINITION).answer(request).toString("latin1")).toContain(expected);
});
