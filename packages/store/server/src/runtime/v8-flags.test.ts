import { cachedDataVersionTag, setFlagsFromString } from "node:v8";
import { expect, test } from "vitest";
import { optimizeEarlier } from "./v8-flags.ts";

test("Node.js 20 gets its default budget back when the node has applied entries 5,000 times", () => {
  // The tag includes a hash of all flags that differ from their defaults.
  const withDefaults = cachedDataVersionTag();
  let applied = (): void => undefined;

  optimizeEarlier({
    onApplied: (listener) => {
      applied = listener;
    },
  });
  const isNode20 = process.versions.node.startsWith("20.");
  const atStart = cachedDataVersionTag();
  for (let times = 0; times < 4_999; times++) applied();
  expect(cachedDataVersionTag()).toBe(atStart);

  applied();
  expect(cachedDataVersionTag() !== atStart).toBe(isNode20);

  // Only the limit for all inlined code stays.
  expect(cachedDataVersionTag() !== withDefaults).toBe(isNode20);
  if (isNode20) setFlagsFromString("--max-inlined-bytecode-size-cumulative=920");
  expect(cachedDataVersionTag()).toBe(withDefaults);
});
