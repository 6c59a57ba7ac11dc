import { Metadata } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { clientOf } from "./request-client.ts";

test.each([
  ["10.0.0.1:4000", "10.0.0.1"],
  ["::ffff:10.0.0.1:4000", "10.0.0.1"],
  ["2001:db8::1:4000", "2001:db8::1"],
])("the peer %s has the host %s", (peer, host) => {
  const client = clientOf(new Metadata(), peer, { name: "Ã¼" });

  expect(client).toEqual({ name: "", user: "ü", host, port: 4000 });
});

test("a name is truncated, and has no spaces", () => {
  const metadata = Metadata.fromHttp2Headers({ "holdfast-client-name": "a b".padEnd(9_000, "c") });

  expect(clientOf(metadata, "10.0.0.1:1").name).toBe("a_b".padEnd(64, "c"));
});
