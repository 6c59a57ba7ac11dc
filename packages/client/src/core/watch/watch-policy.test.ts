import { expect, test } from "vitest";
import { actionAfterRejection, candidateAddresses } from "./watch-policy.ts";

test.for([
  { name: "follows the round robin by default", expected: "" },
  { name: "prefers untried keyspace hosts", preferred: "bc", tried: "b", expected: "c" },
  { name: "skips a slow node", avoided: "a", expected: "bc" },
  { name: "skips a slow keyspace host", preferred: "ab", avoided: "a", expected: "b" },
  { name: "uses a slow node as a last resort", avoided: "a", tried: "bc", expected: "" },
])("a watch $name", ({ preferred = "", tried = "", avoided = "", expected }) => {
  const candidates = candidateAddresses({
    current: "a",
    all: ["a", "b", "c"],
    preferred: [...preferred],
    tried: new Set(tried),
    isAvoided: (address) => avoided.includes(address),
  });

  expect(candidates).toEqual([...expected]);
});

test.for([
  [2, false, "next-node"],
  [3, true, "back-off"],
  [3, false, "fail"],
] as const)(
  "%i of 3 nodes reject a watch, temporarily %s: %s",
  ([rejections, isTemporary, action]) => {
    expect(actionAfterRejection({ rejections, nodes: 3, isTemporary })).toBe(action);
  },
);
