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
  "mod(k) >> 1",
  "size(k) = 1",
  "mod(k) = -1",
  "mod(k) = 9007199254740993",
  "\nput a",
  "\nput a b c",
  '\nput a "b',
  "\n\nwatch a",
  "\n\nget a --limit",
  '\nput a "b\tc"',
  '\ndel "" --prefix',
  '\ndel "" m',
  "\n\n\nput a 1",
])("%j is rejected with the number of its line", (text) => {
  expect(() => parseTxn(text)).toThrowErrorMatchingSnapshot();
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
