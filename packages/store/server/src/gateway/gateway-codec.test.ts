import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { expect, test } from "vitest";
import { gatewayCodec } from "./gateway-codec.ts";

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
  expect(codec.request(JSON.stringify({ value }))).toMatchObject({ value: Buffer.from(text) });
});

test.each(["Y", "YWJjZ", "YW*j", "ä"])("%j is not base64", (value) => {
  expect(() => codec.request(JSON.stringify({ value }))).toThrow("base64");
});

test.each(["}", "[{}", "{1}", '{"password":secret}'])(
  "rejects %s without quoting it",
  async (text) => {
    for (const padded of [text, text.padStart(20_000)]) {
      await expect(async () => codec.request(padded)).rejects.toThrow(/^[^"]*JSON[^"]*$/);
    }
  },
);
