import { decodeResults, encodeResults, type OperationResult } from "@holdfast/protocol/commands";
import { expect, test } from "vitest";
import { WriteResponses } from "./write-responses.ts";

const PAIR = {
  key: Buffer.from("a"),
  value: Buffer.alloc(600),
  createRevision: 2,
  modRevision: 2,
  version: 1,
  lease: 0n,
};
const RESULT: OperationResult = { kind: "delete-range", revision: 3, deleted: 1, prevKvs: [PAIR] };
const ENCODED = Buffer.from("encoded");

test("a result is replaced by its revision only while others use the memory", async () => {
  const responses = new WriteResponses(1_000);
  const encode = () => responses.encode(RESULT, async () => ENCODED);

  const first = encode();
  expect(encode()).toEqual({ kind: "answer-gone", revision: 3 });
  expect(await first).toBe(ENCODED);

  await expect(responses.encode(RESULT, () => Promise.reject(new Error("bug")))).rejects.toThrow();
  expect(await encode()).toBe(ENCODED);
});

const PAIRS = Array.from({ length: 5_000 }, (_, at) => ({ ...PAIR, lease: BigInt(at % 2) }));
const DELETION = { ...RESULT, deleted: PAIRS.length, prevKvs: PAIRS } as const;
const RANGE = { revision: 2 ** 40, count: 9_000, more: true, kvs: PAIRS };
const PUT = { kind: "put", revision: 4, prevKv: PAIR } as const;
const BATCH: readonly OperationResult[] = [
  PUT,
  DELETION,
  { kind: "compact", revision: 4 },
  {
    kind: "txn",
    revision: 5,
    succeeded: true,
    responses: [
      { kind: "range", range: RANGE },
      {
        kind: "txn",
        revision: 5,
        succeeded: false,
        responses: [{ ...DELETION, prevKvs: [] }, PUT],
      },
    ],
  },
];

test("the large results of a batch are encoded in later iterations, to the same bytes", async () => {
  const encoding = new WriteResponses().encodeBatch(BATCH);

  expect(encoding).toBeInstanceOf(Promise);
  expect(Buffer.from(await encoding).equals(encodeResults(BATCH))).toBe(true);
});

test("without memory, only the large results of a batch are replaced", async () => {
  const encoded = await new WriteResponses(1_000_000).encodeBatch(BATCH);

  const kinds = decodeResults(encoded).map(({ kind }) => kind);
  expect(kinds).toEqual(["put", "answer-gone", "compact", "answer-gone"]);
});
