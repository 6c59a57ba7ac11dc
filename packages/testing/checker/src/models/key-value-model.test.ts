import { describe, expect, test } from "vitest";
import { checkKeyValueHistory, type KeyValueHistory } from "../key-value-history.ts";
import { checkLinearizable } from "../linearizable.ts";
import { keyValueModel } from "./key-value-model.ts";
import type { KeyValueInput, KeyValueOutput } from "./key-value-operation.ts";

type Step = readonly [input: Omit<KeyValueInput, "key">, output?: KeyValueOutput | "unknown"];

/** Sequential operations on one key. Those with an unknown outcome have no return. */
function sequence(...steps: readonly Step[]): KeyValueHistory {
  return steps.map(([rest, output = {}], at) => {
    const input = { key: "k", ...rest } as KeyValueInput;
    const called = 2 * at;
    return output === "unknown"
      ? { client: 1, input, called }
      : { client: 1, input, called, returned: called + 1, output };
  });
}

const put = (value: string) => ({ kind: "put", value }) as const;
const get = { kind: "get" } as const;
const remove = { kind: "delete" } as const;
const found = (value: string, version: number, createRevision: number, modRevision: number) => ({
  before: { value, version, createRevision, modRevision },
});
const ifModified = (is: number) =>
  ({
    kind: "txn",
    compare: [{ target: "modRevision", is }],
    then: put("swapped"),
    else: get,
  }) as const;

describe("legal", () => {
  test.each<readonly [string, KeyValueHistory]>([
    ["a missing key", sequence([get, { before: "absent", revision: 1 }])],
    [
      "revisions and versions of a key that is deleted and created again",
      sequence(
        [put("a"), { revision: 5 }],
        [get, found("a", 1, 5, 5)],
        [put("b"), { revision: 8 }],
        [get, { ...found("b", 2, 5, 8), revision: 9 }],
        [remove, { revision: 11, hasDeleted: true }],
        [remove, { revision: 11, hasDeleted: false }],
        [put("c"), { revision: 12 }],
        [get, found("c", 1, 12, 12)],
      ),
    ],
    [
      "a lost response whose revision a later read shows",
      sequence(
        [put("a"), { revision: 5 }],
        [put("b"), "unknown"],
        [get, found("b", 2, 5, 7)],
        [get, found("b", 2, 5, 7)],
        [ifModified(7), { hasSucceeded: true, revision: 9 }],
        [get, found("swapped", 3, 5, 9)],
      ),
    ],
    [
      "a compare-and-set that shows the revision of a lost response",
      sequence([put("a"), "unknown"], [ifModified(3), { hasSucceeded: true, revision: 4 }]),
    ],
    [
      "a compare-and-set whose response was lost",
      sequence(
        [put("a"), { revision: 5 }],
        [ifModified(5), "unknown"],
        [get, found("a", 1, 5, 5)],
        [get, found("swapped", 2, 5, 6)],
      ),
    ],
    [
      "a creation of a missing key",
      sequence(
        [ifModified(0), { hasSucceeded: true, revision: 2 }],
        [get, found("swapped", 1, 2, 2)],
      ),
    ],
  ])("%s", (_what, history) => {
    expect(checkKeyValueHistory(history)).toMatchObject({ kind: "legal" });
  });
});

describe("illegal", () => {
  test.each<readonly [string, KeyValueHistory]>([
    ["a lost value", sequence([put("a"), { revision: 5 }], [get, { before: "absent" }])],
    ["a value that nobody wrote", sequence([get, found("a", 1, 5, 5)])],
    ["a skipped version", sequence([put("a")], [get, { before: { value: "a", version: 2 } }])],
    [
      "a read with a wrong revision",
      sequence([put("a"), { revision: 5 }], [get, found("a", 1, 5, 6)]),
    ],
    [
      "two revisions for one change",
      sequence([put("a"), "unknown"], [get, found("a", 1, 5, 5)], [get, found("a", 1, 6, 6)]),
    ],
    [
      "a lost response whose revision is lower than that of an earlier change",
      sequence(
        [put("a"), { revision: 5 }],
        [put("b"), { revision: 8 }],
        [put("c"), "unknown"],
        [get, { before: { value: "c", modRevision: 7 } }],
      ),
    ],
    [
      "a create revision above the mod revision",
      sequence([put("a"), "unknown"], [put("b"), { revision: 5 }], [get, found("b", 2, 6, 5)]),
    ],
    [
      "a first version with different create and mod revisions",
      sequence([put("a"), "unknown"], [get, found("a", 1, 4, 5)]),
    ],
    [
      "two changes with the same revision",
      sequence([put("a"), { revision: 5 }], [put("b"), { revision: 5 }]),
    ],
    [
      "a compare-and-set that succeeds with an outdated revision",
      sequence(
        [put("a"), { revision: 5 }],
        [put("b"), { revision: 6 }],
        [ifModified(5), { hasSucceeded: true }],
      ),
    ],
    [
      "a compare-and-set that fails with the current revision",
      sequence([put("a"), { revision: 5 }], [ifModified(5), { hasSucceeded: false }]),
    ],
    [
      "a successful deletion of a missing key",
      sequence([remove, { hasDeleted: true, revision: 5 }]),
    ],
    [
      "a deletion that does not find an existing key",
      sequence([put("a")], [remove, { hasDeleted: false }]),
    ],
    [
      "a put with a wrong previous value",
      sequence([put("a")], [put("b"), { before: { value: "c" } }]),
    ],
    [
      "a read whose revision is lower than that of its value",
      sequence([put("a"), { revision: 5 }], [get, { before: { value: "a" }, revision: 4 }]),
    ],
  ])("%s", (_what, history) => {
    expect(checkLinearizable(keyValueModel, history).kind).toBe("illegal");
    expect(checkKeyValueHistory(history).kind).toBe("illegal");
  });
});
