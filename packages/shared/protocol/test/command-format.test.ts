import {
  decodeBatch,
  decodeQueries,
  decodeQueueResult,
  decodeRangeResults,
  decodeResults,
  encodeBatch,
  encodeQueries,
  encodeQueueQuery,
  encodeQueueResult,
  encodeRangeResults,
  encodeResults,
} from "@holdfast/protocol/commands";
import {
  BATCHES,
  plain,
  QUERIES,
  QUEUE_QUERIES,
  QUEUE_RESULTS,
  RANGE_RESULTS,
  RESULTS,
  readGolden,
} from "@holdfast/protocol/samples";
import { describe, expect, test } from "vitest";

const FORMATS = [
  { file: "batches.hex", samples: BATCHES, encode: encodeBatch, decode: decodeBatch },
  { file: "queries.hex", samples: QUERIES, encode: encodeQueries, decode: decodeQueries },
  { file: "results.hex", samples: RESULTS, encode: encodeResults, decode: decodeResults },
  {
    file: "range-results.hex",
    samples: RANGE_RESULTS,
    encode: encodeRangeResults,
    decode: decodeRangeResults,
  },
  {
    file: "queue-queries.hex",
    samples: QUEUE_QUERIES,
    encode: encodeQueueQuery,
    decode: decodeQueries,
  },
  {
    file: "queue-results.hex",
    samples: QUEUE_RESULTS,
    encode: encodeQueueResult,
    decode: decodeQueueResult,
  },
] as readonly {
  readonly file: string;
  readonly samples: Readonly<Record<string, unknown>>;
  readonly encode: (value: unknown) => Uint8Array;
  readonly decode: (bytes: Uint8Array) => unknown;
}[];

describe.each(FORMATS)("$file", ({ file, samples, encode, decode }) => {
  const golden = readGolden(new URL(`golden/${file}`, import.meta.url));

  test("has each sample and no others", () => {
    expect([...golden.keys()]).toEqual(Object.keys(samples));
  });

  test.each(Object.entries(samples))("the encoding of %s never changes", (name, value) => {
    expect(encode(value).toHex()).toBe(golden.get(name));
  });

  test.each(Object.entries(samples))("%s can be decoded from its old bytes", (name, value) => {
    const bytes = Uint8Array.fromHex(golden.get(name) ?? "");

    expect(plain(decode(bytes ?? new Uint8Array(0)))).toEqual(plain(value));
  });
});
