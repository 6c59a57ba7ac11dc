import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { expect, test } from "vitest";
import { gatewayCodec } from "./gateway-codec.ts";
import { LongJson } from "./long-json.ts";

const { Put } = CLIENT_DEFINITION["etcdserverpb.KV"] as ServiceDefinition;
const codec = (await gatewayCodec())(Put as MethodDefinition<object, object>);

test.each([
  ["", ""],
  ["YQ==", "a"],
  ["YQ", "a"],
  ["YWI", "ab"],
  ["YWJj", "abc"],
  ["Pz8/", "???"],
  ["Pz8_", "???"],
  ["YW\nJj ", "abc"],
  ["YQ==Yg==", "ab"],
])("decodes the base64 text %j", (value, text) => {
  expect(codec.request({ value })).toMatchObject({ value: Buffer.from(text) });
});

test.each(["Y", "YWJjZ", "YW*j", "ä"])("%j is not base64", (value) => {
  expect(() => codec.request({ value })).toThrow("invalid base64 string");
});

test("a long request keeps its fields under both of their names, and loses only unknown ones", async () => {
  const text = '{"key":"YQ==","unknown":{"value":"Yg=="},"prevKv":true,"ignore_lease":true}';

  expect(await codec.request(new LongJson(text))).toEqual(codec.request(JSON.parse(text)));
});
