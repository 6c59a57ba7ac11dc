import { expect, test } from "vitest";
import { parseTxn, words } from "./parse-txn.ts";

test("a transaction has comparisons and two lists of requests", () => {
  const request = parseTxn(
    [
      'mod("key1") > "0"',
      'value("key 2") != "a \\"b\\""',
      "version(key3) = 0",
      'create("k") < "7"',
      'lease("k") = "1f"',
      "",
      'put key1 "over written"',
      "get key1",
      "",
      "del key1 --prefix",
      "get a z",
      "",
    ].join("\n"),
  );

  expect(request).toEqual({
    compare: [
      { key: "key1", is: "greater", modRevision: 0 },
      { key: "key 2", is: "not-equal", value: 'a "b"' },
      { key: "key3", is: "equal", version: 0 },
      { key: "k", is: "less", createRevision: 7 },
      { key: "k", is: "equal", lease: 31n },
    ],
    then: [
      { kind: "put", key: "key1", value: "over written" },
      { kind: "range", keys: "key1" },
    ],
    else: [
      { kind: "delete", keys: { prefix: "key1" } },
      { kind: "range", keys: { from: "a", to: "z" } },
    ],
  });
});

test("an empty line ends a section, which may be empty", () => {
  expect(parseTxn("\nput a 1\n\n")).toEqual({
    compare: [],
    then: [{ kind: "put", key: "a", value: "1" }],
    else: [],
  });
});

test.each([
  { text: "mod(k) >> 1", says: "line 1: `mod(k) >> 1` is not a comparison" },
  { text: "size(k) = 1", says: "line 1: `size` cannot be compared" },
  { text: "mod(k) = -1", says: 'line 1: "-1" is not an integer' },
  { text: "mod(k) = 9007199254740993", says: "is not an integer from 0 to 2^53 - 1" },
  { text: "\nput a", says: "line 2: put requires a key and a value" },
  { text: "\nput a b c", says: "line 2: put requires a key and a value" },
  { text: '\nput a "b', says: "line 2: unterminated or misplaced quote in" },
  { text: "\n\nwatch a", says: "line 3: `watch` is not a request" },
  {
    text: "\n\nget a --limit",
    says: "line 3: get in a transaction does not support the option --limit",
  },
  { text: '\nput a "b\tc"', says: "contains a control character or an invalid JSON escape" },
  {
    text: '\ndel "" --prefix',
    says: "line 2: del in a transaction must not start at the empty key",
  },
  { text: '\ndel "" m', says: "line 2: del in a transaction must not start at the empty key" },
  { text: "\n\n\nput a 1", says: "line 4: unexpected fourth section" },
])("$text is rejected with the number of its line", ({ text, says }) => {
  expect(() => parseTxn(text)).toThrow(says);
});

test.each([
  { line: "a b", are: ["a", "b"] },
  { line: '  put   "a b"  "" ', are: ["put", "a b", ""] },
  { line: '"\\u0041\\n" x', are: ["A\n", "x"] },
  { line: "", are: [] },
])("splits %j into words", ({ line, are }) => {
  expect(words(line)).toEqual(are);
});

test.each(['a"b', '"a', '"a"b', '"\\x"'])("rejects the quotes in %s", (line) => {
  expect(() => words(line)).toThrow();
});
