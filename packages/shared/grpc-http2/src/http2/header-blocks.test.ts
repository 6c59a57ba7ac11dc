import { describe, expect, test } from "vitest";
import {
  encodeHeaders,
  HEADER_LIST_BYTES_MAX,
  HeaderBlockError,
  HeaderDecoder,
} from "./header-blocks.ts";

function block(hex: string): Buffer {
  return Buffer.from(hex.replaceAll(" ", ""), "hex");
}

function decode(decoder: HeaderDecoder, bytes: Buffer): string[] {
  return decoder.decode(bytes).flatMap(({ name, value }) => [name, value]);
}

describe("examples of RFC 7541", () => {
  test("requests with Huffman codes (C.4)", () => {
    const decoder = new HeaderDecoder();
    const opening = [":method", "GET", ":scheme"];

    expect(decode(decoder, block("8286 8441 8cf1 e3c2 e5f2 3a6b a0ab 90f4 ff"))).toEqual([
      ...opening,
      ...["http", ":path", "/", ":authority", "www.example.com"],
    ]);
    expect(decode(decoder, block("8286 84be 5886 a8eb 1064 9cbf"))).toEqual([
      ...opening,
      ...["http", ":path", "/", ":authority", "www.example.com", "cache-control", "no-cache"],
    ]);
    expect(
      decode(decoder, block("8287 85bf 4088 25a8 49e9 5ba9 7d7f 8925 a849 e95b b8e8 b4bf")),
    ).toEqual([
      ...opening,
      ...["https", ":path", "/index.html", ":authority", "www.example.com"],
      ...["custom-key", "custom-value"],
    ]);
  });

  test("requests without Huffman codes (C.3)", () => {
    const decoder = new HeaderDecoder();

    expect(decode(decoder, block("8286 8441 0f77 7777 2e65 7861 6d70 6c65 2e63 6f6d"))).toEqual([
      ...[":method", "GET", ":scheme", "http", ":path", "/", ":authority", "www.example.com"],
    ]);
    expect(decode(decoder, block("8286 84be 5808 6e6f 2d63 6163 6865"))).toHaveLength(10);
  });
});

test("the decoder forgets the oldest entries of a full table", () => {
  const decoder = new HeaderDecoder();
  const indexed = (value: string): Buffer =>
    Buffer.concat([Buffer.from([0x40]), encodeHeaders(["name", value]).subarray(2)]);

  decoder.decode(indexed("first"));
  for (let count = 0; count < 60; count++) decoder.decode(indexed("x".repeat(90)));

  // 4,096 bytes hold 32 entries of 126 bytes.
  expect(decode(decoder, Buffer.from([0x80 + 61 + 32]))).toEqual(["name", "x".repeat(90)]);
  expect(() => decoder.decode(Buffer.from([0x80 + 61 + 33]))).toThrow(HeaderBlockError);
});

test("the encoder's headers add nothing to the receiver's table", () => {
  const decoder = new HeaderDecoder();
  const list = [":path", "/etcdserverpb.KV/Put", "long", "y".repeat(700), "empty", ""];

  expect(decode(decoder, encodeHeaders(list))).toEqual(list);
  expect(() => decoder.decode(Buffer.from([0x80 + 62]))).toThrowErrorMatchingInlineSnapshot(
    `[Error: invalid header table index 62]`,
  );
});

test.each([
  ["an unknown index", "ff 00"],
  ["the index 0", "80"],
  ["an integer without an end", "7f ffff ffff ff"],
  ["a string that is longer than its block", "00 05 61"],
  ["a table that is larger than allowed", "3f e2 1f"],
  ["a string with the end-of-string code", "00 84 ffff ffff 00"],
  ["a string with more than 7 bits of padding", "00 82 1fff 00"],
  ["a string whose padding has a zero bit", "00 81 18 00"],
])("%s is rejected", (_, hex) => {
  expect(() => new HeaderDecoder().decode(block(hex))).toThrow(HeaderBlockError);
});

test("a small block cannot grow into a large list", () => {
  const decoder = new HeaderDecoder();
  const entry = encodeHeaders(["name", "z".repeat(4_000)]);
  decoder.decode(Buffer.concat([Buffer.from([0x40]), entry.subarray(2)]));

  expect(() => decoder.decode(Buffer.alloc(1_000, 0x80 + 62))).toThrowErrorMatchingInlineSnapshot(
    `[Error: the headers exceed 65536 bytes]`,
  );
});

test("many empty headers are too large, because each counts 32 bytes", () => {
  const count = 1 + HEADER_LIST_BYTES_MAX / 32;

  expect(() => new HeaderDecoder().decode(encodeHeaders(Array(2 * count).fill("")))).toThrow(
    `${HEADER_LIST_BYTES_MAX}`,
  );
});
