import { expect, test } from "vitest";
import { chooseAddress } from "./address-policy.ts";

test.for([
  { name: "follows the round robin by default", expected: "a" },
  { name: "prefers an address that has worked", unknown: "ab", expected: "c" },
  {
    name: "tries an unknown address before it repeats one",
    unknown: "c",
    tried: "ab",
    expected: "c",
  },
  { name: "prefers an unknown address to a silent one", silent: "a", unknown: "bc", expected: "b" },
  { name: "prefers an untried keyspace host", replicas: "bc", tried: "b", expected: "c" },
  { name: "prefers a proxy to silent keyspace hosts", replicas: "ab", silent: "ab", expected: "c" },
  { name: "skips a slow node", avoided: "a", expected: "b" },
  { name: "skips a slow keyspace host", replicas: "ac", avoided: "a", expected: "c" },
  { name: "uses a slow node as a last resort", avoided: "abc", tried: "a", expected: "b" },
])(
  "the policy $name",
  ({ replicas = "", tried = "", avoided = "", unknown = "", silent = "", expected }) => {
    const chosen = chooseAddress(["a", "b", "c"], new Set(tried), {
      replicas: [...replicas],
      isAvoided: (address) => avoided.includes(address),
      reachabilityOf: (address) => {
        if (silent.includes(address)) return "silent";
        return unknown.includes(address) ? "unknown" : "proven";
      },
    });

    expect(chosen).toBe(expected);
  },
);
