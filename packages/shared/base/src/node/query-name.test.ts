import { isIP } from "node:net";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { inHostsFile, rewrittenName, searchedNames } from "./query-name.ts";

test("the hosts file has aliases, comments and several addresses for a name", () => {
  const text = "10.0.0.1\ta DB\r\n# 10.0.0.2 db\n10.0.0.3 b # db\nnonsense db\n::1 db\n::2 db2";

  expect(inHostsFile(text, "db")).toEqual([
    { address: "10.0.0.1", family: 4 },
    { address: "::1", family: 6 },
  ]);
});

test.each([
  ["", "a", ["a"]],
  ["search x y", "a", ["a.x", "a.y", "a"]],
  ["search x\ndomain y\n; search z", "a.b", ["a.b", "a.b.y"]],
  ["search x .\noptions rotate ndots:5", "a.b", ["a.b.x", "a.b"]],
  ["search x", "a.", ["a."]],
])("with %j, the search for %s asks for %j", (text, name, names) => {
  expect(searchedNames(text, name)).toEqual(names);
});

test("no text gives an invalid address, or a search without the name itself", async () => {
  const word = fc.oneof(
    fc.constantFrom(
      "\n",
      "#",
      ".",
      "db",
      "10.0.0.1",
      "::1",
      "search",
      "domain",
      "options",
      "ndots:",
      "ndots:2",
    ),
    fc.string({ unit: "binary" }),
  );
  const texts = fc.array(word, { size: "medium" }).map((words) => words.join(" "));

  await fc.assert(
    fc.property(texts, (text) => {
      for (const { address, family } of inHostsFile(text, "db"))
        expect([family, family > 0]).toEqual([isIP(address), true]);
      expect(searchedNames(text, "db").filter((name) => !name.startsWith("db."))).toEqual(["db"]);
    }),
  );
});

test.each([
  ["Nodes.svc=svc.", "n1.nodes.svc", "n1.svc."],
  ["nodes.svc=svc.", "other-nodes.svc", undefined],
  ["", "n1.", undefined],
])("the rule %j rewrites %s to %s", (rule, name, expected) => {
  expect(rewrittenName(rule, name)).toBe(expected);
});
