import { pack } from "msgpackr";
import { expect, test } from "vitest";
import {
  bytesOf,
  editableText,
  fromBase64,
  keyName,
  prefixRange,
  textOf,
} from "../src/data/bytes.ts";
import { differenceOf } from "../src/data/difference.ts";
import { readableValues } from "../src/data/value-format.ts";

test.each([
  [
    [0x61, 0x62],
    [0x61, 0x62],
    [0x61, 0x63],
  ],
  [[0x61, 0xff], [0x61, 0xff], [0x62]],
  [[0xff], [0xff], [0]],
  [[], [0], [0]],
])("the keys with the prefix %j", (prefix, from, to) => {
  const { key, range_end: end } = prefixRange(Uint8Array.from(prefix));

  expect([[...fromBase64(key)], [...fromBase64(end)]]).toEqual([from, to]);
});

test("keys that are no text are readable too", () => {
  expect(keyName(bytesOf("größe/1"))).toBe("größe/1");
  expect(keyName(Uint8Array.of(0x61, 0, 0xff))).toBe("a\\x00\\xff");
});

test.each([
  ["JSON", bytesOf('{"a":[1]}'), ["JSON", "text", "bytes"], '{\n  "a": [\n    1\n  ]\n}'],
  [
    "JSON that JavaScript would change",
    bytesOf('{"id": 12345678901234567890,"1":[1.10,{ },"\\",["]}'),
    ["JSON", "text", "bytes"],
    '{\n  "id": 12345678901234567890,\n  "1": [\n    1.10,\n    {},\n    "\\",["\n  ]\n}',
  ],
  [
    "a 64-bit number",
    pack([2n ** 60n + 1n]),
    ["MessagePack", "bytes"],
    '[\n  "1152921504606846977"\n]',
  ],
  ["a word", bytesOf("42"), ["text", "bytes"], "42"],
  ["MessagePack", pack({ a: 1 }), ["MessagePack", "bytes"], '{\n  "a": 1\n}'],
  ["other bytes", Uint8Array.of(0xc1, 0x41), ["bytes"], expect.stringContaining("c1 41")],
])("%s has the formats that fit it", (_what, value, formats, text) => {
  const readable = readableValues(value);

  expect(readable.map(({ format }) => format)).toEqual(formats);
  expect(readable[0]?.text).toEqual(text);
});

test.each([
  ["max: 5 kg", "max: 12 kg", { before: "max: ", removed: "5", added: "12", after: " kg" }],
  ["aa", "aaa", { before: "aa", removed: "", added: "a", after: "" }],
])("%s → %s", (from, to, difference) => {
  expect(differenceOf(from, to)).toEqual(difference);
});

test("the editor takes only values that it would save unchanged", () => {
  expect(editableText(bytesOf("\ufeffa\nb"))).toBe("\ufeffa\nb");
  expect(textOf(bytesOf("a\r\nb"))).toBe("a\r\nb");
  expect(editableText(bytesOf("a\r\nb"))).toBeUndefined();
});
