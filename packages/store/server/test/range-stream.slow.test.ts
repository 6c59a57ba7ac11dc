import { type Client, status } from "@grpc/grpc-js";
import { RANGE_STREAM_LIMITS } from "@holdfast/api";
import { expect, test } from "vitest";
import { type Answer, bytes, clientOf, openEdge } from "./open-edge.ts";

const EVERYTHING = { key: bytes("\0"), range_end: bytes("\0") };

interface Stream extends NodeJS.ReadableStream {
  cancel(): void;
}

function openStream(target: string, request: object): Stream {
  const client = clientOf(target, "etcdserverpb", "KV") as Client & {
    RangeStream(request: object): Stream;
  };
  return client.RangeStream(request);
}

async function chunksOf(target: string, request: object): Promise<readonly Answer[]> {
  const chunks: Answer[] = [];
  for await (const chunk of openStream(target, request))
    chunks.push((chunk as Answer).range_response);
  return chunks;
}

const pairsOf = (chunks: readonly Answer[]): Answer[] => chunks.flatMap(({ kvs }) => kvs);

/**
 * Writes the keys `k000000` and so on: the first {@link PUTS_OF_FIRST} at revision 2, the others at
 * later ones.
 */
async function filled(keys: number, value: string) {
  const edge = await openEdge();
  const puts = Array.from({ length: keys }, (_, at) => ({
    request_put: { key: bytes(`k${String(at).padStart(6, "0")}`), value: bytes(value) },
  }));
  await edge.kv("Txn", { success: puts.splice(0, PUTS_OF_FIRST) });
  while (puts.length > 0) await edge.kv("Txn", { success: puts.splice(0, putsAtOnce(value)) });
  return edge;
}

/** The number of keys at revision 2. */
const PUTS_OF_FIRST = 15;
const putsAtOnce = (value: string): number => Math.min(100, Math.floor(1_500_000 / value.length));

test("all chunks together are the response of Range", async () => {
  const { target, kv } = await filled(65, "v");

  const chunks = await chunksOf(target, EVERYTHING);
  const whole = await kv("Range", EVERYTHING);

  // 10, 20 and the rest.
  expect(chunks.map(({ kvs }) => kvs.length)).toEqual([10, 20, 35]);
  expect(pairsOf(chunks)).toEqual(whole.kvs);
  expect(chunks.slice(0, -1).map(({ header, count }) => ({ header, count }))).toEqual([
    { header: null, count: "0" },
    { header: null, count: "0" },
  ]);
  const { kvs: _kvs, ...end } = whole;
  expect(chunks.at(-1)).toMatchObject(end);
});

test.each([
  ["a limit", { limit: 12 }, 2],
  ["a limit within the first chunk", { limit: 3 }, 1],
  ["a limit equal to the number of keys", { limit: 40 }, 3],
  ["one key", { key: bytes("k000003"), range_end: bytes("") }, 1],
  ["an empty range", { key: bytes("x"), range_end: bytes("y") }, 1],
  ["keys only", { keys_only: true }, 3],
  ["a count", { count_only: true }, 1],
  ["an explicit order by key", { sort_order: "ASCEND", sort_target: "KEY" }, 3],
  ["an earlier revision", { revision: 2 }, 2],
])("%s is streamed like a normal range", async (_what, more, expected) => {
  const { target, kv } = await filled(40, "v");
  const request = { ...EVERYTHING, ...more };

  const chunks = await chunksOf(target, request);
  const { kvs, ...end } = await kv("Range", request);

  expect(chunks).toHaveLength(expected);
  expect(pairsOf(chunks)).toEqual(kvs);
  expect(chunks.at(-1)).toMatchObject(end);
});

