import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { bytes, openEdge } from "./open-edge.ts";

/** Returns a put inside nested transactions. */
function nested(transactions: number, key: unknown): object {
  let step: object = { request_put: { key, value: key } };
  for (let depth = 1; depth < transactions; depth++) step = { request_txn: { success: [step] } };
  return { success: [step] };
}

test("a put inside 127 transactions is applied, and the response has the same depth", async () => {
  const { kv } = await openEdge();

  let response = await kv("Txn", nested(127, bytes("key")));

  let depth = 1;
  for (; response.responses[0].response_txn !== undefined; depth++) {
    response = response.responses[0].response_txn;
  }
  expect(depth).toBe(127);
  expect(await kv("Range", { key: bytes("key") })).toMatchObject({ count: "1" });
});

test.each([129, 140])("a put inside %i transactions is rejected", async (transactions) => {
  const { kv } = await openEdge();

  await expect(kv("Txn", nested(transactions, bytes("key")))).rejects.toMatchObject({
    code: status.INVALID_ARGUMENT,
    details: "etcdserver: too many operations in txn request",
  });
});

test("nested transactions work in JSON too", async () => {
  const { url } = await openEdge();
  const txn = async (transactions: number): Promise<[number, string]> => {
    const body = JSON.stringify(nested(transactions, "a2V5"));
    const response = await fetch(`${url}/v3/kv/txn`, { method: "POST", body });
    return [response.status, await response.text()];
  };

  const [served, text] = await txn(127);
  expect(served).toBe(200);
  expect(text.split("response_txn").length).toBe(127);
  const [rejected] = await txn(200);
  expect(rejected).toBe(400);
});
