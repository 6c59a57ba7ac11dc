import { once } from "node:events";
import { connect } from "node:http2";
import { buffer } from "node:stream/consumers";
import { type MethodDefinition, type ServiceDefinition, status } from "@grpc/grpc-js";
import { RESPONSE_MEMORY_LIMITS } from "@holdfast/api";
import { encodeMessage } from "@holdfast/grpc-http2";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { expect, onTestFinished, test } from "vitest";
import type { EdgeOptions } from "./open-edge.ts";
import { type Answer, bytes, openEdge } from "./open-edge.ts";

const KV = CLIENT_DEFINITION["etcdserverpb.KV"] as ServiceDefinition;
const RANGE = KV["Range"] as MethodDefinition<object, Answer>;
const EVERYTHING = { key: bytes("\0"), range_end: bytes("\0") };
const KEYS = 100;
/** A node with these options streams all ranges of these tests, one at a time. */
const STREAMING = {
  replyBytesMax: 200,
  answerLimits: { ...RESPONSE_MEMORY_LIMITS, reservedBytesMax: 1 },
};
/** The first chunk of such values exceeds the window of a client. */
const LARGE = 20_000;

/** Writes ten keys in each of the revisions 2 to 11. */
async function filled(valueBytes: number, options: EdgeOptions = STREAMING) {
  const edge = await openEdge(options);
  const puts = Array.from({ length: KEYS }, (_, at) => ({
    request_put: { key: bytes(`k${(at * 37) % KEYS}`), value: Buffer.alloc(valueBytes, at) },
  }));
  while (puts.length > 0) await edge.kv("Txn", { success: puts.splice(0, 10) });
  return edge;
}

/** Requests everything, and reads only the headers of the response. */
async function stalledRange(url: string) {
  const session = connect(url);
  onTestFinished(() => session.destroy());
  const stream = session.request({
    ":method": "POST",
    ":path": RANGE.path,
    "content-type": "application/grpc",
  });
  stream.on("error", () => undefined).end(encodeMessage(RANGE.requestSerialize(EVERYTHING)));
  await once(stream, "response");
  const readRest = async () => {
    const [[trailers], body] = await Promise.all([once(stream, "trailers"), buffer(stream)]);
    expect(body.readUInt32BE(1)).toBe(body.length - 5);
    return {
      code: Number(trailers["grpc-status"]),
      ...RANGE.responseDeserialize(body.subarray(5)),
    };
  };
  return { stream, readRest };
}

test("a streamed response equals one from memory", async () => {
  const { kv, replica } = await filled(10);
  const inMemory = await openEdge({}, { replica });

  for (const sort_order of ["NONE", "DESCEND"])
    for (const limit of [0, 30, 35, KEYS])
      for (const more of [
        {},
        { revision: 6 },
        { keys_only: true },
        { min_mod_revision: 4, max_create_revision: 9 },
        { key: bytes("k2"), range_end: bytes("k7") },
      ]) {
        const request = { ...EVERYTHING, sort_order, limit, ...more };
        expect(await kv("Range", request)).toEqual(await inMemory.kv("Range", request));
      }
});

test("a response above the limit, in another order, or in JSON is rejected", async () => {
  const { kv, url } = await filled(100, { ...STREAMING, rangeBytesMax: 10_000 });

  await expect(kv("Range", EVERYTHING)).rejects.toMatchObject({
    code: status.RESOURCE_EXHAUSTED,
    details: expect.stringContaining("vs. 10000"),
  });
  await expect(kv("Range", { ...EVERYTHING, sort_target: "MOD" })).rejects.toThrow("vs. 200");
  const body = '{"key":"AA==","range_end":"AA==","limit":50}';
  const json = await fetch(`${url}/v3/kv/range`, { method: "POST", body });
  expect(await json.text()).toContain("vs. 200");
  expect((await kv("Range", { ...EVERYTHING, limit: 50 })).kvs).toHaveLength(50);
});

test("the node reads only as fast as the client, and sends no later writes", async () => {
  const { kv, url, replica } = await filled(LARGE);
  const { readRest } = await stalledRange(url);
  await kv("DeleteRange", EVERYTHING);
  const before = replica.counts.reads;

  const { code, kvs, header } = await readRest();

  expect([code, kvs.length, header.revision]).toEqual([status.OK, KEYS, "11"]);
  expect(replica.counts.reads - before).toBeGreaterThanOrEqual(3);
});

test("a compaction in the middle ends the call with a whole message and etcd's status", async () => {
  const { kv, url } = await filled(LARGE);
  const { readRest } = await stalledRange(url);

  await kv("DeleteRange", EVERYTHING);
  await kv("Compact", { revision: 12 });

  expect((await readRest()).code).toBe(status.OUT_OF_RANGE);
});

test.each([
  ["has cancelled its call", 3_600_000, true],
  ["does not read", 1, false],
])("a client that %s makes room for the next one", async (_what, sendMs, cancels) => {
  const answerLimits = { ...STREAMING.answerLimits, sendMs };
  const { kv, url } = await filled(LARGE, { ...STREAMING, answerLimits });
  const { stream } = await stalledRange(url);

  if (cancels) stream.destroy();

  expect((await kv("Range", EVERYTHING)).kvs.length).toBe(KEYS);
  await expect.poll(() => stream.closed).toBe(true);
});