test("the stream does not contain later writes", async () => {
  const { target, kv } = await filled(200, "v".repeat(50_000));
  const stream = openStream(target, EVERYTHING);
  const chunks: Answer[] = [];
  let isWritten = false;

  for await (const chunk of stream) {
    chunks.push((chunk as Answer).range_response);
    if (isWritten) continue;
    // The client does not read, and most of the stream does not fit into the buffers.
    isWritten = true;
    await kv("Put", { key: bytes("k000198"), value: bytes("later") });
    await kv("Put", { key: bytes("z"), value: bytes("later") });
    await kv("DeleteRange", { key: bytes("k000199") });
  }

  const pairs = pairsOf(chunks);
  expect(pairs).toHaveLength(200);
  expect(pairs.every(({ value }) => value.length === 50_000)).toBe(true);
  expect(chunks.at(-1)).toMatchObject({ count: "200" });
});

test("a compaction of its revision ends the stream", async () => {
  const { target, kv, replica } = await filled(200, "v".repeat(50_000));
  const stream = openStream(target, EVERYTHING);

  const failure = await new Promise((resolve) => {
    stream.on("error", resolve);
    stream.once("data", async () => {
      stream.pause();
      await kv("Put", { key: bytes("k000000"), value: bytes("later") });
      await kv("Compact", { revision: replica.status().revision });
      stream.on("data", () => undefined);
      stream.resume();
    });
  });

  expect(failure).toMatchObject({
    code: status.OUT_OF_RANGE,
    details: "etcdserver: mvcc: required revision has been compacted",
  });
});

test("chunks of large values stay near the size limit", async () => {
  const { target } = await filled(40, "v".repeat(90_000));

  const chunks = await chunksOf(target, EVERYTHING);

  const weights = chunks.map(({ kvs }) =>
    kvs.reduce((sum: number, { value }: Answer) => sum + value.length, 0),
  );
  expect(Math.max(...weights)).toBeLessThanOrEqual(RANGE_STREAM_LIMITS.bytesMax);
  expect(pairsOf(chunks)).toHaveLength(40);
});

test("the node creates only a few chunks ahead of the client, and none after the client has disconnected", async () => {
  const { target, replica, edge } = await filled(400, "v".repeat(100_000));
  const before = replica.counts.reads;
  const stream = openStream(target, EVERYTHING);
  stream.on("error", () => undefined);
  await new Promise((resolve) => stream.once("data", resolve));
  stream.pause();

  stream.cancel();
  await edge.drain(5000);

  // The whole range has some 28 chunks.
  expect(replica.counts.reads - before).toBeLessThan(15);
});

test("a sort target without an order sorts the whole range, like Range", async () => {
  const { target, kv } = await filled(30, "v");
  await kv("Put", { key: bytes("k000001"), value: bytes("z") });
  const request = { ...EVERYTHING, sort_target: "VALUE" };

  expect(await chunksOf(target, request)).toEqual([await kv("Range", request)]);
});

test.each([
  ["descending", { sort_order: "DESCEND" }, "RangeStream does not support custom sort orders"],
  [
    "by value",
    { sort_target: "VALUE", sort_order: "ASCEND" },
    "RangeStream does not support custom sort orders",
  ],
  ["bounded", { min_mod_revision: 2 }, "RangeStream does not support revision filters"],
])("a range that is %s cannot be streamed", async (_how, more, why) => {
  const { target } = await openEdge();

  await expect(chunksOf(target, { ...EVERYTHING, ...more })).rejects.toMatchObject({
    code: status.UNIMPLEMENTED,
    details: why,
  });
});

test.each([
  ["an empty key", { key: bytes("") }, status.INVALID_ARGUMENT, "etcdserver: key is not provided"],
  [
    "a future revision",
    { revision: 9 },
    status.OUT_OF_RANGE,
    "etcdserver: mvcc: required revision is a future revision",
  ],
])("%s is rejected with the status of Range", async (_what, more, code, details) => {
  const { target } = await openEdge();

  const streamed = chunksOf(target, { ...EVERYTHING, ...more });

  await expect(streamed).rejects.toMatchObject({ code, details });
});
