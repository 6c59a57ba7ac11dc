import { expect, test } from "vitest";
import { isSingleKey, selectKeys } from "./key-arguments.ts";

test.each([
  { key: "a", options: {}, keys: "a", single: true },
  { key: "a", options: { prefix: true }, keys: { prefix: "a" }, single: false },
  { key: "", options: { prefix: true }, keys: { prefix: "" }, single: false },
  { key: "a", options: { range: "c" }, keys: { from: "a", to: "c" }, single: false },
  { key: "a", options: { fromKey: true }, keys: { from: "a" }, single: false },
])("$key with $options selects $keys", ({ key, options, keys, single }) => {
  expect(selectKeys(key, options)).toEqual(keys);
  expect(isSingleKey(options)).toBe(single);
});

test("only one option may be given", () => {
  expect(() => selectKeys("a", { prefix: true, range: "c" })).toThrowErrorMatchingInlineSnapshot(
    `[UsageError: specify only one of --prefix, --range and --from-key]`,
  );
});

test("an empty key is rejected, and the message names the option for all keys", () => {
  expect(() => selectKeys("", {})).toThrowErrorMatchingInlineSnapshot(
    `[UsageError: a key must not be empty; use --prefix "" to select all keys]`,
  );
});
